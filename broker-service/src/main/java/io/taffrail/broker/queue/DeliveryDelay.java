package io.taffrail.broker.queue;

import io.taffrail.protocol.records.BatchHeader;

/** Decides when a batch is old enough for share.delivery.delay.ms. */
final class DeliveryDelay {

    // A producer's timestamp may be in the future, so records are also due once this leader has
    // seen them for the whole delay.
    private long dueEnd;
    private long seenEnd;
    private long seenMs;

    /** The monotonic time at which the last deferred batch is due. */
    long wakeMs = Long.MAX_VALUE;

    boolean isDue(BatchHeader batch, long endOffset, long delayMs, long nowMs, long wallMs) {
        if (seenEnd > dueEnd && nowMs - seenMs >= delayMs) {
            dueEnd = seenEnd;
        }
        long ageMs = wallMs - batch.maxTimestamp();
        if (delayMs == 0 || ageMs >= delayMs || batch.lastOffset() < dueEnd) {
            return true;
        }
        if (batch.lastOffset() >= seenEnd) {
            seenEnd = endOffset;
            seenMs = nowMs;
        }
        wakeMs = Math.min(seenMs, nowMs - Math.max(0, ageMs)) + delayMs;
        return false;
    }

    void cancelWake() {
        wakeMs = Long.MAX_VALUE;
    }
}
