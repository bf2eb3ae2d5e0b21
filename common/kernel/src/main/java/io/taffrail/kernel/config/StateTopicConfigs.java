package io.taffrail.kernel.config;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.StateTopics;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The required settings of the {@link StateTopics} and of {@link Companion companions}. {@link
 * EffectiveConfigs} skips any value that violates a requirement, whether it is a cluster default or
 * an override that an earlier release accepted.
 */
public final class StateTopicConfigs {

    enum Kind {
        EXACTLY,
        AT_LEAST,
        /** The topic may override the value, but cluster defaults do not apply. */
        UNLESS_OVERRIDDEN
    }

    /**
     * @param harm what another value would cause
     */
    record Requirement(Kind kind, String value, String harm) {

        boolean allows(String candidate, ConfigSource source) {
            return switch (kind) {
                case EXACTLY -> candidate.strip().equalsIgnoreCase(value);
                case AT_LEAST -> Long.parseLong(candidate.strip()) >= Long.parseLong(value);
                case UNLESS_OVERRIDDEN -> source == ConfigSource.TOPIC_OVERRIDE;
            };
        }
    }

    /**
     * The overrides of a new {@link StateTopics#MIRROR_STATUS}. Its readers start at the beginning,
     * so segments are small. One record describes up to 10,000 partitions.
     */
    public static final Map<String, String> OF_MIRROR_STATUS =
            Map.of(
                    TopicConfigs.CLEANUP_POLICY, "compact",
                    TopicConfigs.SEGMENT_BYTES, Integer.toString(8 << 20),
                    TopicConfigs.MAX_MESSAGE_BYTES, Integer.toString(8 << 20));

    private static final long DAY_MS = 86_400_000;

    private static final String LOSES_STATE = "state could be lost";
    private static final String KEEPS_VALUES = "delivered values could stay readable";
    private static final String REJECTS_WRITES = "the cluster's own writes could be rejected";

    private static final Map<String, Requirement> COMPACTED =
            requirements(
                    Map.of(
                            TopicConfigs.CLEANUP_POLICY,
                            new Requirement(Kind.EXACTLY, "compact", LOSES_STATE),
                            TopicConfigs.DELETE_RETENTION_MS,
                            atLeastDefault(
                                    TopicConfigs.DELETE_RETENTION_MS,
                                    "a gateway that loads the topic could miss a deletion")));

    private static final Map<String, Requirement> KEYS =
            requirements(
                    Map.of(
                            TopicConfigs.CLEANUP_POLICY,
                            new Requirement(Kind.EXACTLY, "delete", "keys would not expire"),
                            TopicConfigs.RETENTION_BYTES,
                            new Requirement(Kind.EXACTLY, "-1", "keys could expire early"),
                            TopicConfigs.RETENTION_MS,
                            new Requirement(
                                    Kind.UNLESS_OVERRIDDEN,
                                    Long.toString(IdempotencyTopic.RETENTION_MS),
                                    "keys could expire early")));

    private static final Map<String, Requirement> SCHEDULE =
            requirements(
                    Map.of(
                            TopicConfigs.CLEANUP_POLICY,
                            new Requirement(
                                    Kind.EXACTLY, "compact", "pending records could be lost"),
                            TopicConfigs.DELETE_RETENTION_MS,
                            new Requirement(
                                    Kind.AT_LEAST,
                                    Long.toString(ScheduleConfigs.TOMBSTONE_MS),
                                    "a gateway could miss a deletion"),
                            TopicConfigs.MAX_COMPACTION_LAG_MS,
                            new Requirement(
                                    Kind.UNLESS_OVERRIDDEN,
                                    Long.toString(ScheduleConfigs.ERASED_WITHIN_MS),
                                    KEEPS_VALUES),
                            TopicConfigs.MIN_COMPACTION_LAG_MS,
                            new Requirement(Kind.UNLESS_OVERRIDDEN, "0", KEEPS_VALUES),
                            TopicConfigs.MESSAGE_TIMESTAMP_TYPE,
                            new Requirement(
                                    Kind.EXACTLY,
                                    "CreateTime",
                                    "generated ids depend on the timestamp")));

    private static final Map<String, Requirement> TARGETS =
            requirements(
                    Map.of(
                            TopicConfigs.CLEANUP_POLICY,
                                    new Requirement(
                                            Kind.EXACTLY, "compact", "targets could be lost"),
                            TopicConfigs.DELETE_RETENTION_MS,
                                    atLeastDefault(
                                            TopicConfigs.DELETE_RETENTION_MS,
                                            "a gateway could miss a deletion"),
                            // Replaced secrets are removed within a day.
                            TopicConfigs.MAX_COMPACTION_LAG_MS, ownDefault(DAY_MS),
                            TopicConfigs.MIN_COMPACTION_LAG_MS, ownDefault(0),
                            TopicConfigs.SEGMENT_BYTES, ownDefault(16 << 20)));

    /** Retention deletes whole segments, so they are a fraction of its limits. */
    private static final Map<String, Requirement> DELIVERIES =
            requirements(
                    Map.of(
                            TopicConfigs.CLEANUP_POLICY,
                                    new Requirement(
                                            Kind.EXACTLY,
                                            "delete",
                                            "the history of records would be incomplete"),
                            TopicConfigs.RETENTION_MS, ownDefault(7 * DAY_MS),
                            TopicConfigs.RETENTION_BYTES, ownDefault(1 << 30),
                            TopicConfigs.SEGMENT_MS, ownDefault(DAY_MS),
                            TopicConfigs.SEGMENT_BYTES, ownDefault(64 << 20)));

    private StateTopicConfigs() {}

    /** No override violates it, so it names no harm. */
    private static Requirement ownDefault(long value) {
        return new Requirement(Kind.UNLESS_OVERRIDDEN, Long.toString(value), "");
    }

    private static Map<String, Requirement> requirements(Map<String, Requirement> specific) {
        var all = new HashMap<>(specific);
        var noLimit = new Requirement(Kind.EXACTLY, Long.toString(Long.MAX_VALUE), REJECTS_WRITES);
        var noValidation = new Requirement(Kind.EXACTLY, "false", REJECTS_WRITES);
        all.put(
                TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE,
                new Requirement(Kind.EXACTLY, "false", LOSES_STATE));
        all.put(
                TopicConfigs.MAX_MESSAGE_BYTES,
                atLeastDefault(TopicConfigs.MAX_MESSAGE_BYTES, REJECTS_WRITES));
        all.put(
                TopicConfigs.MAX_DECOMPRESSED_MESSAGE_BYTES,
                atLeastDefault(TopicConfigs.MAX_DECOMPRESSED_MESSAGE_BYTES, REJECTS_WRITES));
        all.put(TopicConfigs.MESSAGE_TIMESTAMP_BEFORE_MAX_MS, noLimit);
        all.put(TopicConfigs.MESSAGE_TIMESTAMP_AFTER_MAX_MS, noLimit);
        all.put(SchemaConfigs.KEY_VALIDATION, noValidation);
        all.put(SchemaConfigs.VALUE_VALIDATION, noValidation);
        return Map.copyOf(all);
    }

    private static Requirement atLeastDefault(String name, String harm) {
        return new Requirement(Kind.AT_LEAST, TopicConfigs.key(name).defaultValue(), harm);
    }

    static @Nullable Requirement requirement(MetadataImage image, String topic, String name) {
        return switch (topic) {
            case CoordinatedTopics.CONSUMER_OFFSETS,
                    CoordinatedTopics.TRANSACTION_STATE,
                    QueueStateTopic.NAME,
                    StateTopics.MIRROR_STATUS,
                    StateTopics.SCHEMAS ->
                    COMPACTED.get(name);
            case IdempotencyTopic.NAME -> KEYS.get(name);
            default ->
                    switch (Companion.of(image, topic)) {
                        case null -> null;
                        case SCHEDULE -> SCHEDULE.get(name);
                        case TARGETS -> TARGETS.get(name);
                        case DELIVERIES -> DELIVERIES.get(name);
                    };
        };
    }

    /** Why the topic cannot have this override. A malformed value is left to its own check. */
    public static Optional<Rejection> rejection(
            MetadataImage image, String topic, String name, String value) {
        Requirement required = requirement(image, topic, name);
        if (required == null
                || TopicConfigs.key(name).rejection(value).isPresent()
                || required.allows(value, ConfigSource.TOPIC_OVERRIDE)) {
            return Optional.empty();
        }
        return Optional.of(
                new Rejection(
                        ErrorCode.INVALID_CONFIG,
                        "internal topic %s cannot have %s=%s, because %s: use %s%s"
                                .formatted(
                                        topic,
                                        name,
                                        value,
                                        required.harm(),
                                        required.kind() == Kind.AT_LEAST ? "at least " : "",
                                        required.value())));
    }
}
