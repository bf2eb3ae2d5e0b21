package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.compact.SegmentGroups.Group;
import io.taffrail.broker.storage.segment.SegmentBatches;
import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import java.util.List;

/**
 * Decides which records a {@link LogCompaction} removes. It first searches the batches, and then
 * filters those of the segments that it has selected. Used by one thread at a time.
 */
public sealed interface Cleaning extends AutoCloseable permits KeyCompaction, RecordErasure {

    /** Where the search continues. */
    enum Search {
        NEXT_BATCH,
        NEXT_SEGMENT,
        END
    }

    /** The search starts with the batch that contains this offset. */
    long fromOffset();

    /** The content of the batches before this offset is not needed, so it may be damaged. */
    default long purgedEndOffset() {
        return 0;
    }

    /**
     * @param slot the index of the batch's segment in the plan
     */
    Search search(int slot, SegmentBatches batch) throws IOException, CorruptBatchException;

    /** Ends the search, and returns the segments to rewrite. */
    List<Group> select(KeptRecords.Target target);

    /** Called before the replacement of a group is written. */
    default void beginGroup(Group group) throws IOException {}

    /** Passes what remains of the batch to the target. */
    void filter(SegmentBatches batch) throws IOException, CorruptBatchException;

    /**
     * Completes the replacement of a group.
     *
     * @return whether its batches differ from those of the group
     */
    boolean endGroup(Group group, NewSegment replacement) throws IOException;

    /** Stores the result, after the last replacement is in place. */
    default void finish() throws IOException {}

    @Override
    void close();
}
