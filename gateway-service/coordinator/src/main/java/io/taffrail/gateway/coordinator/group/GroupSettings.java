package io.taffrail.gateway.coordinator.group;

import io.taffrail.gateway.coordinator.group.assign.Assignor;
import io.taffrail.kernel.config.CoordinatorConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The group coordinator's settings, with Kafka's names and defaults.
 *
 * @param minSessionTimeoutMs group.min.session.timeout.ms
 * @param maxSessionTimeoutMs group.max.session.timeout.ms
 * @param initialRebalanceDelayMs group.initial.rebalance.delay.ms
 * @param maxSize group.max.size
 * @param consumerSessionTimeoutMs group.consumer.session.timeout.ms
 * @param consumerHeartbeatIntervalMs group.consumer.heartbeat.interval.ms
 * @param ofGroups per-group overrides of the previous two
 * @param assignors group.consumer.assignors, the default first
 * @param consumerMaxSize group.consumer.max.size
 * @param migrationPolicy group.consumer.migration.policy
 * @param offsetMetadataBytesMax offset.metadata.max.bytes
 * @param offsetsRetentionMs offsets.retention.minutes
 * @param offsetsCheckIntervalMs offsets.retention.check.interval.ms
 */
public record GroupSettings(
        int minSessionTimeoutMs,
        int maxSessionTimeoutMs,
        int initialRebalanceDelayMs,
        int maxSize,
        int consumerSessionTimeoutMs,
        int consumerHeartbeatIntervalMs,
        Map<String, ConsumerTimes> ofGroups,
        List<Assignor> assignors,
        int consumerMaxSize,
        MigrationPolicy migrationPolicy,
        int offsetMetadataBytesMax,
        long offsetsRetentionMs,
        long offsetsCheckIntervalMs) {

    public static final GroupSettings DEFAULT =
            new GroupSettings(
                    6_000,
                    1_800_000,
                    3_000,
                    Integer.MAX_VALUE,
                    45_000,
                    5_000,
                    Map.of(),
                    Assignor.ALL,
                    Integer.MAX_VALUE,
                    MigrationPolicy.BIDIRECTIONAL,
                    4_096,
                    7L * 24 * 60 * 60 * 1000,
                    600_000);

    /** Settings without per-group overrides. */
    public GroupSettings(
            int minSessionTimeoutMs,
            int maxSessionTimeoutMs,
            int initialRebalanceDelayMs,
            int maxSize,
            int consumerSessionTimeoutMs,
            int consumerHeartbeatIntervalMs,
            int consumerMaxSize,
            MigrationPolicy migrationPolicy,
            int offsetMetadataBytesMax,
            long offsetsRetentionMs,
            long offsetsCheckIntervalMs) {
        this(
                minSessionTimeoutMs,
                maxSessionTimeoutMs,
                initialRebalanceDelayMs,
                maxSize,
                consumerSessionTimeoutMs,
                consumerHeartbeatIntervalMs,
                Map.of(),
                Assignor.ALL,
                consumerMaxSize,
                migrationPolicy,
                offsetMetadataBytesMax,
                offsetsRetentionMs,
                offsetsCheckIntervalMs);
    }

    /** The heartbeat settings for the members of that consumer group. */
    public ConsumerTimes timesOf(String groupId) {
        ConsumerTimes own = ofGroups.get(groupId);
        return own != null
                ? own
                : new ConsumerTimes(consumerSessionTimeoutMs, consumerHeartbeatIntervalMs);
    }

    /** The effective settings of a node. */
    public static GroupSettings of(EffectiveConfigs configs) {
        return new GroupSettings(
                configs.brokerInt(CoordinatorConfigs.GROUP_MIN_SESSION_TIMEOUT_MS),
                configs.brokerInt(CoordinatorConfigs.GROUP_MAX_SESSION_TIMEOUT_MS),
                configs.brokerInt(CoordinatorConfigs.GROUP_INITIAL_REBALANCE_DELAY_MS),
                configs.brokerInt(CoordinatorConfigs.GROUP_MAX_SIZE),
                configs.brokerInt(CoordinatorConfigs.CONSUMER_SESSION_TIMEOUT_MS),
                configs.brokerInt(CoordinatorConfigs.CONSUMER_HEARTBEAT_INTERVAL_MS),
                configs.configuredGroups().stream()
                        .collect(
                                Collectors.toUnmodifiableMap(
                                        group -> group, group -> ConsumerTimes.of(group, configs))),
                configs.brokerList(CoordinatorConfigs.CONSUMER_ASSIGNORS).stream()
                        .map(Assignor::named)
                        .filter(Objects::nonNull)
                        .toList(),
                configs.brokerInt(CoordinatorConfigs.CONSUMER_MAX_SIZE),
                MigrationPolicy.of(
                        configs.brokerValue(CoordinatorConfigs.CONSUMER_MIGRATION_POLICY).value()),
                configs.brokerInt(CoordinatorConfigs.OFFSET_METADATA_MAX_BYTES),
                60_000L * configs.brokerInt(CoordinatorConfigs.OFFSETS_RETENTION_MINUTES),
                configs.brokerLong(CoordinatorConfigs.OFFSETS_RETENTION_CHECK_INTERVAL_MS));
    }

    /** Returns a rejection if a classic member may not use that session timeout, or else null. */
    public @Nullable Rejection validateSessionTimeout(int timeoutMs) {
        int minMs = minSessionTimeoutMs();
        int maxMs = maxSessionTimeoutMs();
        if (timeoutMs < minMs || timeoutMs > maxMs) {
            return new Rejection(
                    ErrorCode.INVALID_SESSION_TIMEOUT,
                    "session.timeout.ms %d is not between group.min.session.timeout.ms %d and group.max.session.timeout.ms %d"
                            .formatted(timeoutMs, minMs, maxMs));
        }
        return null;
    }
}
