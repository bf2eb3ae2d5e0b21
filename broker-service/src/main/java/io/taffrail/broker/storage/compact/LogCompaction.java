package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.BeforeTruncation;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.compact.SegmentGroups.Group;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.segment.SegmentBatches;
import io.taffrail.broker.storage.volume.LogDisk;
import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One pass of the cleaner over one log, concurrent with appends. It searches the segments for its
 * {@link Cleaning}, rewrites those that it selects one group at a time, and has {@code Compactions}
 * swap each result in. Segments that are read, truncated or deleted in the meantime are not
 * modified; output derived from changed segments is discarded.
 *
 * <p>It runs in small steps, so that the caller can throttle it and a simulation can interleave
 * other work. Used by one thread at a time.
 */
public final class LogCompaction implements AutoCloseable {

    /** The caller's next action. */
    public enum Next {
        /** Another {@link #step}. */
        STEP,
        /** {@code Compactions.replace}, on the log's loop, and then another step. */
        REPLACE,
        /** {@code Compactions.end}, on the log's loop; also when the compaction is cancelled. */
        END
    }

    /**
     * The plan made on the log's loop.
     *
     * @param segments consecutive segments to search
     * @param closed the first of them that are closed and durable, and so can be rewritten
     * @param isCancelled whether a change of the log or its settings has invalidated the plan
     */
    public record Plan(
            LogDisk disk,
            Path directory,
            BeforeTruncation journal,
            List<Segment> segments,
            List<ClosedSegment> closed,
            LogConfig config,
            BooleanSupplier isCancelled) {}

    /** A group of segments and their replacement. */
    public record Ready(List<Segment> old, long endOffset, NewSegment replacement) {}

    private final Plan plan;
    private final Cleaning cleaning;
    private final int stepBytes;
    private final long batchBytesMax;
    private final ByteBuffer readBuffer;
    private final ByteBuffer writeBuffer;

    private int slot;
    private @Nullable SegmentBatches batches;

    // The state for writing.
    private boolean isWriting;
    private List<Group> groups = List.of();
    private int groupIndex;
    private @Nullable NewSegment target;
    private @Nullable Ready ready;
    private @Nullable SegmentSwap swap;
    private boolean isJournalForgotten;

    /** How many segments of the plan are no longer pinned. */
    private int unpinned;

    private long bytesRead;
    private long bytesWritten;
    private long savedBytes;

    public LogCompaction(Plan plan, Cleaning cleaning, CompactionLimits limits) {
        this.plan = plan;
        this.cleaning = cleaning;
        this.stepBytes = Math.max(limits.ioBytes(), 4096);
        this.batchBytesMax = limits.heap().compactedBatchBytes();
        this.readBuffer = ByteBuffer.allocate(stepBytes);
        this.writeBuffer = ByteBuffer.allocate(stepBytes);
        while (slot < plan.closed().size()
                && plan.closed().get(slot).endOffset() <= cleaning.fromOffset()) {
            slot++;
        }
        plan.segments().forEach(Segment::pin);
    }

    /**
     * Processes about one I/O buffer of data.
     *
     * @throws DamagedLogException if a batch is corrupt
     * @throws IOException if the compaction cannot continue; it must then be closed
     */
    public Next step() throws IOException {
        if (isCancelled()) {
            return Next.END;
        }
        try {
            return DiskActivity.COMPACTION.call(this::work);
        } catch (IOException e) {
            if (isCancelled()) {
                // The log was closed or truncated during this step.
                return Next.END;
            }
            throw e;
        }
    }

    private Next work() throws IOException {
        SegmentSwap begun = swap;
        if (begun != null && begun.isInProgress()) {
            plan.disk().volume().scheduler().run(0, begun::sync);
            return Next.REPLACE;
        }
        swap = null;
        try {
            return isWriting ? write() : search();
        } catch (CorruptBatchException e) {
            throw new IOException(
                    "%s has a batch that cannot be decompressed: %s"
                            .formatted(plan.directory(), e.getMessage()),
                    e);
        }
    }

    private Next search() throws IOException, CorruptBatchException {
        long until = bytesRead + stepBytes;
        while (bytesRead < until && !isWriting) {
            SegmentBatches from = batches;
            if (from == null && slot == plan.segments().size()) {
                beginToWrite();
            } else if (from == null) {
                batches =
                        new SegmentBatches(
                                        plan.segments().get(slot),
                                        cleaning.fromOffset(),
                                        readBuffer,
                                        batchBytesMax)
                                .acceptingDamageBefore(cleaning.purgedEndOffset());
            } else if (from.next()) {
                bytesRead += from.header().sizeInBytes();
                switch (cleaning.search(slot, from)) {
                    case NEXT_BATCH -> {}
                    case NEXT_SEGMENT -> nextSegment();
                    case END -> beginToWrite();
                }
            } else {
                endSegment(from);
            }
        }
        return Next.STEP;
    }

    private void beginToWrite() {
        batches = null;
        isWriting = true;
        groups = cleaning.select(this::emit);
    }

    private void emit(ByteBuffer batch) throws IOException {
        NewSegment to = target;
        if (to == null) {
            throw new IllegalStateException("a batch has no target segment");
        }
        to.add(batch);
        bytesWritten += batch.remaining();
    }

    private Next write() throws IOException, CorruptBatchException {
        if (ready != null) {
            // Retention has deleted the segment that it was to replace.
            ready.replacement().drop();
            ready = null;
        }
        if (groupIndex == groups.size()) {
            cleaning.finish();
            return Next.END;
        }
        Group group = groups.get(groupIndex);
        if (target == null) {
            cleaning.beginGroup(group);
            slot = group.from();
            target =
                    new NewSegment(
                            plan.disk(),
                            plan.directory(),
                            plan.closed().get(slot).baseOffset(),
                            NewSegment.OF_COMPACTION,
                            plan.config().indexIntervalBytes(),
                            writeBuffer);
        }
        long until = bytesRead + stepBytes;
        while (bytesRead < until) {
            SegmentBatches from = batches;
            if (from == null) {
                if (slot == group.to()) {
                    return endGroup(group);
                }
                Segment segment = plan.segments().get(slot);
                from =
                        new SegmentBatches(segment, segment.baseOffset(), readBuffer, batchBytesMax)
                                .acceptingDamageBefore(cleaning.purgedEndOffset());
                batches = from;
            }
            if (from.next()) {
                bytesRead += from.header().sizeInBytes();
                cleaning.filter(from);
            } else {
                endSegment(from);
            }
        }
        return Next.STEP;
    }

    private void endSegment(SegmentBatches read) throws IOException {
        if (slot < plan.closed().size()) {
            read.requireEndAt(plan.closed().get(slot).endOffset());
        }
        nextSegment();
    }

    private void nextSegment() {
        batches = null;
        slot++;
    }

    private Next endGroup(Group group) throws IOException {
        NewSegment written = target;
        if (written == null) {
            throw new IllegalStateException("a segment group ended without having started");
        }
        boolean isChanged = cleaning.endGroup(group, written);
        unpinBefore(group.to());
        groupIndex++;
        if (!isChanged) {
            target = null;
            written.drop();
            return Next.STEP;
        }
        // It stays the target, so that close() deletes the segment if the final write fails.
        written.finish();
        target = null;
        ready =
                new Ready(
                        plan.segments().subList(group.from(), group.to()),
                        plan.closed().get(group.to() - 1).endOffset(),
                        written);
        if (!isJournalForgotten) {
            // The journal may still hold the tail of an old segment, and would replay it into the
            // new one.
            plan.journal().forgetLog();
            isJournalForgotten = true;
        }
        return Next.REPLACE;
    }

    private void unpinBefore(int endSlot) {
        while (unpinned < endSlot) {
            plan.segments().get(unpinned++).unpin();
        }
    }

    public @Nullable Ready ready() {
        return ready;
    }

    /** The swap that the last step has synced, or null. */
    public @Nullable SegmentSwap swap() {
        return swap;
    }

    public void onSwapped(SegmentSwap begun, long bytes) {
        swap = begun;
        ready = null;
        savedBytes += bytes;
    }

    public long savedBytes() {
        return savedBytes;
    }

    public boolean isCancelled() {
        return plan.isCancelled().getAsBoolean();
    }

    public Cleaning cleaning() {
        return cleaning;
    }

    /** The bytes read and written so far. */
    public long bytesMoved() {
        return bytesRead + bytesWritten;
    }

    public long bytesRead() {
        return bytesRead;
    }

    public long bytesWritten() {
        return bytesWritten;
    }

    /** Releases resources, and deletes output that has not been swapped in. */
    @Override
    public void close() throws IOException {
        if (swap != null) {
            swap.abandon();
        }
        unpinBefore(plan.segments().size());
        cleaning.close();
        Ready unplaced = ready;
        NewSegment unfinished = target;
        ready = null;
        target = null;
        if (unplaced != null) {
            unplaced.replacement().drop();
        }
        if (unfinished != null) {
            unfinished.drop();
        }
    }
}
