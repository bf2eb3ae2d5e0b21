package io.taffrail.kernel.metadata;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A registered broker or gateway.
 *
 * @param epoch the index of the registration in the metadata log; a later registration of the same
 *     ID has a higher one and so fences the earlier
 * @param incarnationId chosen by the process at startup; distinguishes a retry from a second
 *     process
 * @param rack the node's rack, or null
 * @param fenced whether the node is barred from leading, replicating and being advertised to
 *     clients
 * @param logDirectories the IDs of the broker's directories
 */
public record NodeImage(
        int id,
        NodeRole role,
        long epoch,
        UUID incarnationId,
        List<Endpoint> endpoints,
        @Nullable String rack,
        boolean fenced,
        boolean inControlledShutdown,
        List<UUID> logDirectories) {

    public NodeImage {
        endpoints = List.copyOf(endpoints);
        logDirectories = List.copyOf(logDirectories);
    }

    /** Whether the node is unfenced and not shutting down. */
    public boolean isActive() {
        return !fenced && !inControlledShutdown;
    }

    /** The endpoint of that listener, otherwise the first endpoint, or null if there is none. */
    public @Nullable Endpoint endpoint(String listener) {
        for (Endpoint endpoint : endpoints) {
            if (endpoint.listener().equals(listener)) {
                return endpoint;
            }
        }
        return endpoints.isEmpty() ? null : endpoints.getFirst();
    }

    NodeImage withFenced(boolean nowFenced) {
        // Fencing completes a controlled shutdown, and an unfenced node is active again.
        return new NodeImage(
                id, role, epoch, incarnationId, endpoints, rack, nowFenced, false, logDirectories);
    }

    NodeImage inShutdown() {
        return new NodeImage(
                id, role, epoch, incarnationId, endpoints, rack, fenced, true, logDirectories);
    }
}
