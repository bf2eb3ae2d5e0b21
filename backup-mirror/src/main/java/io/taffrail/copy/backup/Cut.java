package io.taffrail.copy.backup;

import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router.Metadata;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The offsets between which a backup copies each partition. Together they are one state of the
 * cluster, in which no position is newer than the records that it refers to.
 *
 * @param first the metadata before the offsets were read
 * @param last the metadata before the last ends were read
 * @param positions the partitions that can hold positions, whose copies must not pass their ends
 * @param late those of them that were created too late to be read in order
 * @param busy the compacted topics whose order among each other is not known
 */
record Cut(
        MetadataImage first,
        Metadata last,
        Map<PartitionRef, Long> starts,
        Map<PartitionRef, Long> ends,
        Set<PartitionRef> positions,
        Set<PartitionRef> late,
        Set<String> busy) {

    long startOf(PartitionRef partition) {
        return starts.getOrDefault(partition, 0L);
    }

    long endOf(PartitionRef partition) {
        return Objects.requireNonNull(ends.get(partition));
    }
}
