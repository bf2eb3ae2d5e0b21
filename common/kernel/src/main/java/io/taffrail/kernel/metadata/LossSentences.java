package io.taffrail.kernel.metadata;

import io.taffrail.kernel.access.Webhook;

/** Describes losses in the same words for alerts, the history and the API. */
public final class LossSentences {
    private LossSentences() {}

    /** Such as "Queue mailers". */
    public static String subject(Loss.Kind kind, String group) {
        if (!isOfQueue(kind)) {
            return "Group " + group;
        }
        return Webhook.Id.isGroup(group)
                ? "Webhook " + group.substring(group.lastIndexOf(':') + 1)
                : "Queue " + group;
    }

    public static boolean isOfQueue(Loss.Kind kind) {
        return kind == Loss.Kind.UNFINISHED || kind == Loss.Kind.DEAD_LETTERS;
    }

    /** Such as "90 uncommitted records". */
    public static String records(Loss.Kind kind, long count) {
        String noun =
                switch (kind) {
                    case UNCOMMITTED, OFFSETS_EXPIRED -> "uncommitted record";
                    case UNFINISHED -> "unfinished record";
                    case DEAD_LETTERS -> "dead letter";
                    case LATE_WRITE -> "record";
                };
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    public static String summary(Loss.Kind kind, String group, String topic, long count) {
        return switch (kind) {
            case UNCOMMITTED, UNFINISHED, DEAD_LETTERS ->
                    "%s lost %s of %s".formatted(subject(kind, group), records(kind, count), topic);
            case OFFSETS_EXPIRED ->
                    "%s lost its offsets in %s with %s"
                            .formatted(subject(kind, group), topic, records(kind, count));
            case LATE_WRITE ->
                    "Topic %s received %s beyond its retention"
                            .formatted(topic, records(kind, count));
        };
    }
}
