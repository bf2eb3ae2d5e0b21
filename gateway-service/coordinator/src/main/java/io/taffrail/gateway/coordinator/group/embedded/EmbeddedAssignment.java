package io.taffrail.gateway.coordinator.group.embedded;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A consumer's assignment (Kafka's ConsumerProtocolAssignment 0–3, which are identical):
 *
 * <pre>
 * version: int16, assigned: [topic: string, partitions: [int32]], userData: bytes or null
 * </pre>
 *
 * @param hasUserData whether a custom assignor added data besides the partitions
 */
public record EmbeddedAssignment(Map<String, List<Integer>> partitions, boolean hasUserData) {

    private static final short VERSION_MAX = 3;
    private static final int NULL = -1;

    /** An empty array is an empty assignment. */
    public static EmbeddedAssignment read(byte[] bytes) throws MalformedConsumerProtocolException {
        return bytes.length == 0
                ? new EmbeddedAssignment(Map.of(), false)
                : ConsumerProtocolReader.read(bytes, "an assignment", EmbeddedAssignment::read);
    }

    private static EmbeddedAssignment read(ConsumerProtocolReader bytes)
            throws MalformedConsumerProtocolException {
        bytes.version();
        Map<String, List<Integer>> partitions = bytes.partitions();
        byte[] userData = bytes.nullableBytes();
        return new EmbeddedAssignment(partitions, userData != null && userData.length > 0);
    }

    /** Deleted topics are omitted. */
    public static PartitionSet partitionSet(
            Map<String, List<Integer>> byName, MetadataImage image) {
        Map<UUID, List<Integer>> byId = new HashMap<>();
        byName.forEach((name, numbers) -> {
            TopicImage topic = image.topic(name);
            if (topic != null) {
                byId.put(topic.id(), numbers);
            }
        });
        return PartitionSet.of(byId);
    }

    /**
     * Deleted topics are omitted.
     *
     * @param version the version of the member's subscription, which it therefore supports
     */
    public static byte[] write(PartitionSet partitions, short version, MetadataImage image) {
        Map<String, List<Integer>> byName = new TreeMap<>();
        for (UUID topicId : partitions.topics()) {
            TopicImage topic = image.topic(topicId);
            if (topic != null) {
                byName.put(topic.name(), partitions.partitions(topicId));
            }
        }
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeShort(Math.min(version, VERSION_MAX));
            out.writeInt(byName.size());
            for (Map.Entry<String, List<Integer>> topic : byName.entrySet()) {
                byte[] name = topic.getKey().getBytes(StandardCharsets.UTF_8);
                out.writeShort(name.length);
                out.write(name);
                out.writeInt(topic.getValue().size());
                for (int partition : topic.getValue()) {
                    out.writeInt(partition);
                }
            }
            out.writeInt(NULL);
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot be written to", e);
        }
        return bytes.toByteArray();
    }
}
