package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.compact.SegmentGroups.Group;
import io.taffrail.broker.storage.segment.AbortedIndex;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.segment.SegmentBatches;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.GapBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Removes erased or purged records. It searches each segment up to the first of them, and selects
 * only those that have one. A segment that is not closed is searched too, so that it is rolled only
 * if necessary.
 */
public final class RecordErasure implements Cleaning {

    /**
     * @param sequence the erasure that the log has reached when no record is left in the range; 0
     *     for a purge
     * @param startOffset the records before it are purged
     * @param toOffset exclusive
     */
    public record Task(long sequence, long startOffset, long fromOffset, long toOffset) {

        public Task from(long offset) {
            return new Task(sequence, startOffset, offset, toOffset);
        }
    }

    private final LogCompaction.Plan plan;
    private final Task task;
    private final BatchEraser eraser;
    private final long logStartOffset;
    private final List<Group> groups = new ArrayList<>();

    private KeptRecords.@Nullable Target target;
    private ErasureMark mark;
    private boolean hasGaps;
    private @Nullable Task rest;
    private int searchedSlot;
    private long searchedBytes;
    private final AtomicLong doneBytes = new AtomicLong();

    /**
     * @param stored the content of the log's file
     * @param logStartOffset as it is stored
     */
    public RecordErasure(
            LogCompaction.Plan plan,
            Task task,
            BatchEraser eraser,
            ErasureMark stored,
            long logStartOffset) {
        this.logStartOffset = logStartOffset;
        this.plan = plan;
        this.task = task;
        this.eraser = eraser;
        this.mark = stored;
        this.hasGaps = stored.hasGaps();
        for (Segment each : plan.segments()) {
            doneBytes.addAndGet(each.baseOffset() < task.fromOffset() ? each.sizeBytes() : 0);
        }
    }

    public Task task() {
        return task;
    }

    @Override
    public long fromOffset() {
        return task.fromOffset();
    }

    @Override
    public long purgedEndOffset() {
        return logStartOffset;
    }

    @Override
    public Search search(int slot, SegmentBatches batch) throws CorruptBatchException {
        searchedBytes = slot == searchedSlot ? searchedBytes : 0;
        searchedSlot = slot;
        if (!batch.isDamaged() && !eraser.changes(batch.buffer(), batch.position())) {
            searchedBytes += batch.header().sizeInBytes();
            doneBytes.addAndGet(batch.header().sizeInBytes());
            return batch.header().nextOffset() < task.toOffset() ? Search.NEXT_BATCH : Search.END;
        }
        // The segment is read again.
        doneBytes.addAndGet(-searchedBytes);
        if (slot < plan.closed().size()) {
            groups.add(new Group(slot, slot + 1));
            return Search.NEXT_SEGMENT;
        }
        rest = task.from(plan.segments().get(slot).baseOffset());
        return Search.END;
    }

    @Override
    public List<Group> select(KeptRecords.Target to) {
        target = to;
        return groups;
    }

    /** Unlike a compaction, it frees almost nothing, so it must not take the producers' space. */
    @Override
    public void beginGroup(Group group) throws IOException {
        ClosedSegment segment = plan.closed().get(group.from());
        double keptShare =
                (double) (segment.endOffset() - task.startOffset())
                        / (segment.endOffset() - segment.baseOffset());
        long sizeBytes = plan.segments().get(group.from()).sizeBytes();
        plan.disk()
                .volume()
                .space()
                .requireBesideProducers((long) (sizeBytes * Math.clamp(keptShare, 0, 1)));
    }

    @Override
    public void filter(SegmentBatches batch) throws IOException, CorruptBatchException {
        int sizeBytes = batch.header().sizeInBytes();
        ByteBuffer left =
                batch.isDamaged()
                        ? GapBatch.of(
                                batch.header().baseOffset(),
                                batch.header().lastOffset(),
                                batch.header().partitionLeaderEpoch(),
                                -1)
                        : eraser.erase(batch.buffer(), batch.position());
        hasGaps |= left != null && batch.header().nextOffset() > task.startOffset();
        Objects.requireNonNull(target)
                .add(left == null ? batch.buffer().slice(batch.position(), sizeBytes) : left);
        doneBytes.addAndGet(sizeBytes);
    }

    @Override
    public boolean endGroup(Group group, NewSegment replacement) throws IOException {
        // The markers can belong to records in segments that stay.
        if (plan.segments().get(group.from()).aborted() instanceof AbortedIndex aborted) {
            replacement.addAborted(aborted);
        }
        store(new ErasureMark(mark.sequence(), hasGaps));
        return true;
    }

    @Override
    public void finish() throws IOException {
        if (rest == null) {
            store(new ErasureMark(Math.max(mark.sequence(), task.sequence()), hasGaps));
        }
    }

    private void store(ErasureMark next) throws IOException {
        if (!next.equals(mark)) {
            plan.disk()
                    .volume()
                    .scheduler()
                    .run(0, () -> next.write(plan.disk(), plan.directory()));
            mark = next;
        }
    }

    /** The content of the log's file. */
    public ErasureMark mark() {
        return mark;
    }

    /** What is left to do when the segment at its start is closed, or null. */
    public @Nullable Task rest() {
        return rest;
    }

    /** From 0 to 1. It is thread-safe, and does not keep this pass in memory. */
    public DoubleSupplier progress() {
        AtomicLong done = doneBytes;
        double totalBytes = plan.segments().stream().mapToLong(Segment::sizeBytes).sum();
        return () -> totalBytes == 0 ? 1 : Math.min(1, done.get() / totalBytes);
    }

    @Override
    public void close() {
        eraser.close();
    }
}
