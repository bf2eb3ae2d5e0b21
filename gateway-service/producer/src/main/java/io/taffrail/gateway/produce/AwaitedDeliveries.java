package io.taffrail.gateway.produce;

import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The outcomes of a known number of records, for a thread that waits for all of them. Each record
 * is reported once, and the latch makes the outcomes visible to the waiting thread.
 */
public final class AwaitedDeliveries implements Deliveries {

    private final int[] partitions;
    private final long[] offsets;
    private final @Nullable Rejected[] refusals;
    private final AtomicInteger left;
    private final CountDownLatch told = new CountDownLatch(1);

    private volatile long logAppendTimeMs = -1;

    public AwaitedDeliveries(int count) {
        partitions = new int[count];
        offsets = new long[count];
        refusals = new @Nullable Rejected[count];
        left = new AtomicInteger(count);
        if (count == 0) {
            told.countDown();
        }
    }

    @Override
    public void delivered(
            int firstTag, int count, int partition, long baseOffset, long appendTimeMs) {
        for (int i = 0; i < count; i++) {
            partitions[firstTag + i] = partition;
            offsets[firstTag + i] = baseOffset < 0 ? -1 : baseOffset + i;
        }
        if (appendTimeMs >= 0) {
            logAppendTimeMs = appendTimeMs;
        }
        tell(count);
    }

    @Override
    public void refused(int firstTag, int count, Rejected rejected) {
        Arrays.fill(refusals, firstTag, firstTag + count, rejected);
        tell(count);
    }

    private void tell(int count) {
        if (left.addAndGet(-count) == 0) {
            told.countDown();
        }
    }

    public void await() throws InterruptedException {
        told.await();
    }

    /** Waits for a single record, and returns why it was not written, or null. */
    @Nullable Rejected awaitFailure() {
        try {
            await();
            return refusal(0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Rejected(ErrorCode.REQUEST_TIMED_OUT, "the write was interrupted: retry");
        }
    }

    public int count() {
        return offsets.length;
    }

    /** Why the record was not written, or null if it was. */
    public @Nullable Rejected refusal(int record) {
        return refusals[record];
    }

    public int partition(int record) {
        return partitions[record];
    }

    /** -1 with acks=0. */
    public long offset(int record) {
        return offsets[record];
    }

    /**
     * The record's timestamp in the log.
     * @param sent the record at that index
     */
    public long timestampMs(int record, NewRecord sent) {
        return logAppendTimeMs >= 0 ? logAppendTimeMs : sent.timestampMs();
    }

    public int refusedCount() {
        int count = 0;
        for (Rejected refusal : refusals) {
            count += refusal == null ? 0 : 1;
        }
        return count;
    }
}
