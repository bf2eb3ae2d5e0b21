package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;

/** The Kafka errors for requests that a coordinator partition cannot serve. */
record ShardRefusals(int nodeId, TopicPartition partition) {

    Rejected moved() {
        return new Rejected(
                ErrorCode.NOT_COORDINATOR,
                "gateway " + nodeId + " is no longer the coordinator of " + partition);
    }

    Rejected notHere() {
        return new Rejected(
                ErrorCode.NOT_COORDINATOR,
                "gateway " + nodeId + " is not the coordinator of " + partition);
    }

    Rejected unconfirmed() {
        return new Rejected(
                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                "gateway %d cannot confirm that it is still the coordinator of %s: retry"
                        .formatted(nodeId, partition));
    }

    Rejected noLeader() {
        return new Rejected(
                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                partition + " has no leader: start a broker that has a replica of it");
    }

    Rejected loading() {
        return new Rejected(
                ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                "gateway " + nodeId + " is still loading " + partition);
    }

    /** For a request that may be older than what another owner has written since. */
    Rejected late() {
        return new Rejected(
                ErrorCode.NOT_COORDINATOR,
                "gateway "
                        + nodeId
                        + " has become the coordinator of "
                        + partition
                        + " again and cannot determine whether this request is a duplicate: reconnect");
    }

    Rejected full(int waiting) {
        return new Rejected(
                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                waiting + " requests are already queued for " + partition + ": retry later");
    }

    Rejected noMemory() {
        return new Rejected(
                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                "gateway %d has no memory for more groups, offsets or transactional ids (pool coordinator_state): delete unused groups, add gateways, or increase TAFFRAIL_HEAP"
                        .formatted(nodeId));
    }

    Rejected begunAnew() {
        return new Rejected(ErrorCode.COORDINATOR_NOT_AVAILABLE, partition + " is being reloaded");
    }

    Rejected bug() {
        return new Rejected(
                ErrorCode.UNKNOWN_SERVER_ERROR, "unexpected error in the coordinator: see its log");
    }
}
