package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.BeforeTruncation;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.compact.KeptRecords.Tombstones;
import io.taffrail.broker.storage.compact.SegmentGroups.Group;
import io.taffrail.broker.storage.read.AbortedBatches;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.segment.SegmentBatches;
import io.taffrail.broker.storage.volume.LogDisk;
import io.taffrail.kernel.fault.Invariant;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One compaction of one log, concurrent with appends. It reads the keys of the dirty part, rewrites
 * the segments up to the end of that part one group at a time, and has {@code Compactions} swap
 * each result in. Segments that are read, truncated or deleted in the meantime are not modified;
 * output derived from changed segments is discarded.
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
     * @param segments the closed, durable segments up to the end of the dirty part
     * @param closed the same segments, as input to the compaction rules
     * @param aborted identifies aborted batches, which are removed regardless of their keys
     * @param retryable the batches whose headers are retained
     * @param isCancelled whether a change of the log or its settings has invalidated the plan
     */
    public record Plan(
            LogDisk disk,
            Path directory,
            BeforeTruncation journal,
            List<Segment> segments,
            List<ClosedSegment> closed,
            AbortedBatches aborted,
            DirtyPart dirty,
            RetryableBatches retryable,
            Tombstones tombstones,
            LogConfig config,
            BooleanSupplier isCancelled) {}

    /** A group of segments and their replacement. */
    public record Ready(List<Segment> old, long endOffset, NewSegment replacement) {}

    private static final int RECORD_BYTES_MAX = 64 << 20;
    private static final long DECOMPRESSED_BYTES_MAX = 256L << 20;

    /** The number of offsets that one segment's indexes can address. */
    private static final long OFFSETS_MAX = Integer.MAX_VALUE - 1_000_000L;

    private final Plan plan;
    private final int stepBytes;
    private final long batchBytesMax;
    private final ByteBuffer readBuffer;
    private final ByteBuffer writeBuffer;
    private final KeyOffsets keys;
    private final BatchReader reader = new BatchReader(RECORD_BYTES_MAX, DECOMPRESSED_BYTES_MAX);

    // The state for reading keys.
    private int slot;
    private @Nullable SegmentBatches batches;
    private long cleanOffset;

    // The state for writing.
    private @Nullable KeptRecords kept;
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

    public LogCompaction(Plan plan, CompactionLimits limits) {
        this.plan = plan;
        this.stepBytes = Math.max(limits.ioBytes(), 4096);
        this.batchBytesMax = limits.heap().compactedBatchBytes();
        this.readBuffer = ByteBuffer.allocate(stepBytes);
        this.writeBuffer = ByteBuffer.allocate(stepBytes);
        DirtyPart dirty = plan.dirty();
        this.keys =
                new KeyOffsets(
                        limits.keyBytes(), dirty.toOffset() - dirty.fromOffset(), limits.fillMax());
        this.cleanOffset = dirty.fromOffset();
        while (plan.closed().get(slot).endOffset() <= dirty.fromOffset()) {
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
            return kept == null ? readKeys() : write(kept);
        } catch (CorruptBatchException e) {
            throw new IOException(
                    "%s has a batch that cannot be decompressed: %s"
                            .formatted(plan.directory(), e.getMessage()),
                    e);
        }
    }

    private Next readKeys() throws IOException, CorruptBatchException {
        long until = bytesRead + stepBytes;
        while (bytesRead < until) {
            SegmentBatches from = batches;
            if (from == null) {
                if (slot == plan.segments().size()) {
                    beginToWrite();
                    return Next.STEP;
                }
                from =
                        new SegmentBatches(
                                plan.segments().get(slot), cleanOffset, readBuffer, batchBytesMax);
                batches = from;
            }
            if (!from.next()) {
                endSegment(from);
            } else if (from.header().nextOffset() > cleanOffset) {
                bytesRead += from.header().sizeInBytes();
                if (!recordKeys(from)) {
                    beginToWrite();
                    return Next.STEP;
                }
                cleanOffset = from.header().nextOffset();
            }
        }
        return Next.STEP;
    }

    /** Returns false if the key map is full; the next pass then starts inside this batch. */
    private boolean recordKeys(SegmentBatches from) throws IOException, CorruptBatchException {
        BatchHeader header = from.header();
        if (header.isControl()) {
            return true;
        }
        plan.retryable().note(header);
        if (header.recordCount() == 0 || plan.aborted().contains(header)) {
            return true;
        }
        reader.open(from.buffer(), from.position());
        while (reader.next()) {
            boolean isDirty = reader.hasKey() && reader.offset() >= cleanOffset;
            if (isDirty && !keys.put(KeyHash.of(reader), reader.offset())) {
                cleanOffset = reader.offset();
                return false;
            }
        }
        return true;
    }

    private void beginToWrite() {
        Invariant.check(
                cleanOffset > plan.dirty().fromOffset(),
                "the compaction of %s made no progress",
                plan.directory());
        reader.close();
        batches = null;
        int count = 0;
        while (count < plan.closed().size()
                && plan.closed().get(count).baseOffset() < cleanOffset) {
            count++;
        }
        groups =
                SegmentGroups.of(
                        plan.closed().subList(0, count), plan.config().segmentBytes(), OFFSETS_MAX);
        kept = new KeptRecords(keys, cleanOffset, plan.retryable(), plan.tombstones(), this::emit);
    }

    private void emit(ByteBuffer batch) throws IOException {
        NewSegment to = target;
        if (to == null) {
            throw new IllegalStateException("a batch has no target segment");
        }
        to.add(batch);
        bytesWritten += batch.remaining();
    }

    private Next write(KeptRecords to) throws IOException, CorruptBatchException {
        ready = null;
        if (groupIndex == groups.size()) {
            return Next.END;
        }
        Group group = groups.get(groupIndex);
        if (target == null) {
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
                    return endGroup(group, to);
                }
                Segment segment = plan.segments().get(slot);
                from = new SegmentBatches(segment, segment.baseOffset(), readBuffer, batchBytesMax);
                batches = from;
            }
            if (from.next()) {
                bytesRead += from.header().sizeInBytes();
                to.process(from.buffer(), from.position(), plan.aborted().contains(from.header()));
            } else {
                endSegment(from);
            }
        }
        return Next.STEP;
    }

    private void endSegment(SegmentBatches read) throws IOException {
        read.requireEndAt(plan.closed().get(slot).endOffset());
        batches = null;
        slot++;
    }

    private Next endGroup(Group group, KeptRecords from) throws IOException {
        from.endSegment();
        unpinBefore(group.to());
        NewSegment written = target;
        target = null;
        groupIndex++;
        if (written == null) {
            throw new IllegalStateException("a segment group ended without having started");
        }
        boolean isChanged = from.takeChanged() || group.size() > 1;
        if (!isChanged) {
            written.drop();
            return Next.STEP;
        }
        // Set again, so that close() deletes the segment if the final write fails.
        target = written;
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

    /** The offset up to which the log is clean once this compaction ends. */
    public long cleanOffset() {
        return cleanOffset;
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

    public long recordsRead() {
        return kept == null ? 0 : kept.recordsRead();
    }

    public long recordsKept() {
        return kept == null ? 0 : kept.recordsKept();
    }

    /** The key map's utilization, from 0 to 1. */
    public double keyMapUtilization() {
        return (double) keys.keyCount() / keys.keysMax();
    }

    /** Releases resources, and deletes output that has not been swapped in. */
    @Override
    public void close() throws IOException {
        if (swap != null) {
            swap.abandon();
        }
        unpinBefore(plan.segments().size());
        reader.close();
        if (kept != null) {
            kept.close();
        }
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
