package io.taffrail.broker.queue;

import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.queue.state.BacklogPass;
import io.taffrail.broker.queue.state.QueueSettings;
import io.taffrail.broker.queue.state.SharePartition;
import io.taffrail.broker.storage.read.AbortedBatches;
import io.taffrail.broker.storage.read.ReadableLog;
import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.tier.NotCachedException;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.BatchLimit;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the log, which feeds records to the state machine and collects a delivery. It
 * downloads nothing.
 */
final class QueueScan {

    /** Limits how long one pass occupies the partition's loop. */
    private static final int WORK_BYTES_MAX = 8 << 20;

    private static final int BACKLOG_WORK_BYTES_MAX = 512 << 10;
    private static final int HEADER_WORK_BYTES = 1 << 10;

    /** With ordering per key, a batch is not decoded for fewer records. */
    static final int DECODED_RECORDS_MIN = 32;

    private final SharePartition state;
    private final QueueSettings settings;
    private final DeliveryDelay delay;
    private final BatchCursor cursor;
    private final BatchHeader batch;
    private final AbortedBatches aborted;
    private final long endOffset;
    private final long nowMs;
    private final long wallMs;
    private int affordable;
    private long workBytes;
    private long acquiredBytes;
    private @Nullable Rejection tooLarge;

    /**
     * @param affordable how many more records fit into memory
     */
    QueueScan(
            SharePartition state,
            PartitionView view,
            ReadableLog log,
            DeliveryDelay delay,
            int affordable,
            long nowMs,
            long wallMs) {
        this.state = state;
        this.settings = state.settings();
        this.delay = delay;
        this.endOffset = endOffset(view, settings);

        this.cursor = new BatchCursor(log, endOffset);
        this.batch = cursor.header;
        this.aborted = new AbortedBatches(log);
        this.affordable = affordable;
        this.nowMs = nowMs;
        this.wallMs = wallMs;
    }

    static long endOffset(PartitionView view, QueueSettings settings) {
        return settings.isReadCommitted() ? view.lastStableOffset() : view.highWatermark();
    }

    /** Whether the pass ended early, so that another may find more. */
    boolean isInterrupted() {
        return workBytes > WORK_BYTES_MAX;
    }

    /** Reads ahead until that many records are ready, and returns whether any can be acquired. */
    boolean prepare(long wanted) throws IOException {
        boolean hasAdmitted = false;
        // With backlogs, a pass rarely fills the queue. If it ended before the keys of its last
        // batch, nothing would be delivered until the end of the log.
        while (!isInterrupted()
                || (hasAdmitted && state.firstUnknownKey() != SharePartition.NONE)) {
            hasAdmitted = false;
            long unknown = state.firstUnknownKey();
            if (unknown != SharePartition.NONE) {
                if (!cursor.moveTo(unknown)) {
                    return false;
                }
                examine();
            } else if (state.ready() - state.lateReady() >= wanted || !admitAhead()) {
                break;
            } else {
                hasAdmitted = true;
            }
        }
        return state.ready() > 0 && state.firstUnknownKey() == SharePartition.NONE;
    }

    /** Records that are ready do not wait for the download of later ones. */
    private boolean admitAhead() throws IOException {
        try {
            return admit();
        } catch (NotCachedException | ColdReadException e) {
            if (state.ready() == 0) {
                throw e;
            }
            return false;
        }
    }

    /** The acquired records' share of the size of their batches. */
    long acquiredBytes() {
        return acquiredBytes;
    }

    /** Why the worker cannot receive the next batch, or null. Its records stay available. */
    @Nullable Rejection tooLarge() {
        return tooLarge;
    }

    /** The offset that a failed pass could not read. */
    long failedOffset() {
        return cursor.requestedOffset();
    }

    /** Advances the frontier over markers, gaps and aborted records. */
    void skipEmptyBatches() throws IOException {
        while (!isInterrupted() && cursor.moveTo(state.frontier()) && hasNothingToDeliver()) {
            workBytes += HEADER_WORK_BYTES;
            state.skip(state.frontier(), batch.lastOffset());
        }
    }

    /** Tracks the next records of keys whose backlog is due. */
    void readBacklogs() throws IOException {
        BacklogPass pass = state.beginBacklogPass(affordable);
        try {
            while (pass.wantsMore()
                    && workBytes < BACKLOG_WORK_BYTES_MAX
                    && cursor.moveTo(pass.position())) {
                workBytes += HEADER_WORK_BYTES;
                if (!hasNothingToDeliver()) {
                    cursor.forEachRecord(record -> {
                        workBytes += record.recordBytes();
                        pass.onRecord(record.offset(), record.hasKey() ? KeyHash.of(record) : null);
                    });
                }
                pass.skipTo(batch.nextOffset());
            }
        } finally {
            pass.end();
        }
    }

    /** Fills the delivery. Even after an exception, it lists all records that were locked. */
    void collect(QueueDelivery delivery, int bytesMax, boolean needsOneBatch, BatchLimit limit)
            throws IOException {
        long next = state.deliveryStart();
        long bytes = 0;
        while (delivery.acquired().wantsMore() && (bytes == 0 || !isInterrupted())) {
            long offset = state.firstReady(delivery.acquired(), next);
            if (offset == SharePartition.NONE) {
                if (settings.isOrdered()
                        || isInterrupted()
                        || state.frontier() < next
                        || !admit()) {
                    return;
                }
                continue;
            }
            if (!cursor.moveTo(offset)
                    || (bytes + batch.sizeInBytes() > bytesMax && !(needsOneBatch && bytes == 0))) {
                return;
            }
            tooLarge = limit.rejection(batch.baseOffset(), batch.nextOffset(), batch.sizeInBytes());
            if (tooLarge != null) {
                return;
            }
            if (!settings.isOrdered() && state.frontier() <= batch.lastOffset()) {
                admit();
            }
            examine();
            int before = delivery.acquired().records();
            if (state.acquire(delivery.acquired(), offset, batch.lastOffset(), nowMs)) {
                acquiredBytes +=
                        Math.ceilDiv(
                                (long) batch.sizeInBytes()
                                        * (delivery.acquired().records() - before),
                                Math.max(1, batch.recordCount()));
                delivery.add(cursor.region());
                bytes += batch.sizeInBytes();
            }
            next = batch.nextOffset();
        }
    }

    /** Advances the frontier within its batch, and returns whether it moved. */
    private boolean admit() throws IOException {
        long from = state.frontier();
        if (!cursor.moveTo(from)) {
            return false;
        }
        workBytes += HEADER_WORK_BYTES;
        if (hasNothingToDeliver()) {
            state.skip(from, batch.lastOffset());
            return true;
        }
        long left = batch.nextOffset() - from;
        int count = (int) Math.min(left, Math.min(state.room(), affordable));
        if (count < Math.min(left, settings.isOrdered() ? DECODED_RECORDS_MIN : 1)
                || !delay.isDue(batch, endOffset, settings.delayMs(), nowMs, wallMs)) {
            return false;
        }
        affordable -= count;
        state.admit(from + count);
        return true;
    }

    private boolean hasNothingToDeliver() throws IOException {
        return batch.isControl()
                || batch.recordCount() == 0
                || (settings.isReadCommitted() && aborted.contains(batch));
    }

    /** Reads missing keys, and finishes the offsets that compaction has removed. */
    private void examine() throws IOException {
        if (hasNothingToDeliver()) {
            state.skip(batch.baseOffset(), batch.lastOffset());
            return;
        }
        if (batch.recordCount() > batch.lastOffsetDelta()
                && state.firstUnknownKey() == SharePartition.NONE) {
            return;
        }
        long[] expected = {batch.baseOffset()};
        cursor.forEachRecord(record -> {
            workBytes += record.recordBytes();
            skipGap(expected[0], record.offset());
            expected[0] = record.offset() + 1;
            if (state.isKeyUnknown(record.offset())) {
                state.setKey(record.offset(), record.hasKey() ? KeyHash.of(record) : null);
            }
        });
        skipGap(expected[0], batch.nextOffset());
    }

    private void skipGap(long first, long end) {
        if (first < end) {
            state.skip(first, end - 1);
        }
    }
}
