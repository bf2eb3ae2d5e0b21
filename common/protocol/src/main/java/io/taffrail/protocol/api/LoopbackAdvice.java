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

    private final Set<String> loggedListeners = ConcurrentHashMap.newKeySet();

    /**
     * @param advertised the addresses advertised to the client at {@code peer}, all of one listener
     */
    void onAdvertised(InetAddress peer, List<Listeners.Reachable> advertised) {
        for (Listeners.Reachable each : advertised) {
            String advice = advice(peer, each.endpoint());
            if (advice != null && loggedListeners.add(each.endpoint().listener())) {
                LOG.info(advice);
            }
        }
    }

    /** The message to log, or null if the client can use the address. */
    static @Nullable String advice(InetAddress peer, Endpoint advertised) {
        String host = advertised.host();
        boolean isLoopback =
                host.equalsIgnoreCase("localhost") || host.startsWith("127.") || host.equals("::1");
        if (!isLoopback || peer.isLoopbackAddress()) {
            return null;
        }
        return ("a client at %s was given the advertised address %s:%d, which points to the client's own"
                        + " machine: unless that port is forwarded, set the advertised host of listener %s to a name"
                        + " that clients can reach")
                .formatted(peer.getHostAddress(), host, advertised.port(), advertised.listener());
    }
}
