package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.assign.Assignor;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates a heartbeat independently of its group, with Kafka's order of checks and messages. */
final class HeartbeatChecks {

    private HeartbeatChecks() {}

    static @Nullable Rejected objection(Heartbeat heartbeat, List<Assignor> offered) {
        Rejected ofIds = objectionToIds(heartbeat);
        if (ofIds != null) {
            return ofIds;
        }
        Rejected ofEpoch =
                heartbeat.isJoin() ? objectionToJoin(heartbeat) : objectionToEpoch(heartbeat);
        return ofEpoch != null ? ofEpoch : objectionToAssignor(heartbeat.assignor(), offered);
    }

    private static @Nullable Rejected objectionToIds(Heartbeat heartbeat) {
        boolean mustKnowItself =
                heartbeat.makesOwnId()
                        || heartbeat.memberEpoch() > 0
                        || heartbeat.memberEpoch() == Heartbeat.LEAVE;
        if (mustKnowItself && isEmpty(heartbeat.memberId())) {
            return Refusals.invalid("MemberId can't be empty.");
        }
        if (isEmpty(heartbeat.groupId())) {
            return Refusals.invalid("GroupId can't be empty.");
        }
        if (isEmpty(heartbeat.instanceId())) {
            return Refusals.invalid("InstanceId can't be empty.");
        }
        return isEmpty(heartbeat.rackId()) ? Refusals.invalid("RackId can't be empty.") : null;
    }

    private static @Nullable Rejected objectionToJoin(Heartbeat heartbeat) {
        if (heartbeat.rebalanceTimeoutMs() == Heartbeat.UNCHANGED_MS) {
            return Refusals.invalid("RebalanceTimeoutMs must be provided in first request.");
        }
        if (heartbeat.owned() == null || !heartbeat.owned().isEmpty()) {
            return Refusals.invalid("TopicPartitions must be empty when (re-)joining.");
        }
        if (heartbeat.topicNames() == null && heartbeat.topicRegex() == null) {
            return Refusals.invalid(
                    "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when"
                            + " (re-)joining.");
        }
        return null;
    }

    private static @Nullable Rejected objectionToEpoch(Heartbeat heartbeat) {
        int epoch = heartbeat.memberEpoch();
        if (epoch == Heartbeat.LEAVE_FOR_A_WHILE && heartbeat.instanceId() == null) {
            return Refusals.invalid("InstanceId can't be null.");
        }
        return epoch < Heartbeat.LEAVE_FOR_A_WHILE
                ? Refusals.invalid("MemberEpoch is invalid.")
                : null;
    }

    private static @Nullable Rejected objectionToAssignor(
            @Nullable String assignor, List<Assignor> offered) {
        if (assignor == null || offered.stream().anyMatch(a -> a.name().equals(assignor))) {
            return null;
        }
        String supported = offered.stream().map(Assignor::name).collect(Collectors.joining(", "));
        return new Rejected(
                ErrorCode.UNSUPPORTED_ASSIGNOR,
                "ServerAssignor "
                        + assignor
                        + " is not supported. Supported assignors: "
                        + supported
                        + ".");
    }

    /**
     * As in Kafka, a blank string counts as empty here, although it is a valid name in the classic
     * protocol.
     */
    private static boolean isEmpty(@Nullable String text) {
        return text != null && text.trim().isEmpty();
    }
}
