package io.taffrail.gateway.coordinator.group.topology;

import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The role in which a member has a task. A set of tasks is a {@link PartitionSet} whose topic ids
 * each encode a role and a subtopology, so the rules of consumer groups apply to it. Such a key has
 * one byte for the role and the length, followed by the subtopology's id. It is never stored.
 */
public enum TaskRole {
    ACTIVE,
    STANDBY;

    /** Kafka Streams numbers its subtopologies. */
    static final int ID_BYTES_MAX = 15;

    /**
     * @throws InvalidTopology if the id is too long
     */
    static byte[] requireValid(String subtopology) {
        byte[] id = subtopology.getBytes(StandardCharsets.UTF_8);
        if (id.length > ID_BYTES_MAX) {
            throw new InvalidTopology(
                    "subtopology id '%s' has %d bytes, but the limit is %d: shorten it"
                            .formatted(subtopology, id.length, ID_BYTES_MAX));
        }
        return id;
    }

    /**
     * @throws InvalidTopology if the id is too long
     */
    public UUID key(String subtopology) {
        byte[] id = requireValid(subtopology);
        ByteBuffer key = ByteBuffer.allocate(1 + ID_BYTES_MAX).put((byte) id.length).put(id);
        return key(new UUID(key.getLong(0), key.getLong(Long.BYTES)));
    }

    /** The key of the same subtopology in this role. */
    public UUID key(UUID key) {
        long role = this == ACTIVE ? 0 : Long.MIN_VALUE;
        return new UUID(
                role | (key.getMostSignificantBits() & Long.MAX_VALUE),
                key.getLeastSignificantBits());
    }

    public boolean isOf(UUID key) {
        return (key.getMostSignificantBits() >= 0) == (this == ACTIVE);
    }

    public static String subtopologyOf(UUID key) {
        byte[] bytes =
                ByteBuffer.allocate(1 + ID_BYTES_MAX)
                        .putLong(key.getMostSignificantBits())
                        .putLong(key.getLeastSignificantBits())
                        .array();
        return new String(bytes, 1, bytes[0] & Byte.MAX_VALUE, StandardCharsets.UTF_8);
    }

    /** Whether the set has that task in either role. */
    public static boolean hasCopy(PartitionSet tasks, UUID key, int partition) {
        return tasks.contains(ACTIVE.key(key), partition)
                || tasks.contains(STANDBY.key(key), partition);
    }

    /** The listed tasks, in this role. */
    public <T> PartitionSet tasks(
            Collection<T> listed,
            Function<T, String> subtopology,
            Function<T, Collection<Integer>> partitions) {
        Map<UUID, List<Integer>> tasks = new HashMap<>();
        for (T each : listed) {
            tasks.computeIfAbsent(key(subtopology.apply(each)), _ -> new ArrayList<>())
                    .addAll(partitions.apply(each));
        }
        return PartitionSet.of(tasks);
    }

    /** One element for each subtopology that has tasks in this role. */
    public <T> List<T> list(PartitionSet tasks, BiFunction<String, List<Integer>, T> element) {
        return tasks.topics().stream()
                .filter(this::isOf)
                .map(key -> element.apply(subtopologyOf(key), tasks.partitions(key)))
                .toList();
    }
}
