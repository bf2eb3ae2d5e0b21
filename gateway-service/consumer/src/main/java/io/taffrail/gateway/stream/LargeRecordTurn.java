package io.taffrail.gateway.stream;

import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;

/**
 * Lets one thread of the process at a time decompress and encode large records. The size of a
 * compressed record is known only when the reader reaches it, too late to reserve memory with the
 * fetch. The holder must not wait for a client, for the cluster or for memory.
 */
public final class LargeRecordTurn implements AutoCloseable {

    private static final int LARGE_BYTES = 1024 * 1024;
    private static final ReentrantLock TURN = new ReentrantLock(true);

    private final IntConsumer take = this::takeFor;
    private boolean isTaken;

    /** Moves the reader to its next record, and waits for the turn before a large one. */
    public boolean next(BatchReader reader) throws CorruptBatchException {
        return reader.next(take);
    }

    private void takeFor(int recordBytes) {
        if (recordBytes > LARGE_BYTES && !isTaken) {
            TURN.lock();
            isTaken = true;
        }
    }

    /** Ends the turn, on the thread that took it. It can be taken again. */
    @Override
    public void close() {
        if (isTaken) {
            isTaken = false;
            TURN.unlock();
        }
    }
}
