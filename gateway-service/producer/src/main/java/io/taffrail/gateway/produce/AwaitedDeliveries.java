package io.taffrail.gateway.produce;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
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
    private final @Nullable Rejection[] rejections;
    private final AtomicInteger left;
    private final CountDownLatch completed = new CountDownLatch(1);

    private volatile long logAppendTimeMs = -1;

    public AwaitedDeliveries(int count) {
        partitions = new int[count];
        offsets = new long[count];
        rejections = new @Nullable Rejection[count];
        left = new AtomicInteger(count);
        if (count == 0) {
            completed.countDown();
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
        countDown(count);
    }

    @Override
    public void rejected(int firstTag, int count, Rejection rejection) {
        Arrays.fill(rejections, firstTag, firstTag + count, rejection);
        countDown(count);
    }

    private void countDown(int count) {
        if (left.addAndGet(-count) == 0) {
            completed.countDown();
        }
    }

    public void await() throws InterruptedException {
        completed.await();
    }

    /** Waits for a single record, and returns why it was not written, or null. */
    @Nullable Rejection awaitFailure() {
        try {
            await();
            return rejection(0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Rejection(ErrorCode.REQUEST_TIMED_OUT, "the write was interrupted: retry");
        }
    }

    public int count() {
        return offsets.length;
    }

    /** Why the record was not written, or null if it was. */
    public @Nullable Rejection rejection(int record) {
        return rejections[record];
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
     *
     * @param sent the record at that index
     */
    public long timestampMs(int record, NewRecord sent) {
        return logAppendTimeMs >= 0 ? logAppendTimeMs : sent.timestampMs();
    }

    public int rejectedCount() {
        int count = 0;
        for (Rejection rejection : rejections) {
            count += rejection == null ? 0 : 1;
        }
        return count;
    }
}
