package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;

/** The Kafka errors for requests that a coordinator partition cannot serve. */
record CoordinatorErrors(int nodeId, TopicPartition partition) {

    Rejection moved() {
        return new Rejection(
                ErrorCode.NOT_COORDINATOR,
                "gateway " + nodeId + " is no longer the coordinator of " + partition);
    }

    Rejection notCoordinator() {
        return new Rejection(
                ErrorCode.NOT_COORDINATOR,
                "gateway " + nodeId + " is not the coordinator of " + partition);
    }

    Rejection unconfirmed() {
        return new Rejection(
                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                "gateway %d cannot confirm that it is still the coordinator of %s: retry"
                        .formatted(nodeId, partition));
    }

    Rejection noLeader() {
        return new Rejection(
                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                partition + " has no leader: start a broker that has a replica of it");
    }

    Rejection loading() {
        return new Rejection(
                ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                "gateway " + nodeId + " is still loading " + partition);
    }

    /** For a request that may be older than what another owner has written since. */
    Rejection late() {
        return new Rejection(
                ErrorCode.NOT_COORDINATOR,
                "gateway "
                        + nodeId
                        + " has become the coordinator of "
                        + partition
                        + " again and cannot determine whether this request is a duplicate: reconnect");
    }

    Rejection full(int waiting) {
        return new Rejection(
                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                waiting + " requests are already queued for " + partition + ": retry later");
    }

    Rejection noMemory() {
        return new Rejection(
                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                "gateway %d has no memory for more groups, offsets or transactional ids (pool coordinator_state): delete unused groups, add gateways, or increase TAFFRAIL_HEAP"
                        .formatted(nodeId));
    }

    Rejection reloading() {
        return new Rejection(ErrorCode.COORDINATOR_NOT_AVAILABLE, partition + " is being reloaded");
    }

    Rejection bug() {
        return new Rejection(
                ErrorCode.UNKNOWN_SERVER_ERROR, "unexpected error in the coordinator: see its log");
    }
}
