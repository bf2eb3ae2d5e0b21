package io.taffrail.broker.queue;

import io.taffrail.broker.queue.state.SharePartition;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.wire.QueueKey;

/**
 * One queue's use of the pool that all queues share. Waiting records leave a quarter of the pool
 * for the locks of other queues, and locks leave an eighth for new queues.
 */
final class QueueMemory {

    private static final int QUEUE_BYTES = 2048;
    private static final int RECORD_BYTES = 320;

    /**
     * The number of records that a queue can track even if the pool is exhausted, so that every
     * queue makes progress.
     */
    private static final int RECORDS_MIN = 64;

    private final SharedPool pool;
    private final QueueKey key;
    private long chargedBytes;

    QueueMemory(SharedPool pool, QueueKey key) {
        this.pool = pool;
        this.key = key;
    }

    /** How many more records the queue can track. */
    int remainingCapacity(SharePartition state) {
        long toLock = Math.min(state.settings().locksMax() - state.tracked(), recordsLeaving(8));
        return Math.clamp(
                Math.max(toLock, recordsLeaving(4)),
                Math.max(0, RECORDS_MIN - state.tracked()),
                Integer.MAX_VALUE);
    }

    private long recordsLeaving(int fraction) {
        return (pool.freeBytes() - pool.bytesMax() / fraction) / RECORD_BYTES;
    }

    void charge(SharePartition state) {
        charge(
                QUEUE_BYTES
                        + key.group().length()
                        + (long) RECORD_BYTES * state.tracked()
                        + Character.BYTES * state.reasonChars());
    }

    void release() {
        charge(0);
    }

    private void charge(long bytes) {
        pool.add(bytes - chargedBytes);
        chargedBytes = bytes;
    }
}
