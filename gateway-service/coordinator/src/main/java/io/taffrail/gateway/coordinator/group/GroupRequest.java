package io.taffrail.gateway.coordinator.group;

import io.taffrail.gateway.coordinator.CoordinatorRequest;

/**
 * A request to the group coordinator. Each package defines its own kinds.
 *
 * @param <R> the response type
 */
public interface GroupRequest<R> extends CoordinatorRequest<R> {

    /**
     * The group, which determines the coordinator partition; empty in a request to all partitions.
     */
    String groupId();
}
