package io.taffrail.kernel.metadata;

import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * The names of schedules. A topic's schedule is a compacted internal topic with one partition,
 * which holds the records that are delivered to it later (docs/formats/schedule.md).
 */
public final class ScheduleTopics {

    public static final String PREFIX = AccessRules.SCHEDULE_PREFIX;

    private ScheduleTopics() {}

    public static String of(String topic) {
        return PREFIX + topic;
    }

    public static boolean hasPrefix(String name) {
        return name.startsWith(PREFIX);
    }

    /** The topic of a schedule, and any other name unchanged. */
    public static String targetOf(String name) {
        return hasPrefix(name) ? name.substring(PREFIX.length()) : name;
    }

    /** An ordinary topic of an earlier release can have the prefix too. */
    public static boolean is(TopicImage topic) {
        return topic.internal() && hasPrefix(topic.name());
    }

    /** Whether the topic is a schedule, or would be one if it were created. */
    public static boolean is(MetadataImage image, String name) {
        return hasPrefix(name)
                && (image.topic(name) instanceof TopicImage topic
                        ? topic.internal()
                        : areEnabled(image));
    }

    /** False while a controller replays commands that were stored before schedules existed. */
    private static boolean areEnabled(MetadataImage image) {
        return image.featureLevel(RulesLevels.FEATURE) >= RulesLevels.SCHEDULES;
    }

    /** The topic's schedule, or null if it has none. */
    public static @Nullable TopicImage find(MetadataImage image, String topic) {
        TopicImage schedule = image.topic(of(topic));
        return schedule != null && is(schedule) ? schedule : null;
    }

    /** The coordinator of this id is the gateway that releases the topic's records. */
    public static String transactionalId(String topic) {
        return "taffrail-schedule-" + topic;
    }

    /** Why the topic cannot have a schedule, or null. It need not exist. */
    public static @Nullable Rejection rejection(MetadataImage image, String topic) {
        int lengthMax = TopicNames.LENGTH_MAX - PREFIX.length();
        if (topic.length() > lengthMax) {
            return invalid(
                    "the topic's name has %d characters, but delayed delivery allows at most %d: use a topic with a shorter name"
                            .formatted(topic.length(), lengthMax));
        }
        if (hasPrefix(topic)
                || StateTopics.contains(topic)
                || (image.topic(topic) instanceof TopicImage target && target.internal())) {
            return invalid(
                    "records cannot be scheduled for internal topic %s: use another topic"
                            .formatted(topic));
        }
        return image.topic(of(topic)) instanceof TopicImage other && !is(other)
                ? invalid(
                        "the schedule of topic %s needs the name %s, which an ordinary topic has: delete that topic"
                                .formatted(topic, other.name()))
                : null;
    }

    private static Rejection invalid(String message) {
        return new Rejection(ErrorCode.INVALID_TOPIC_EXCEPTION, message);
    }
}
