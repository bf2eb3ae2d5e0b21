package io.taffrail.protocol.records;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The headers by which a dead letter names its source record (KIP-1191). */
public record DeadLetter(
        String group,
        String topic,
        UUID topicId,
        int partition,
        long offset,
        int deliveryCount,
        String message) {

    public static final String PREFIX = "__dlq.errors.";

    private static final String REDRIVE_GROUP_PREFIX = "taffrail-redrive:";

    /** Its progress in the dead-letter topic records which of the queue's letters were redriven. */
    public static String redriveGroup(String topic, String group) {
        return REDRIVE_GROUP_PREFIX + topic + ":" + group;
    }

    public static boolean isRedriveGroup(String group) {
        return group.startsWith(REDRIVE_GROUP_PREFIX);
    }

    public List<RecordHeader> headers() {
        return List.of(
                header("topic", topic),
                header("partition", partition),
                header("offset", offset),
                header("group", group),
                header("delivery.count", deliveryCount),
                header("message", message),
                header("topic.id", topicId));
    }

    private static RecordHeader header(String name, Object value) {
        return new RecordHeader(PREFIX + name, value.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Null if the record is not a dead letter. */
    public static @Nullable DeadLetter of(BatchReader record) throws CorruptBatchException {
        Map<String, String> found = new HashMap<>();
        record.forEachHeader((name, value) -> {
            if (value != null) {
                found.put(
                        StandardCharsets.UTF_8.decode(name).toString(),
                        StandardCharsets.UTF_8.decode(value).toString());
            }
        });
        UnaryOperator<String> field = name -> found.getOrDefault(PREFIX + name, "");
        try {
            return new DeadLetter(
                    field.apply("group"),
                    field.apply("topic"),
                    UUID.fromString(field.apply("topic.id")),
                    Integer.parseInt(field.apply("partition")),
                    Long.parseLong(field.apply("offset")),
                    Integer.parseInt(field.apply("delivery.count")),
                    field.apply("message"));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
