package io.taffrail.protocol.wire;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The condition under which a leader appends a batch: either its key or the whole log has no newer
 * record than the sender has seen.
 *
 * @param key the record's key, which neither side modifies; empty if the condition is on the whole
 *     log
 * @param lastOffset the offset of the key's latest record known to the sender; -1 for none
 * @param searchedTo the sender has read everything before this offset
 * @param isRepeated whether an earlier attempt with the same batch may have been appended
 * @param isOnWholeLog whether the log must end at {@code searchedTo}, regardless of keys
 * @param topicId the id of the topic that the sender has read; null accepts any topic with that
 *     name
 */
public record AppendCondition(
        byte[] key,
        long lastOffset,
        long searchedTo,
        boolean isRepeated,
        boolean isOnWholeLog,
        @Nullable UUID topicId) {

    /** The key has no newer record. */
    public AppendCondition(byte[] key, long lastOffset, long searchedTo, boolean isRepeated) {
        this(key, lastOffset, searchedTo, isRepeated, false, null);
    }

    /** The log must still end at the offset up to which the sender has read. */
    public static AppendCondition nothingSince(long endOffset) {
        return new AppendCondition(new byte[0], -1, endOffset, false, true, null);
    }

    /** The same condition, for a retry. */
    public AppendCondition repeated() {
        return new AppendCondition(key, lastOffset, searchedTo, true, isOnWholeLog, topicId);
    }

    /** The same condition, which a recreated topic does not meet. */
    public AppendCondition inTopic(UUID id) {
        return new AppendCondition(key, lastOffset, searchedTo, isRepeated, isOnWholeLog, id);
    }
}
