package io.taffrail.protocol.server;

import io.taffrail.kernel.metadata.Endpoint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A listener in addition to the inter-node listener, for clients that reach the node by another
 * name (KIP-103), such as from outside a container network. Its clients are given the addresses
 * that all nodes advertise for this listener.
 *
 * @param name the same on every node, such as {@code HOST}
 * @param host the address to listen on
 * @param port the port to listen on; 0 picks a free one
 * @param advertisedHost the host that clients connect to
 * @param advertisedPort the port that clients connect to; 0 for the bound port
 */
public record AdditionalListener(
        String name, String host, int port, String advertisedHost, int advertisedPort) {

    private static final String FORM = "use NAME://host:port, for example HOST://0.0.0.0:19092";

    public AdditionalListener {
        if (name.equals(Endpoint.KAFKA)) {
            throw new IllegalArgumentException(
                    "an additional listener is named KAFKA, which is reserved for the primary listener: choose"
                            + " another name");
        }
        requireReachable("listener " + name, advertisedHost);
    }

    /**
     * Parses values in the format of Kafka's {@code listeners} and {@code advertised.listeners}.
     *
     * @param listeners each as {@code NAME://host:port}
     * @param advertised in the same format, for listeners whose advertised address differs from the
     *     bound one
     * @throws IllegalArgumentException if an entry is malformed, or an advertised name is not a
     *     listener
     */
    public static List<AdditionalListener> parse(List<String> listeners, List<String> advertised) {
        Map<String, Endpoint> advertisedByName = new LinkedHashMap<>();
        for (String text : advertised) {
            Endpoint endpoint = endpoint(text);
            advertisedByName.put(endpoint.listener(), endpoint);
        }
        List<AdditionalListener> found = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (String text : listeners) {
            Endpoint bound = endpoint(text);
            if (!names.add(bound.listener())) {
                throw new IllegalArgumentException(
                        "listener "
                                + bound.listener()
                                + " is defined twice: give each listener a unique name");
            }
            Endpoint clients = advertisedByName.remove(bound.listener());
            found.add(
                    new AdditionalListener(
                            bound.listener(),
                            bound.host(),
                            bound.port(),
                            clients == null ? bound.host() : clients.host(),
                            clients == null ? 0 : clients.port()));
        }
        if (!advertisedByName.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s is advertised but is not a listener: add it to the additional listeners, currently %s"
                            .formatted(advertisedByName.values().iterator().next(), listeners));
        }
        return found;
    }

    /**
     * An advertised address must identify one node.
     *
     * @throws IllegalArgumentException if the host is a wildcard address
     */
    public static void requireReachable(String what, String advertisedHost) {
        boolean isAny = advertisedHost.equals("0.0.0.0") || advertisedHost.equals("::");
        if (isAny) {
            throw new IllegalArgumentException(
                    ("%s advertises %s, which clients cannot connect to: set the advertised host to a name that"
                                    + " clients can reach")
                            .formatted(what, advertisedHost));
        }
    }

    /** The endpoint to register once the listener is bound. */
    public Endpoint endpoint(int boundPort) {
        return new Endpoint(name, advertisedHost, advertisedPort == 0 ? boundPort : advertisedPort);
    }

    private static Endpoint endpoint(String text) {
        int scheme = text.indexOf("://");
        int colon = text.lastIndexOf(':');
        if (scheme <= 0 || colon <= scheme + 3) {
            throw new IllegalArgumentException("invalid listener '" + text + "': " + FORM);
        }
        String host = text.substring(scheme + 3, colon).replace("[", "").replace("]", "");
        try {
            return new Endpoint(
                    text.substring(0, scheme).strip().toUpperCase(Locale.ROOT),
                    host,
                    Integer.parseInt(text.substring(colon + 1).strip()));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' has no port number after its last colon: " + FORM, e);
        }
    }
}
