package io.taffrail.kernel.metadata;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * The names of schedules. A topic's schedule is a compacted {@link Companion}, which holds the
 * records that are delivered to it later (docs/formats/schedule.md).
 */
public final class ScheduleTopics {

    public static final String PREFIX = AccessRules.SCHEDULE_PREFIX;

    private ScheduleTopics() {}

    public static String of(String topic) {
        return Companion.SCHEDULE.nameFor(topic);
    }

    public static boolean hasPrefix(String name) {
        return name.startsWith(PREFIX);
    }

    /** The topic of a schedule, and any other name unchanged. */
    public static String targetOf(String name) {
        return hasPrefix(name) ? Companion.ownerOf(name) : name;
    }

    public static boolean is(TopicImage topic) {
        return Companion.of(topic) == Companion.SCHEDULE;
    }

    /** Whether the topic is a schedule, or would be one if it were created. */
    public static boolean is(MetadataImage image, String name) {
        return Companion.of(image, name) == Companion.SCHEDULE;
    }

    /** The topic's schedule, or null if it has none. */
    public static @Nullable TopicImage find(MetadataImage image, String topic) {
        return Companion.SCHEDULE.find(image, topic);
    }

    /** The coordinator of this id is the gateway that releases the topic's records. */
    public static String transactionalId(String topic) {
        return "taffrail-schedule-" + topic;
    }

    /** Why the topic cannot have a schedule, or null. It need not exist. */
    public static @Nullable Rejection rejection(MetadataImage image, String topic) {
        return Companion.SCHEDULE.rejection(image, topic);
    }
}
