package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigConstraint.any;
import static io.taffrail.kernel.config.ConfigConstraint.atLeast;
import static io.taffrail.kernel.config.ConfigConstraint.between;
import static io.taffrail.kernel.config.ConfigConstraint.oneOf;
import static io.taffrail.kernel.config.ConfigType.BOOLEAN;
import static io.taffrail.kernel.config.ConfigType.DOUBLE;
import static io.taffrail.kernel.config.ConfigType.INT;
import static io.taffrail.kernel.config.ConfigType.LONG;
import static io.taffrail.kernel.config.ConfigType.SHORT;
import static io.taffrail.kernel.config.ConfigType.STRING;

import io.taffrail.kernel.IsoDuration;
import io.taffrail.kernel.config.GroupConfigs.Limits;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The group, broker and topic settings of share groups (KIP-932) and dead letters (KIP-1191). */
public final class ShareConfigs {

    public static final String OFFSET_RESET = "share.auto.offset.reset";
    public static final String ISOLATION_LEVEL = "share.isolation.level";
    public static final String RENEW_ENABLE = "share.renew.acknowledge.enable";
    public static final String RETRY_BACKOFF_MS = "share.retry.backoff.ms";
    public static final String RETRY_BACKOFF_MAX_MS = "share.retry.backoff.max.ms";
    public static final String DELIVERY_DELAY_MS = "share.delivery.delay.ms";
    public static final String ORDERING = "share.ordering";
    public static final String EXTENDED_RETRIES = "share.retry.extended.enable";
    public static final String FILTER = "share.filter";
    public static final String RATE_LIMIT = "share.rate.limit";
    public static final String KEY_BACKLOGS = "share.key.backlog.enable";
    public static final String PAUSED = "share.paused";
    public static final String MAX_WAITING_RECORDS = "share.partition.max.waiting.records";
    public static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    public static final String DEAD_LETTER_COPY = "errors.deadletterqueue.copy.record.enable";
    public static final String DEAD_LETTER_ENABLE = "errors.deadletterqueue.group.enable";
    public static final String DEAD_LETTER_PREFIX = "errors.deadletterqueue.topic.name.prefix";
    public static final String MAX_SIZE = "group.share.max.size";
    public static final String MAX_SESSIONS = "group.share.max.share.sessions";
    public static final String STATE_PARTITIONS = "share.coordinator.state.topic.num.partitions";
    public static final String STATE_REPLICAS = "share.coordinator.state.topic.replication.factor";
    public static final String STATE_SEGMENT_BYTES = "share.coordinator.state.topic.segment.bytes";

    /** The longest time for which a record can be delayed. */
    public static final long DELAY_MS_MAX = 7L * 24 * 3_600_000;

    /** The highest rate limit, in records per second. */
    public static final int RATE_LIMIT_MAX = 1_000_000;

    /** The longest lock that a request can specify. */
    public static final long LOCK_MS_MAX = 12L * 3_600_000;

    public static final Limits LOCK_DURATION =
            new Limits(
                    "share.record.lock.duration.ms",
                    "group.share.record.lock.duration.ms",
                    "group.share.min.record.lock.duration.ms",
                    "group.share.max.record.lock.duration.ms");
    public static final Limits DELIVERY_LIMIT =
            new Limits(
                    "share.delivery.count.limit",
                    "group.share.delivery.count.limit",
                    "group.share.min.delivery.count.limit",
                    "group.share.max.delivery.count.limit");
    public static final Limits MAX_LOCKS =
            new Limits(
                    "share.partition.max.record.locks",
                    "group.share.partition.max.record.locks",
                    "group.share.min.partition.max.record.locks",
                    "group.share.max.partition.max.record.locks");
    public static final Limits SESSION_TIMEOUT =
            new Limits(
                    "share.session.timeout.ms",
                    "group.share.session.timeout.ms",
                    "group.share.min.session.timeout.ms",
                    "group.share.max.session.timeout.ms");
    public static final Limits HEARTBEAT_INTERVAL =
            new Limits(
                    "share.heartbeat.interval.ms",
                    "group.share.heartbeat.interval.ms",
                    "group.share.min.heartbeat.interval.ms",
                    "group.share.max.heartbeat.interval.ms");

    private static final String BY_DURATION = "by_duration:";

    /** A group setting with a broker default and broker limits. */
    private record Limited(
            Limits names,
            int defaultValue,
            int min,
            int max,
            ConfigConstraint range,
            String text) {}

    private static final List<Limited> LIMITED =
            List.of(
                    new Limited(
                            LOCK_DURATION,
                            30_000,
                            15_000,
                            60_000,
                            between(1_000, 3_600_000),
                            "How long a share group member holds a record before it is delivered again, in milliseconds."),
                    new Limited(
                            DELIVERY_LIMIT,
                            5,
                            2,
                            10,
                            between(2, 100),
                            "How often a share group delivers a record before it is dead-lettered or discarded."),
                    new Limited(
                            MAX_LOCKS,
                            2_000,
                            100,
                            4_000,
                            between(100, 10_000),
                            "How many records of one partition the members of a share group can hold at once."),
                    new Limited(
                            SESSION_TIMEOUT,
                            45_000,
                            45_000,
                            60_000,
                            atLeast(1),
                            "How long the coordinator waits for a heartbeat before it removes a share group member, in milliseconds."),
                    new Limited(
                            HEARTBEAT_INTERVAL,
                            5_000,
                            5_000,
                            15_000,
                            atLeast(1),
                            "The heartbeat interval of share group members, in milliseconds."));

    private ShareConfigs() {}

    static List<Limits> limited() {
        return LIMITED.stream().map(Limited::names).toList();
    }

    /** Whether the setting is unknown below {@link RulesLevels#QUEUES}. */
    public static boolean contains(String name) {
        return name.startsWith("share.")
                || name.startsWith("group.share.")
                || name.startsWith("errors.deadletterqueue.");
    }

    /** The group's value, within the broker's limits. */
    public static int value(EffectiveConfigs configs, String groupId, Limits limits) {
        return limits.clamp(Integer.parseInt(value(configs, groupId, limits.key())), configs);
    }

    public static String value(EffectiveConfigs configs, String groupId, String name) {
        return configs.groupValue(groupId, GroupConfigs.key(name)).value().strip();
    }

    /** The duration of {@code by_duration:…} in milliseconds; negative for any other value. */
    public static long resetDurationMs(String offsetReset) {
        return offsetReset.startsWith(BY_DURATION)
                ? IsoDuration.toMillis(offsetReset.substring(BY_DURATION.length()))
                : -1;
    }

    /** Why a Kafka client cannot be a member of a group that has a filter. */
    public static Rejection filteredGroup(String group) {
        return new Rejection(
                ErrorCode.INVALID_REQUEST,
                "share group %s has a filter, which only HTTP and WebSocket workers apply: use another group, or remove %s"
                        .formatted(group, FILTER));
    }

    /** Why a group cannot use that dead-letter topic, based only on its name. */
    public static Optional<String> deadLetterViolation(String topic, EffectiveConfigs configs) {
        String prefix = configs.brokerValue(DEAD_LETTER_PREFIX).value().strip();
        if (topic.startsWith("__") || StateTopics.contains(topic)) {
            return Optional.of(
                    "%s %s is an internal name: use another topic"
                            .formatted(DEAD_LETTER_TOPIC, topic));
        }
        return topic.startsWith(prefix)
                ? TopicNames.violation(topic)
                : Optional.of(
                        "%s %s does not start with '%s': use another topic, or change %s"
                                .formatted(DEAD_LETTER_TOPIC, topic, prefix, DEAD_LETTER_PREFIX));
    }

    /** Validates the parts of a group's settings that types and ranges cannot. */
    static Optional<String> violation(Map<String, String> settings, EffectiveConfigs cluster) {
        String reset = settings.getOrDefault(OFFSET_RESET, "latest").strip();
        if (!reset.equals("latest") && !reset.equals("earliest") && resetDurationMs(reset) < 0) {
            return Optional.of(
                    "%s %s is invalid: use latest, earliest or a duration such as by_duration:PT1H"
                            .formatted(OFFSET_RESET, reset));
        }
        String topic = settings.getOrDefault(DEAD_LETTER_TOPIC, "").strip();
        return topic.isEmpty() ? Optional.empty() : deadLetterViolation(topic, cluster);
    }

    static ConfigCatalogue.Builder ofGroups() {
        var catalogue = ConfigCatalogue.builder();
        for (Limited each : LIMITED) {
            catalogue.with(
                    each.names.key(),
                    INT,
                    each.defaultValue,
                    each.range,
                    each.text,
                    each.names.brokerDefault());
        }
        return catalogue
                .with(
                        OFFSET_RESET,
                        STRING,
                        "latest",
                        any(),
                        "Where a share group starts in a topic: latest, earliest, or by_duration: with an ISO 8601 duration. Unless it is set, only a queue that a Kafka client creates starts at the end. Partitions that are added later start at their first record.")
                .with(
                        ISOLATION_LEVEL,
                        STRING,
                        "read_committed",
                        oneOf("read_committed", "read_uncommitted"),
                        "Whether a share group skips aborted transactions and waits for open ones.")
                .with(
                        RENEW_ENABLE,
                        BOOLEAN,
                        true,
                        any(),
                        "Whether share group members can renew their locks.")
                .with(
                        RETRY_BACKOFF_MS,
                        LONG,
                        1_000,
                        between(0, DELAY_MS_MAX),
                        "How long a record waits after its first failed delivery, in milliseconds. The time doubles with each delivery.")
                .with(
                        RETRY_BACKOFF_MAX_MS,
                        LONG,
                        300_000,
                        between(0, DELAY_MS_MAX),
                        "The limit up to which share.retry.backoff.ms grows, in milliseconds.")
                .with(
                        DELIVERY_DELAY_MS,
                        LONG,
                        0,
                        between(0, DELAY_MS_MAX),
                        "How old a record must be before its first delivery, in milliseconds.")
                .with(
                        ORDERING,
                        STRING,
                        "none",
                        oneOf("none", "key"),
                        "With key, a record is delivered only after all earlier records of its key are finished. A change releases all locks.")
                .with(
                        KEY_BACKLOGS,
                        BOOLEAN,
                        false,
                        any(),
                        "With share.ordering=key, whether the records behind a slow or failing one wait in the log, and are read again later. They then do not count towards share.partition.max.waiting.records.")
                .with(
                        FILTER,
                        STRING,
                        "",
                        any(),
                        "The conditions that a queue's or a webhook's records must meet, as a JSON array of texts. Other records are finished without a delivery. A group with a filter rejects Kafka clients.")
                .with(
                        RATE_LIMIT,
                        DOUBLE,
                        0,
                        between(0, RATE_LIMIT_MAX),
                        "How many records of each topic the share group delivers per second, including retries. 0 means no limit.")
                .with(
                        EXTENDED_RETRIES,
                        BOOLEAN,
                        true,
                        any(),
                        "Whether a webhook with the default limits retries a 5xx or a timeout for a day. Choosing a limit of 10 attempts through the HTTP API sets it to false.")
                .with(
                        PAUSED,
                        BOOLEAN,
                        false,
                        any(),
                        "Whether the share group delivers no records. Members can still acknowledge the records that they hold.")
                .with(
                        MAX_WAITING_RECORDS,
                        INT,
                        10_000,
                        between(0, 50_000),
                        "How many records of one partition can wait for a retry, for their key or for the dead-letter topic. At this limit, later records are not delivered.")
                .with(
                        DEAD_LETTER_TOPIC,
                        STRING,
                        "dlq.queues",
                        any(),
                        "The topic that receives the share group's rejected and exhausted records. If empty, they are discarded. The default has the broker's prefix, and ends with webhooks for a webhook.")
                .with(
                        DEAD_LETTER_COPY,
                        BOOLEAN,
                        false,
                        any(),
                        "Whether a dead letter contains the record's key, value and headers. It applies only if the group sets its dead-letter topic.");
    }

    static void addToBroker(ConfigCatalogue.Builder catalogue) {
        for (Limited each : LIMITED) {
            Limits names = each.names;
            catalogue
                    .with(names.brokerDefault(), INT, each.defaultValue, each.range, each.text)
                    .with(
                            names.min(),
                            INT,
                            each.min,
                            each.range,
                            "The minimum of " + names.key() + ".")
                    .with(
                            names.max(),
                            INT,
                            each.max,
                            each.range,
                            "The maximum of " + names.key() + ".");
        }
        catalogue
                .with(
                        MAX_SIZE,
                        INT,
                        200,
                        between(1, 1_000),
                        "The maximum number of members in a share group.")
                .with(
                        MAX_SESSIONS,
                        INT,
                        2_000,
                        atLeast(1),
                        "The maximum number of share sessions on a broker.")
                .with(
                        STATE_PARTITIONS,
                        INT,
                        10,
                        atLeast(1),
                        "The number of partitions that __share_group_state is created with.")
                .with(
                        STATE_REPLICAS,
                        SHORT,
                        3,
                        atLeast(1),
                        "The replication factor that __share_group_state is created with. Unless it is set, a smaller cluster uses all its brokers.")
                .with(
                        STATE_SEGMENT_BYTES,
                        INT,
                        16 << 20,
                        atLeast(1 << 20),
                        "The segment.bytes that __share_group_state is created with.")
                .with(
                        DEAD_LETTER_PREFIX,
                        STRING,
                        "dlq.",
                        any(),
                        "The prefix that the name of a dead-letter topic must have.");
    }

    static void addToTopic(ConfigCatalogue.Builder catalogue) {
        catalogue.with(
                DEAD_LETTER_ENABLE,
                BOOLEAN,
                false,
                any(),
                "Whether share groups can write dead letters to this topic. The user who configures them also needs WRITE on it. The two default dead-letter topics accept them unless this is set to false or their prefix is empty.");
    }
}
