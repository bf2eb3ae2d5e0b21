package io.taffrail.copy.mirror;

import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.ErasedTopic.End;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Translates an erasure of the source for one mirrored topic. Pure.
 *
 * <p>It never reaches beyond the copy's end, where a promoted topic gets its own records. Until the
 * copy has passed the source's ends, any mirror can still write records that it fetched before the
 * erasure. A copy that lags is therefore erased twice: as far as it has come, and again at the end.
 *
 * @param request what the target must record, or null if there is nothing to erase now
 * @param isFinal whether the copy can get no more records of the erasure
 */
record ErasurePlan(@Nullable ErasureRequest request, boolean isFinal) {

    /**
     * One partition of the copy.
     *
     * @param end its high watermark, from a time at which it was mirrored
     * @param keptOffset the erasure's end offset, or less if the source has lost records since, and
     *     has assigned their offsets again
     * @param lastEpoch the source's leader epoch of the last copied batch, or -1
     */
    record Partition(End end, long keptOffset, int lastEpoch) {}

    /**
     * @param stopped whether the copy of the partition with that number has stopped
     */
    static ErasurePlan of(
            Erasure erasure,
            UUID sourceTopicId,
            UUID topicId,
            List<Partition> partitions,
            IntPredicate stopped) {
        ErasureRequest original = erasure.request();
        ErasedTopic topic = Objects.requireNonNull(original.topic(sourceTopicId));
        List<End> ends = new ArrayList<>();
        boolean isFinal = true;
        for (int i = 0; i < topic.ends().size(); i++) {
            End erased = topic.end(i);
            Partition copy =
                    i < partitions.size()
                            ? partitions.get(i)
                            : new Partition(new End(0, -1), erased.offset(), -1);
            // A copy that has not followed the source into a later epoch has the lost records.
            boolean mayHaveLost =
                    copy.keptOffset < Math.min(erased.offset(), copy.end.offset())
                            && copy.lastEpoch <= erased.leaderEpoch();
            long offset = mayHaveLost && stopped.test(i) ? erased.offset() : copy.keptOffset;
            isFinal &= stopped.test(i) || (copy.end.offset() >= offset && !mayHaveLost);
            ends.add(new End(Math.min(offset, copy.end.offset()), copy.end.leaderEpoch()));
        }
        // Until the records are hidden, the next fetch could return them again.
        if (!(isFinal || erasure.progress().isHidden())
                || ends.stream().allMatch(end -> end.offset() == 0)) {
            return new ErasurePlan(null, isFinal);
        }
        // Every mirror derives the same id, so the target records the request once.
        String name = "%s %s %s".formatted(original.id(), topicId, isFinal ? "final" : "partial");
        return new ErasurePlan(
                new ErasureRequest(
                        UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)),
                        original.principal(),
                        original.keyCount(),
                        List.of(new ErasedTopic(topicId, topic.name(), topic.keys(), ends))),
                isFinal);
    }
}
