package io.taffrail.gateway.stream;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The next positions of a reader, in a form that people can read and edit: {@code
 * orders@1f0c93ab:0=43,1=17;payments:0=5} names the next offset of each partition. It has the whole
 * state, so any gateway accepts it.
 *
 * @param topicIds the first digits of the topics' ids; a topic without one is taken as it is now
 */
public record ResumeToken(Map<TopicPartition, Long> nextOffsets, Map<String, String> topicIds) {
    private static final Pattern SHORT_ID = Pattern.compile("[0-9a-f]{8}");
    private static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    public ResumeToken {
        Map<TopicPartition, Long> sorted = new TreeMap<>(BY_NAME);
        sorted.putAll(nextOffsets);
        nextOffsets = sorted;
    }

    public ResumeToken(Map<TopicPartition, Long> nextOffsets) {
        this(nextOffsets, Map.of());
    }

    /** Whether every gateway of the cluster can read a token with topic ids. */
    static boolean hasTopicIds(MetadataImage image) {
        return image.featureLevel(RulesLevels.FEATURE) >= RulesLevels.CURSOR_TOPIC_IDS;
    }

    static String shortId(UUID topicId) {
        return topicId.toString().substring(0, 8);
    }

    /**
     * The same positions in the topics of that image, which must not be newer than the positions.
     */
    public ResumeToken in(MetadataImage image) {
        Map<String, String> ids = new HashMap<>();
        for (TopicPartition partition : nextOffsets.keySet()) {
            TopicImage topic = image.topic(partition.topic());
            if (topic != null && hasTopicIds(image)) {
                ids.computeIfAbsent(topic.name(), _ -> shortId(topic.id()));
            }
        }
        return new ResumeToken(nextOffsets, ids);
    }

    /** Other positions in the same topics. */
    public ResumeToken at(Map<TopicPartition, Long> otherOffsets) {
        return new ResumeToken(otherOffsets, topicIds);
    }

    /** Whether its offsets of that name are of the topic with that id. */
    public boolean isOf(String topic, UUID topicId) {
        String known = topicIds.get(topic);
        return known == null || known.equals(shortId(topicId));
    }

    /** Why its offsets of that topic mean nothing any more, or null. */
    public @Nullable Rejected objection(String topic, MetadataImage image) {
        TopicImage now = image.topic(topic);
        return now == null || isOf(topic, now.id())
                ? null
                : new Rejected(
                        Rejection.OFFSET_OUT_OF_RANGE,
                        "the position is in "
                                + topic
                                + "@"
                                + topicIds.get(topic)
                                + ", which was deleted and recreated as "
                                + topic
                                + "@"
                                + shortId(now.id())
                                + ": use a position in the new topic, such as earliest");
    }

    /**
     * @throws IllegalArgumentException when the text is not a token
     */
    public static ResumeToken parse(String text) {
        Map<TopicPartition, Long> offsets = new TreeMap<>(BY_NAME);
        Map<String, String> ids = new HashMap<>();
        for (String ofTopic : text.split(";", -1)) {
            int colon = ofTopic.lastIndexOf(':');
            if (colon <= 0) {
                throw unreadable(text);
            }
            String[] name = ofTopic.substring(0, colon).split("@", 2);
            String topic = name[0];
            if (name.length == 2) {
                if (topic.isEmpty() || !SHORT_ID.matcher(name[1]).matches()) {
                    throw unreadable(text);
                }
                ids.put(topic, name[1]);
            }
            for (String pair : ofTopic.substring(colon + 1).split(",", -1)) {
                int equals = pair.indexOf('=');
                try {
                    int partition = Integer.parseInt(pair.substring(0, Math.max(equals, 0)));
                    long next = Long.parseLong(pair.substring(equals + 1));
                    if (partition < 0 || next < 0) {
                        throw unreadable(text);
                    }
                    offsets.put(new TopicPartition(topic, partition), next);
                } catch (NumberFormatException e) {
                    throw unreadable(text);
                }
            }
        }
        return new ResumeToken(offsets, ids);
    }

    private static IllegalArgumentException unreadable(String text) {
        return new IllegalArgumentException(
                "'"
                        + text
                        + "' is not a resume token: use topic:partition=offset[,partition=offset][;topic:..]");
    }

    @Override
    public String toString() {
        var text = new StringBuilder();
        String topic = null;
        for (var entry : nextOffsets.entrySet()) {
            TopicPartition partition = entry.getKey();
            if (!partition.topic().equals(topic)) {
                if (topic != null) {
                    text.append(';');
                }
                topic = partition.topic();
                String id = topicIds.get(topic);
                text.append(topic).append(id == null ? "" : "@" + id).append(':');
            } else {
                text.append(',');
            }
            text.append(partition.partition()).append('=').append(entry.getValue());
        }
        return text.toString();
    }
}
