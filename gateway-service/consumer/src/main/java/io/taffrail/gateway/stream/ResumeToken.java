package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.OffsetToken;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The next positions of a reader, in a form that people can read and edit: {@code
 * orders@1f0c93ab:0=43,1=17;payments:0=5} names the next offset of each partition. It contains the
 * whole state, so any gateway accepts it.
 *
 * @param topicIds the first digits of the topic ids; a topic without one means the current topic of
 *     that name
 */
public record ResumeToken(Map<TopicPartition, Long> nextOffsets, Map<String, String> topicIds) {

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

    static String shortId(UUID topicId) {
        return OffsetToken.shortId(topicId);
    }

    /**
     * The same positions in the topics of that image, which must not be newer than the positions.
     */
    public ResumeToken in(MetadataImage image) {
        Map<String, String> ids = new HashMap<>();
        for (TopicPartition partition : nextOffsets.keySet()) {
            TopicImage topic = image.topic(partition.topic());
            if (topic != null) {
                ids.computeIfAbsent(topic.name(), _ -> shortId(topic.id()));
            }
        }
        return new ResumeToken(nextOffsets, ids);
    }

    /** Other positions in the same topics. */
    public ResumeToken at(Map<TopicPartition, Long> otherOffsets) {
        return new ResumeToken(otherOffsets, topicIds);
    }

    /** Whether its offsets for that topic name belong to the topic with that id. */
    public boolean isOf(String topic, UUID topicId) {
        String known = topicIds.get(topic);
        return known == null || known.equals(shortId(topicId));
    }

    /** Returns a rejection if its offsets belong to a deleted topic of that name, or else null. */
    public @Nullable Rejection rejection(String topic, MetadataImage image) {
        TopicImage now = image.topic(topic);
        return now == null || isOf(topic, now.id())
                ? null
                : new Rejection(
                        ErrorCode.OFFSET_OUT_OF_RANGE,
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
        return of(OffsetToken.parse(text));
    }

    static ResumeToken of(OffsetToken token) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        token.offsets()
                .forEach((partition, offset) ->
                        offsets.put(
                                new TopicPartition(partition.topic(), partition.number()), offset));
        return new ResumeToken(offsets, token.topicIds());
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
