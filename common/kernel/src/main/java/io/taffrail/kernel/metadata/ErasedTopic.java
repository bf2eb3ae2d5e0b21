package io.taffrail.kernel.metadata;

import java.util.List;
import java.util.UUID;

/**
 * The records that an erasure removes from one topic: those with one of the keys that precede the
 * end of their partition. In a schedule, the key is the one that the record would be delivered
 * with, and tombstones stay.
 *
 * @param name identifies the topic in results after its deletion
 * @param ends by partition; partitions that were added later have none
 */
public record ErasedTopic(UUID topicId, String name, KeyDigests keys, List<End> ends) {

    /**
     * A high watermark and the epoch of the leader that reported it. An unclean election can assign
     * lower offsets again, but only in a later epoch.
     */
    public record End(long offset, int leaderEpoch) {

        public boolean covers(long recordOffset, int recordEpoch) {
            return recordOffset < offset && recordEpoch <= leaderEpoch;
        }
    }

    public ErasedTopic {
        ends = List.copyOf(ends);
    }

    public End end(int partition) {
        return partition < ends.size() ? ends.get(partition) : new End(0, -1);
    }

    public void write(FieldWriter out) {
        out.uuid(topicId);
        out.text(name);
        keys.write(out);
        out.list(
                ends,
                end -> {
                    out.number(end.offset());
                    out.number(end.leaderEpoch());
                });
    }

    public static ErasedTopic read(FieldReader in) {
        return new ErasedTopic(
                in.uuid(),
                in.text(),
                KeyDigests.read(in),
                in.list(() -> new End(in.number(), in.integer())));
    }
}
