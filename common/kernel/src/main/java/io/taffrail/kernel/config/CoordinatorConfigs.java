package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigConstraint.any;
import static io.taffrail.kernel.config.ConfigConstraint.atLeast;
import static io.taffrail.kernel.config.ConfigConstraint.oneOf;
import static io.taffrail.kernel.config.ConfigType.INT;
import static io.taffrail.kernel.config.ConfigType.LIST;
import static io.taffrail.kernel.config.ConfigType.LONG;
import static io.taffrail.kernel.config.ConfigType.SHORT;
import static io.taffrail.kernel.config.ConfigType.STRING;

import java.util.Collection;

/**
 * The settings of group coordinators, with the names, types, defaults and limits of Kafka 4.4.
 * Gateways read them, but they are broker settings because that is where Kafka's tools look for
 * them.
 */
public final class CoordinatorConfigs {

    public static final String OFFSETS_TOPIC_NUM_PARTITIONS = "offsets.topic.num.partitions";
    public static final String OFFSETS_TOPIC_REPLICATION_FACTOR =
            "offsets.topic.replication.factor";
    public static final String OFFSETS_TOPIC_SEGMENT_BYTES = "offsets.topic.segment.bytes";
    public static final String OFFSETS_RETENTION_MINUTES = "offsets.retention.minutes";
    public static final String OFFSETS_RETENTION_CHECK_INTERVAL_MS =
            "offsets.retention.check.interval.ms";
    public static final String OFFSET_METADATA_MAX_BYTES = "offset.metadata.max.bytes";

    public static final String GROUP_MIN_SESSION_TIMEOUT_MS = "group.min.session.timeout.ms";
    public static final String GROUP_MAX_SESSION_TIMEOUT_MS = "group.max.session.timeout.ms";
    public static final String GROUP_INITIAL_REBALANCE_DELAY_MS =
            "group.initial.rebalance.delay.ms";
    public static final String GROUP_MAX_SIZE = "group.max.size";

    public static final String CONSUMER_SESSION_TIMEOUT_MS = "group.consumer.session.timeout.ms";
    public static final String CONSUMER_MIN_SESSION_TIMEOUT_MS =
            "group.consumer.min.session.timeout.ms";
    public static final String CONSUMER_MAX_SESSION_TIMEOUT_MS =
            "group.consumer.max.session.timeout.ms";
    public static final String CONSUMER_HEARTBEAT_INTERVAL_MS =
            "group.consumer.heartbeat.interval.ms";
    public static final String CONSUMER_MIN_HEARTBEAT_INTERVAL_MS =
            "group.consumer.min.heartbeat.interval.ms";
    public static final String CONSUMER_MAX_HEARTBEAT_INTERVAL_MS =
            "group.consumer.max.heartbeat.interval.ms";
    public static final String CONSUMER_MAX_SIZE = "group.consumer.max.size";
    public static final String CONSUMER_ASSIGNORS = "group.consumer.assignors";
    public static final String CONSUMER_MIGRATION_POLICY = "group.consumer.migration.policy";

    private CoordinatorConfigs() {}

    /** The broker settings that only coordinators use. */
    public static Collection<ConfigKey> all() {
        var own = ConfigCatalogue.builder();
        addTo(own);
        return own.build().keys();
    }

    static void addTo(ConfigCatalogue.Builder catalogue) {
        offsets(catalogue);
        classicGroups(catalogue);
        consumerGroups(catalogue);
        StreamsConfigs.addToBroker(catalogue);
    }

    private static void offsets(ConfigCatalogue.Builder catalogue) {
        catalogue
                .with(
                        OFFSETS_TOPIC_NUM_PARTITIONS,
                        INT,
                        50,
                        atLeast(1),
                        "The number of partitions of __consumer_offsets. Groups are mapped to coordinator partitions"
                                + " by this number, so it is fixed when the topic is created.")
                .with(
                        OFFSETS_TOPIC_REPLICATION_FACTOR,
                        SHORT,
                        3,
                        atLeast(1),
                        "The replication factor of __consumer_offsets. Unless it is set, a smaller cluster uses all its brokers, but at least default.replication.factor.")
                .with(
                        OFFSETS_TOPIC_SEGMENT_BYTES,
                        INT,
                        104_857_600,
                        atLeast(1),
                        "The segment.bytes that __consumer_offsets is created with. Smaller segments are compacted"
                                + " sooner and load faster.")
                .with(
                        OFFSETS_RETENTION_MINUTES,
                        INT,
                        10_080,
                        atLeast(1),
                        "How long committed offsets are retained after their group becomes empty or unsubscribes"
                                + " from the topic, in minutes. They are kept longer while the topic stores records that the group has not read.")
                .with(
                        OFFSETS_RETENTION_CHECK_INTERVAL_MS,
                        LONG,
                        600_000,
                        atLeast(1),
                        "How often to check for expired offsets, in milliseconds.")
                .with(
                        OFFSET_METADATA_MAX_BYTES,
                        INT,
                        4096,
                        any(),
                        "The maximum size of the metadata committed with an offset, in bytes.");
    }

    private static void classicGroups(ConfigCatalogue.Builder catalogue) {
        catalogue
                .with(
                        GROUP_MIN_SESSION_TIMEOUT_MS,
                        INT,
                        6_000,
                        any(),
                        "The minimum session timeout that a member of a classic group can request, in milliseconds.")
                .with(
                        GROUP_MAX_SESSION_TIMEOUT_MS,
                        INT,
                        1_800_000,
                        any(),
                        "The maximum session timeout that a member of a classic group can request, in milliseconds.")
                .with(
                        GROUP_INITIAL_REBALANCE_DELAY_MS,
                        INT,
                        3_000,
                        any(),
                        "How long a new classic group waits for more members before its first rebalance, in milliseconds. With `taffrail up`, the default is 0.")
                .with(
                        GROUP_MAX_SIZE,
                        INT,
                        Integer.MAX_VALUE,
                        atLeast(1),
                        "The maximum number of members in a classic group.");
    }

    private static void consumerGroups(ConfigCatalogue.Builder catalogue) {
        catalogue
                .with(
                        CONSUMER_SESSION_TIMEOUT_MS,
                        INT,
                        45_000,
                        atLeast(1),
                        "How long the coordinator waits for a heartbeat before it removes a consumer group member,"
                                + " in milliseconds.")
                .with(
                        CONSUMER_MIN_SESSION_TIMEOUT_MS,
                        INT,
                        45_000,
                        atLeast(1),
                        "The minimum session timeout that can be set for a consumer group, in milliseconds.")
                .with(
                        CONSUMER_MAX_SESSION_TIMEOUT_MS,
                        INT,
                        60_000,
                        atLeast(1),
                        "The maximum session timeout that can be set for a consumer group, in milliseconds.")
                .with(
                        CONSUMER_HEARTBEAT_INTERVAL_MS,
                        INT,
                        5_000,
                        atLeast(1),
                        "The heartbeat interval of consumer group members, in milliseconds.")
                .with(
                        CONSUMER_MIN_HEARTBEAT_INTERVAL_MS,
                        INT,
                        5_000,
                        atLeast(1),
                        "The minimum heartbeat interval that can be set for a consumer group, in milliseconds.")
                .with(
                        CONSUMER_MAX_HEARTBEAT_INTERVAL_MS,
                        INT,
                        15_000,
                        atLeast(1),
                        "The maximum heartbeat interval that can be set for a consumer group, in milliseconds.")
                .with(
                        CONSUMER_MAX_SIZE,
                        INT,
                        Integer.MAX_VALUE,
                        atLeast(1),
                        "The maximum number of members in a group that uses the consumer protocol.")
                .with(
                        CONSUMER_ASSIGNORS,
                        LIST,
                        "uniform,range",
                        oneOf("uniform", "range"),
                        "The available server-side assignors. The first is the default for members that specify none.")
                .with(
                        CONSUMER_MIGRATION_POLICY,
                        STRING,
                        "bidirectional",
                        oneOf("bidirectional", "upgrade", "downgrade", "disabled"),
                        "Whether non-empty groups can migrate from the classic to the consumer protocol (upgrade),"
                                + " back (downgrade), in both directions or not at all.");
    }
}
