package io.taffrail.gateway.table;

import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.keys.KeyIndex;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * The latest records of one partition, as far as it has been read. One thread reads, any thread
 * asks and waits. The index has a lock, and the position another one, which is never held for long.
 */
final class PartitionTable {

    private final LongPredicate hasRoom;
    private final Clock clock;
    private final KeyIndex index;

    private final Object progress = new Object();
    private volatile long position;
    private volatile boolean isOver;

    /**
     * @param hasRoom takes that much more memory, or less for a negative number, if there is any
     */
    PartitionTable(LongPredicate hasRoom, IndexSpace space, Clock clock) {
        this.index = new KeyIndex(space);
        this.hasRoom = hasRoom;
        this.clock = clock;
        var _ = hasRoom.test(index.memoryBytes());
    }

    /**
     * Takes in what comes next.
     *
     * @return false when there is no memory for its keys
     */
    synchronized boolean take(FetchedChunk chunk) throws CorruptBatchException {
        if (chunk.nextOffset() <= position) {
            // The same chunk is offered a part at a time.
            return true;
        }
        boolean[] fits = {true};
        chunk.walk((_, record) -> fits[0] = fits[0] && take(record));
        if (fits[0]) {
            readUpTo(chunk.nextOffset());
        }
        return fits[0];
    }

    private boolean take(BatchReader record) {
        ByteBuffer key = record.key();
        if (key == null || record.offset() < position) {
            return true;
        }
        KeyHash hash = KeyHash.of(key);
        if (record.valueLength() < 0) {
            index.remove(hash);
            return true;
        }
        if (index.isFull() && !grow()) {
            return false;
        }
        index.put(hash, record.offset());
        return true;
    }

    private boolean grow() {
        long before = index.memoryBytes();
        return hasRoom.test(index.grownBytes()) && index.grow() && hasRoom.test(-before);
    }

    /** The log does not have the position, and is read on from that offset. */
    synchronized void restartAt(long offset) {
        if (offset < position) {
            // What was read is not in the log any more.
            long before = index.memoryBytes();
            index.clear();
            var _ = hasRoom.test(index.memoryBytes() - before);
            position = offset;
        } else {
            readUpTo(offset);
        }
    }

    /** There is nothing before that offset that it does not have. */
    void readUpTo(long offset) {
        if (offset > position) {
            synchronized (progress) {
                position = offset;
                progress.notifyAll();
            }
        }
    }

    /**
     * Streams that began with this table may still look up keys. On the reading thread, when it
     * ends.
     */
    synchronized void retire() {
        index.retire();
    }

    /** It is read no more: callers that wait get what there is. */
    void end() {
        synchronized (progress) {
            isOver = true;
            progress.notifyAll();
        }
    }

    /**
     * Waits until everything before the offset has been read.
     *
     * @param deadlineNs on the clock's stopwatch
     * @return the offset up to which it has been read by then, which may be lower
     */
    long await(long offset, long deadlineNs) throws InterruptedException {
        synchronized (progress) {
            long leftNs = deadlineNs - clock.nanoTime();
            while (position < offset && !isOver && leftNs > 0) {
                TimeUnit.NANOSECONDS.timedWait(progress, leftNs);
                leftNs = deadlineNs - clock.nanoTime();
            }
            return position;
        }
    }

    long position() {
        return position;
    }

    synchronized int size() {
        return index.size();
    }

    /** The offset of the key's latest record, or {@link KeyIndex#NONE}. */
    synchronized long latestOffset(KeyHash key) {
        return index.get(key);
    }
}
