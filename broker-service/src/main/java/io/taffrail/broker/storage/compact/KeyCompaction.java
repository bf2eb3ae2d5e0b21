package io.taffrail.broker.storage.compact;

import io.taffrail.broker.storage.compact.KeptRecords.Tombstones;
import io.taffrail.broker.storage.compact.SegmentGroups.Group;
import io.taffrail.broker.storage.read.AbortedBatches;
import io.taffrail.broker.storage.segment.SegmentBatches;
import io.taffrail.kernel.fault.Invariant;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest record of each key. It reads the keys of the dirty part, and selects all
 * segments up to the end of that part.
 */
public final class KeyCompaction implements Cleaning {

    /** The number of offsets that one segment's indexes can address. */
    private static final long OFFSETS_MAX = Integer.MAX_VALUE - 1_000_000L;

    private final LogCompaction.Plan plan;
    private final DirtyPart dirty;
    private final AbortedBatches aborted;
    private final RetryableBatches retryable;
    private final Tombstones tombstones;
    private final KeyOffsets keys;
    private final BatchReader reader =
            new BatchReader(KeptRecords.RECORD_BYTES_MAX, KeptRecords.DECOMPRESSED_BYTES_MAX);
    private long cleanOffset;
    private @Nullable KeptRecords kept;

    /**
     * @param aborted identifies aborted batches, which are removed regardless of their keys
     * @param retryable the batches whose headers are retained
     */
    public KeyCompaction(
            LogCompaction.Plan plan,
            DirtyPart dirty,
            AbortedBatches aborted,
            RetryableBatches retryable,
            Tombstones tombstones,
            CompactionLimits limits) {
        this.plan = plan;
        this.dirty = dirty;
        this.aborted = aborted;
        this.retryable = retryable;
        this.tombstones = tombstones;
        this.keys =
                new KeyOffsets(
                        limits.keyBytes(), dirty.toOffset() - dirty.fromOffset(), limits.fillMax());
        this.cleanOffset = dirty.fromOffset();
    }

    @Override
    public long fromOffset() {
        return dirty.fromOffset();
    }

    @Override
    public Search search(int slot, SegmentBatches batch) throws IOException, CorruptBatchException {
        if (!recordKeys(batch)) {
            return Search.END;
        }
        cleanOffset = batch.header().nextOffset();
        return Search.NEXT_BATCH;
    }

    /** Returns false if the key map is full; the next pass then starts inside this batch. */
    private boolean recordKeys(SegmentBatches from) throws IOException, CorruptBatchException {
        BatchHeader header = from.header();
        if (header.isControl()) {
            return true;
        }
        retryable.note(header);
        if (header.recordCount() == 0 || aborted.contains(header)) {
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

    @Override
    public List<Group> select(KeptRecords.Target target) {
        Invariant.check(
                cleanOffset > dirty.fromOffset(),
                "the compaction of %s made no progress",
                plan.directory());
        reader.close();
        kept = new KeptRecords(keys, cleanOffset, retryable, tombstones, target);
        return SegmentGroups.of(
                plan.closed().stream().filter(each -> each.baseOffset() < cleanOffset).toList(),
                plan.config().segmentBytes(),
                OFFSETS_MAX);
    }

    @Override
    public void filter(SegmentBatches batch) throws IOException, CorruptBatchException {
        Objects.requireNonNull(kept)
                .process(batch.buffer(), batch.position(), aborted.contains(batch.header()));
    }

    @Override
    public boolean endGroup(Group group, NewSegment replacement) throws IOException {
        KeptRecords from = Objects.requireNonNull(kept);
        from.endSegment();
        return from.takeChanged() || group.size() > 1;
    }

    /** The offset up to which the log is clean once this compaction ends. */
    public long cleanOffset() {
        return cleanOffset;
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

    @Override
    public void close() {
        reader.close();
        if (kept != null) {
            kept.close();
        }
    }
}
