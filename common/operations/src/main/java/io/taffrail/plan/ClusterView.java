package io.taffrail.plan;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * What a plan reads from a cluster. Each method returns a value for every requested partition, or
 * throws the caller's own exception: a plan never guesses an offset.
 */
public interface ClusterView {

    /** An existing topic. */
    record Topic(String name, UUID id, int partitionCount) {

        public List<PlannedPartition> partitions() {
            return IntStream.range(0, partitionCount)
                    .mapToObj(number -> new PlannedPartition(name, number))
                    .toList();
        }

        /**
         * @throws PlanException if the topic has no such partition
         */
        public PlannedPartition partition(int number) {
            if (number < 0 || number >= partitionCount) {
                throw new PlanException(
                        PlanException.Kind.NOT_FOUND,
                        "Topic %s has no partition %d. Use a partition from 0 to %d."
                                .formatted(name, number, partitionCount - 1));
            }
            return new PlannedPartition(name, number);
        }
    }

    /** Throws if the topic does not exist. */
    Topic topic(String name);

    /** The group's committed offsets in topics that exist. */
    Map<PlannedPartition, Long> committed(String group);

    Map<PlannedPartition, Long> startOffsets(Collection<PlannedPartition> partitions);

    Map<PlannedPartition, Long> endOffsets(Collection<PlannedPartition> partitions);

    /** The first offset with this timestamp or a later one; the end offset if there is none. */
    Map<PlannedPartition, Long> offsetsAt(
            Collection<PlannedPartition> partitions, long timestampMs);
}
