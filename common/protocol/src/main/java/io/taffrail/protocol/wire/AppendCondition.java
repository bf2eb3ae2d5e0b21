package io.taffrail.protocol.wire;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Under which condition a leader appends a batch: its key has no newer record than the sender
 * knows, or the log has no newer record at all.
 *
 * @param key of the record; not changed by either side; empty where the whole log counts
 * @param lastOffset of the key's latest record, as far as the sender knows; -1 for none
 * @param searchedTo the sender has read all that is before this offset
 * @param isRepeated whether an earlier attempt with the same batch may have been appended
 * @param isOfWholeLog whether the log must end at {@code searchedTo}, whatever the keys are
 * @param topicId of the topic that the sender has read; null when any topic of that name will do
 */
public record AppendCondition(
        byte[] key,
        long lastOffset,
        long searchedTo,
        boolean isRepeated,
        boolean isOfWholeLog,
        @Nullable UUID topicId) {

    /** The key has no newer record. */
    public AppendCondition(byte[] key, long lastOffset, long searchedTo, boolean isRepeated) {
        this(key, lastOffset, searchedTo, isRepeated, false, null);
    }

    /** Nothing was appended since the sender has read up to there: the log ends at that offset. */
    public static AppendCondition nothingSince(long endOffset) {
        return new AppendCondition(new byte[0], -1, endOffset, false, true, null);
    }

    /** The same condition for another attempt. */
    public AppendCondition repeated() {
        return new AppendCondition(key, lastOffset, searchedTo, true, isOfWholeLog, topicId);
    }

    /** The same condition, which a recreated topic does not meet. */
    public AppendCondition inTopic(UUID id) {
        return new AppendCondition(key, lastOffset, searchedTo, isRepeated, isOfWholeLog, id);
    }
}
