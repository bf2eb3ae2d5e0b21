package io.taffrail.gateway.transaction;

import io.taffrail.gateway.link.Committer;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.produce.NewRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What is written as a whole or not at all.
 *
 * @param records each of which names its partition
 * @param nextOffsets by group: the next record to read in each partition
 * @param members by group: the member that commits; a group without one is not fenced
 */
public record AtomicWrite(
        List<TopicRecord> records,
        Map<String, Map<TopicPartition, Long>> nextOffsets,
        Map<String, Committer> members) {

    public AtomicWrite(
            List<TopicRecord> records, Map<String, Map<TopicPartition, Long>> nextOffsets) {
        this(records, nextOffsets, Map.of());
    }

    /** The same, committed only while the member has the partitions of its group's offsets. */
    public AtomicWrite fencedBy(Committer member) {
        Map<String, Committer> all = new HashMap<>(members);
        all.put(member.group(), member);
        return new AtomicWrite(records, nextOffsets, all);
    }

    Committer committer(String group) {
        return members.getOrDefault(group, Committer.outside(group));
    }

    /** Records of one topic. */
    public static AtomicWrite of(String topic, List<NewRecord> records) {
        return new AtomicWrite(
                records.stream().map(record -> new TopicRecord(topic, record)).toList(), Map.of());
    }

    /** A bound on the memory that it takes while it waits. */
    public long weightBytes() {
        long bytes = 0;
        for (TopicRecord record : records) {
            bytes += record.record().weightBytes();
        }
        return bytes;
    }
}
