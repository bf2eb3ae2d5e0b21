package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.assign.Assignor;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates a heartbeat independently of its group, with Kafka's order of checks and messages. */
final class HeartbeatChecks {

    private HeartbeatChecks() {}

    static @Nullable Rejection validate(Heartbeat heartbeat, List<Assignor> offered) {
        Rejection ofIds = validateIds(heartbeat);
        if (ofIds != null) {
            return ofIds;
        }
        Rejection ofEpoch = heartbeat.isJoin() ? validateJoin(heartbeat) : validateEpoch(heartbeat);
        return ofEpoch != null ? ofEpoch : validateAssignor(heartbeat.assignor(), offered);
    }

    private static @Nullable Rejection validateIds(Heartbeat heartbeat) {
        boolean needsMemberId =
                heartbeat.hasClientGeneratedId()
                        || heartbeat.memberEpoch() > 0
                        || heartbeat.memberEpoch() == Heartbeat.LEAVE;
        if (needsMemberId && isEmpty(heartbeat.memberId())) {
            return ConsumerGroupErrors.invalid("MemberId can't be empty.");
        }
        if (isEmpty(heartbeat.groupId())) {
            return ConsumerGroupErrors.invalid("GroupId can't be empty.");
        }
        if (isEmpty(heartbeat.instanceId())) {
            return ConsumerGroupErrors.invalid("InstanceId can't be empty.");
        }
        return isEmpty(heartbeat.rackId())
                ? ConsumerGroupErrors.invalid("RackId can't be empty.")
                : null;
    }

    private static @Nullable Rejection validateJoin(Heartbeat heartbeat) {
        if (heartbeat.rebalanceTimeoutMs() == Heartbeat.UNCHANGED_MS) {
            return ConsumerGroupErrors.invalid(
                    "RebalanceTimeoutMs must be provided in first request.");
        }
        if (heartbeat.owned() == null || !heartbeat.owned().isEmpty()) {
            return ConsumerGroupErrors.invalid("TopicPartitions must be empty when (re-)joining.");
        }
        if (heartbeat.topicNames() == null && heartbeat.topicRegex() == null) {
            return ConsumerGroupErrors.invalid(
                    "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when"
                            + " (re-)joining.");
        }
        return null;
    }

    private static @Nullable Rejection validateEpoch(Heartbeat heartbeat) {
        int epoch = heartbeat.memberEpoch();
        if (epoch == Heartbeat.LEAVE_STATIC && heartbeat.instanceId() == null) {
            return ConsumerGroupErrors.invalid("InstanceId can't be null.");
        }
        return epoch < Heartbeat.LEAVE_STATIC
                ? ConsumerGroupErrors.invalid("MemberEpoch is invalid.")
                : null;
    }

    private static @Nullable Rejection validateAssignor(
            @Nullable String assignor, List<Assignor> offered) {
        if (assignor == null || offered.stream().anyMatch(a -> a.name().equals(assignor))) {
            return null;
        }
        String supported = offered.stream().map(Assignor::name).collect(Collectors.joining(", "));
        return new Rejection(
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
