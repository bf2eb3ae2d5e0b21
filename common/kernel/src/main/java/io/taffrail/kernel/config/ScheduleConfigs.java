package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigConstraint.any;
import static io.taffrail.kernel.config.ConfigConstraint.atLeast;

import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The settings of delayed delivery (docs/formats/schedule.md). */
public final class ScheduleConfigs {

    /** A setting of the topic to which the records are delivered. */
    public static final String MAX_RECORDS = "schedule.max.records";

    public static final String PAUSED = "schedule.paused";
    public static final String STATE = "schedule.state";

    /** The settings that only a schedule has. Each cluster has its own values. */
    public static final Set<String> OF_SCHEDULE = Set.of(PAUSED, STATE);

    /** What the headers of a pending record can add to the size of the delivered one. */
    static final int HEADER_BYTES = 1024;

    /** The shortest time for which a schedule may keep its tombstones. */
    static final long TOMBSTONE_MS = 3_600_000;

    /**
     * The default outlasts an outage of a mirror. A new owner reads the whole log, so it is not
     * longer.
     */
    static final long DEFAULT_TOMBSTONE_MS = 86_400_000;

    /**
     * Compaction removes a delivered or cancelled value after this time, even without new records.
     */
    static final long ERASED_WITHIN_MS = 86_400_000;

    /** The overrides of a new schedule. */
    public static final Map<String, String> DEFAULTS =
            Map.of(
                    TopicConfigs.CLEANUP_POLICY,
                    "compact",
                    TopicConfigs.SEGMENT_BYTES,
                    Integer.toString(100 << 20));

    /** What the owner of a schedule reports to all nodes in {@link #STATE}. */
    public enum Flag {
        FULL,
        LATE,
        FAILED;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private ScheduleConfigs() {}

    static void addToTopic(ConfigCatalogue.Builder catalogue) {
        catalogue
                .with(
                        MAX_RECORDS,
                        ConfigType.INT,
                        10_000_000,
                        atLeast(1),
                        "The number of pending records for delayed delivery at which the topic rejects more.")
                .with(
                        PAUSED,
                        ConfigType.BOOLEAN,
                        false,
                        any(),
                        "Whether a schedule, the topic `__scheduled.TOPIC`, keeps its due records instead of delivering them. `taffrail mirror promote` sets it in the source.")
                .with(
                        STATE,
                        ConfigType.STRING,
                        "",
                        any(),
                        "Whether a schedule is `full`, or has `late` or `failed` records. Managed by the gateways.");
    }

    /** The flags of the topic's schedule. */
    public static Set<Flag> flags(MetadataImage image, String topic) {
        String text = ofSchedule(image, topic).getOrDefault(STATE, "");
        Set<Flag> flags = EnumSet.noneOf(Flag.class);
        for (Flag flag : Flag.values()) {
            if (!text.isEmpty() && text.contains(flag.label())) {
                flags.add(flag);
            }
        }
        return flags;
    }

    /** The value of {@link #STATE}; null for no flags. */
    public static @Nullable String stateOf(Set<Flag> flags) {
        return flags.isEmpty()
                ? null
                : flags.stream().sorted().map(Flag::label).collect(Collectors.joining(","));
    }

    public static boolean isPaused(MetadataImage image, String topic) {
        return Boolean.parseBoolean(ofSchedule(image, topic).getOrDefault(PAUSED, "").strip());
    }

    private static Map<String, String> ofSchedule(MetadataImage image, String topic) {
        return image.configs(ConfigResource.topic(ScheduleTopics.of(topic)));
    }

    /** Why the topic accepts no more pending records, or null. */
    public static @Nullable String fullMessage(MetadataImage image, String topic) {
        return flags(image, topic).contains(Flag.FULL)
                ? "topic %s has reached its limit of %d pending records, or their index has no more space: wait for deliveries, cancel records, or increase the topic's %s or taffrail.gateway.index-bytes-max"
                        .formatted(
                                topic,
                                EffectiveConfigs.ofCluster(image).topicInt(topic, MAX_RECORDS),
                                MAX_RECORDS)
                : null;
    }
}
