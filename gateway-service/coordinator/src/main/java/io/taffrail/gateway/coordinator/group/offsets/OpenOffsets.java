package io.taffrail.gateway.coordinator.group.offsets;

import io.taffrail.gateway.link.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The offsets of open transactions in one coordinator partition, in arrival order. Of several
 * commits for a partition, the last one wins, whichever of their transactions ends first.
 */
final class OpenOffsets {

    private final Map<Long, Map<Place, OpenOffset>> byProducer = new HashMap<>();
    private final Map<Place, List<Long>> producers = new HashMap<>();

    /** The group and partition of an offset. */
    record Place(String groupId, TopicPartition partition) {}

    void put(OffsetOpened entry) {
        var place = new Place(entry.groupId(), entry.partition());
        remove(entry.producerId(), place);
        OpenOffset value = entry.value();
        if (value != null) {
            byProducer
                    .computeIfAbsent(entry.producerId(), _ -> new LinkedHashMap<>())
                    .put(place, value);
            producers.computeIfAbsent(place, _ -> new ArrayList<>()).add(entry.producerId());
        }
    }

    private void remove(long producerId, Place place) {
        Map<Place, OpenOffset> its = byProducer.get(producerId);
        if (its == null || its.remove(place) == null) {
            return;
        }
        if (its.isEmpty()) {
            byProducer.remove(producerId);
        }
        List<Long> waiting = producers.get(place);
        if (waiting != null) {
            waiting.remove(producerId);
            if (waiting.isEmpty()) {
                producers.remove(place);
            }
        }
    }

    boolean isOpen(Place place) {
        return producers.containsKey(place);
    }

    /** The producers with an open offset for that key, in arrival order. */
    List<Long> producersOf(Place place) {
        return List.copyOf(producers.getOrDefault(place, List.of()));
    }

    /** The producer's open offsets, in arrival order. */
    Map<Place, OpenOffset> of(long producerId) {
        return new LinkedHashMap<>(byProducer.getOrDefault(producerId, Map.of()));
    }

    /** The group's keys that have an open offset. */
    List<Place> placesOf(String groupId) {
        return producers.keySet().stream()
                .filter(place -> place.groupId().equals(groupId))
                .toList();
    }
}
