package io.taffrail.gateway.coordinator.group.offsets;

import io.taffrail.gateway.clusterclient.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The offsets of open transactions in one coordinator partition, in arrival order. Of several
 * commits for a partition, the last one wins, whichever of their transactions ends first.
 */
final class PendingOffsets {

    private final Map<Long, Map<Key, PendingOffset>> byProducer = new HashMap<>();
    private final Map<Key, List<Long>> producers = new HashMap<>();

    /** The group and partition of an offset. */
    record Key(String groupId, TopicPartition partition) {}

    void put(PendingOffsetChanged entry) {
        var key = new Key(entry.groupId(), entry.partition());
        remove(entry.producerId(), key);
        PendingOffset value = entry.value();
        if (value != null) {
            byProducer
                    .computeIfAbsent(entry.producerId(), _ -> new LinkedHashMap<>())
                    .put(key, value);
            producers.computeIfAbsent(key, _ -> new ArrayList<>()).add(entry.producerId());
        }
    }

    private void remove(long producerId, Key key) {
        Map<Key, PendingOffset> its = byProducer.get(producerId);
        if (its == null || its.remove(key) == null) {
            return;
        }
        if (its.isEmpty()) {
            byProducer.remove(producerId);
        }
        List<Long> waiting = producers.get(key);
        if (waiting != null) {
            waiting.remove(producerId);
            if (waiting.isEmpty()) {
                producers.remove(key);
            }
        }
    }

    boolean isOpen(Key key) {
        return producers.containsKey(key);
    }

    /** The producers with an open offset for that key, in arrival order. */
    List<Long> producersOf(Key key) {
        return List.copyOf(producers.getOrDefault(key, List.of()));
    }

    /** The producer's open offsets, in arrival order. */
    Map<Key, PendingOffset> of(long producerId) {
        return new LinkedHashMap<>(byProducer.getOrDefault(producerId, Map.of()));
    }

    /** The group's keys that have an open offset. */
    List<Key> keysOf(String groupId) {
        return producers.keySet().stream().filter(key -> key.groupId().equals(groupId)).toList();
    }
}
