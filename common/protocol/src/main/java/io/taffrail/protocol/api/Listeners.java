package io.taffrail.protocol.api;

import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The nodes that a Kafka client can connect to. */
public final class Listeners {

    /** The name of the listener for the Kafka protocol. */
    public static final String KAFKA = Endpoint.KAFKA;

    private Listeners() {}

    /** A node and its Kafka protocol endpoint. */
    public record Reachable(NodeImage node, Endpoint endpoint) {}

    /**
     * All live brokers, and the gateways that have their own Kafka listener. A process that is both
     * is listed once. As in Kafka, a node without a listener of that name is omitted (KIP-103).
     *
     * @param listener the listener that the client connected to; the addresses of another listener
     *     may be unreachable from the client
     */
    public static List<Reachable> reachable(MetadataImage image, String listener) {
        var found = new ArrayList<Reachable>();
        for (NodeImage broker : image.brokers()) {
            Endpoint endpoint = endpoint(broker, listener);
            if (endpoint != null) {
                found.add(new Reachable(broker, endpoint));
            }
        }
        for (NodeImage gateway : image.gateways()) {
            Endpoint endpoint = endpoint(gateway, listener);
            boolean isKnown = found.stream().anyMatch(known -> known.endpoint().equals(endpoint));
            if (endpoint != null && !isKnown) {
                found.add(new Reachable(gateway, endpoint));
            }
        }
        return found;
    }

    /**
     * The node as it is advertised to clients, or null if they cannot reach it. Of several nodes in
     * one process, clients know only one, and could not find the others.
     */
    public static @Nullable Reachable advertised(
            MetadataImage image, NodeImage node, String listener) {
        Endpoint endpoint = endpoint(node, listener);
        for (Reachable each : reachable(image, listener)) {
            if (each.endpoint().equals(endpoint)) {
                return each;
            }
        }
        return null;
    }

    /** The endpoint for traffic between nodes, regardless of any other listeners. */
    public static @Nullable Endpoint kafkaEndpoint(NodeImage node) {
        return endpoint(node, KAFKA);
    }

    /** The endpoint of the node's listener with that name, or null if it has none. */
    public static @Nullable Endpoint endpoint(NodeImage node, String listener) {
        Endpoint endpoint = node.endpoint(listener);
        return endpoint != null && endpoint.listener().equals(listener) ? endpoint : null;
    }

    /** Any broker can be reported as the controller, because it forwards controller requests. */
    public static int controllerId(List<Reachable> reachable) {
        return reachable.isEmpty() ? -1 : reachable.getFirst().node().id();
    }
}
