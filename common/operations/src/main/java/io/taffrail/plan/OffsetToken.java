package io.taffrail.plan;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An offset for each partition, in the text form of a resume token: {@code
 * orders@1f0c93ab:0=43,1=17;payments:0=5}.
 *
 * @param topicIds the {@link #shortId} of each topic that has one in the token
 */
public record OffsetToken(Map<PlannedPartition, Long> offsets, Map<String, String> topicIds)
        implements Position {

    private static final Pattern TOPIC = Pattern.compile("([^@]+?)(?:@([0-9a-f]{8}))?:([^:]*)");
    private static final Pattern PAIR = Pattern.compile("(\\d{1,9})=(\\d{1,19})");

    public OffsetToken {
        offsets = new TreeMap<>(offsets);
    }

    /** The offsets, bound to the topics as they are now. */
    static OffsetToken of(Map<PlannedPartition, Long> offsets, Map<String, UUID> topicIds) {
        Map<String, String> shortIds = new HashMap<>();
        topicIds.forEach((topic, id) -> shortIds.put(topic, shortId(id)));
        return new OffsetToken(offsets, shortIds);
    }

    public static String shortId(UUID topicId) {
        return topicId.toString().substring(0, 8);
    }

    /**
     * @throws PlanException if the text is not a token, or names a partition twice
     */
    public static OffsetToken parse(String text) {
        Map<PlannedPartition, Long> offsets = new HashMap<>();
        Map<String, String> ids = new HashMap<>();
        for (String part : text.split(";", -1)) {
            Matcher topic = TOPIC.matcher(part);
            if (!topic.matches()) {
                throw invalid(text);
            }
            if (topic.group(2) != null) {
                ids.put(topic.group(1), topic.group(2));
            }
            for (String each : topic.group(3).split(",", -1)) {
                Matcher pair = PAIR.matcher(each);
                long offset = pair.matches() ? Long.parseUnsignedLong(pair.group(2)) : -1;
                if (offset < 0) {
                    throw invalid(text);
                }
                var partition =
                        new PlannedPartition(topic.group(1), Integer.parseInt(pair.group(1)));
                if (offsets.put(partition, offset) != null) {
                    throw PlanException.invalid(
                            "'%s' has more than one offset for %s. Remove one of them.",
                            text, partition);
                }
            }
        }
        return new OffsetToken(offsets, ids);
    }

    private static PlanException invalid(String text) {
        return PlanException.invalid(
                "'%s' is not a resume token. Use topic:partition=offset[,partition=offset][;topic:...].",
                text);
    }

    /**
     * @throws PlanException if the token's offsets belong to an earlier topic of that name
     */
    public void requireCurrent(String topic, UUID topicId) {
        String known = topicIds.get(topic);
        if (known != null && !known.equals(shortId(topicId))) {
            throw new PlanException(
                    PlanException.Kind.CHANGED,
                    "The position refers to %s@%s, but that topic was deleted and recreated. Use a position in the new topic."
                            .formatted(topic, known));
        }
    }

    @Override
    public String toString() {
        var text = new StringBuilder();
        String topic = null;
        for (var entry : offsets.entrySet()) {
            PlannedPartition partition = entry.getKey();
            if (partition.topic().equals(topic)) {
                text.append(',');
            } else {
                text.append(topic == null ? "" : ";");
                topic = partition.topic();
                String id = topicIds.get(topic);
                text.append(topic).append(id == null ? "" : "@" + id).append(':');
            }
            text.append(partition.number()).append('=').append(entry.getValue());
        }
        return text.toString();
    }
}
