package io.taffrail.gateway.table;

import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.keys.KeyIndex;
import io.taffrail.gateway.link.Read;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;

/**
 * The latest records of one partition, as far as it has been read. One thread reads, any thread
 * looks up. The index has a lock, and the waiters another one, which is never held for long.
 */
final class PartitionTable {

    private final LongPredicate hasRoom;
    private final KeyIndex index;

    private final List<Waiter> waiters = new ArrayList<>();
    private volatile long position;
    private volatile boolean isOver;

    private record Waiter(long offset, CompletableFuture<Boolean> reached) {}

    /**
     * @param hasRoom takes that much more memory, or less for a negative number, if there is any
     */
    PartitionTable(LongPredicate hasRoom, IndexSpace space) {
        this.index = new KeyIndex(space);
        this.hasRoom = hasRoom;
        var _ = hasRoom.test(index.memoryBytes());
    }

    /**
     * Takes in what comes next.
     *
     * @return false when there is no memory for its keys
     */
    synchronized boolean take(Read.Records records) throws CorruptBatchException {
        if (isOver) {
            return true;
        }
        boolean[] fits = {true};
        records.forEach(record -> fits[0] = take(record));
        if (fits[0]) {
            readUpTo(records.nextOffset());
        }
        return fits[0];
    }

    private boolean take(BatchReader record) {
        ByteBuffer key = record.key();
        if (key == null) {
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

    private void readUpTo(long offset) {
        position = offset;
        wake();
    }

    /** Streams that began with this table may still look up keys. Call it after {@link #end}. */
    synchronized void retire() {
        index.retire();
    }

    /** It is no longer read, so nothing waits any longer. */
    void end() {
        isOver = true;
        wake();
    }

    /** Completes when everything before the offset has been read, or the table has ended. */
    CompletableFuture<Boolean> reach(long offset) {
        var reached = new CompletableFuture<Boolean>();
        synchronized (waiters) {
            if (isDue(offset)) {
                reached.complete(true);
            } else {
                waiters.removeIf(each -> each.reached().isDone());
                waiters.add(new Waiter(offset, reached));
            }
        }
        return reached;
    }

    private boolean isDue(long offset) {
        return isOver || position >= offset;
    }

    private void wake() {
        List<Waiter> due = new ArrayList<>();
        synchronized (waiters) {
            waiters.removeIf(each -> isDue(each.offset()) && due.add(each));
        }
        due.forEach(each -> each.reached().complete(true));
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
