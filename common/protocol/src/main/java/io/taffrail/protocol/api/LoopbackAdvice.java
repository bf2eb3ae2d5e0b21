package io.taffrail.protocol.api;

import io.taffrail.kernel.metadata.Endpoint;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs advice about a common setup mistake. A client on another machine or in another container
 * bootstraps successfully, but is then given a localhost address, which points to itself. The
 * client reports only a failed connection, so the node logs the cause, once per listener.
 * Thread-safe.
 */
final class LoopbackAdvice {

    private static final Logger LOG = LoggerFactory.getLogger(LoopbackAdvice.class);

    private final Set<String> said = ConcurrentHashMap.newKeySet();

    /**
     * @param told the addresses advertised to the client at {@code peer}, all of one listener
     */
    void onTold(InetAddress peer, List<Listeners.Reachable> told) {
        for (Listeners.Reachable each : told) {
            String advice = advice(peer, each.endpoint());
            if (advice != null && said.add(each.endpoint().listener())) {
                LOG.info(advice);
            }
        }
    }

    /** The message to log, or null if the client can use the address. */
    static @Nullable String advice(InetAddress peer, Endpoint told) {
        String host = told.host();
        boolean leadsBack =
                host.equalsIgnoreCase("localhost") || host.startsWith("127.") || host.equals("::1");
        if (!leadsBack || peer.isLoopbackAddress()) {
            return null;
        }
        return ("a client at %s was given the advertised address %s:%d, which points to the client's own"
                        + " machine: unless that port is forwarded, set the advertised host of listener %s to a name"
                        + " that clients can reach")
                .formatted(peer.getHostAddress(), host, told.port(), told.listener());
    }
}
