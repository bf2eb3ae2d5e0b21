package io.taffrail.gateway.table;

import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.gateway.stream.TablePart;
import io.taffrail.gateway.table.LatestRecords.Entry;
import io.taffrail.kernel.runtime.Sleeper;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The latest records of one partition, as far as it has been read. One thread reads the log, and
 * any thread may look up keys. The index has one lock and the waiters another, which is never held
 * for long.
 */
final class PartitionTable {

    private static final long CATCH_UP_MS = 5_000;

    private final LongPredicate hasRoom;
    private final IndexSpace space;
    private final LatestRecords index;
    private final List<Snapshot> snapshots = new ArrayList<>();

    private final List<Waiter> waiters = new ArrayList<>();
    private volatile long position;
    private volatile boolean isEnded;
    private volatile int valueBytesMax;
    private boolean isComplete = true;
    private long sweptOffset;

    /** Only if the key schema has several versions. */
    private @Nullable KeyEncodings encodings;

    private record Waiter(long offset, CompletableFuture<Boolean> reached) {}

    /**
     * @param hasRoom tries to reserve that many additional bytes; a negative number releases memory
     */
    PartitionTable(LongPredicate hasRoom, IndexSpace space) {
        this.index = new LatestRecords(hasRoom, space);
        this.hasRoom = hasRoom;
        this.space = space;
    }

    /**
     * Applies the next records.
     *
     * @param keepsTombstones whether other partitions may have records that a tombstone deletes
     * @return false if there is no memory for their keys
     */
    synchronized boolean take(Read.Records records, boolean keepsTombstones, KeyVersions keys)
            throws CorruptBatchException {
        if (isEnded) {
            return true;
        }
        boolean[] fits = {true};
        isComplete = false;
        records.forEach(record -> fits[0] = take(record, keepsTombstones, keys));
        isComplete = fits[0];
        if (fits[0]) {
            readUpTo(records.nextOffset());
        }
        return fits[0];
    }

    private boolean take(BatchReader record, boolean keepsTombstones, KeyVersions keys) {
        ByteBuffer key = record.key();
        if (key == null) {
            return true;
        }
        KeyHash hash = KeyHash.of(keys.identity(key, record));
        if (keys.hasSeveralEncodings()) {
            encodings = encodings == null ? new KeyEncodings(hasRoom, space) : encodings;
            if (!encodings.take(hash, record)) {
                return false;
            }
        }
        preserve(hash);
        if (record.valueLength() > valueBytesMax) {
            valueBytesMax = record.valueLength();
        }
        boolean isTombstone = record.valueLength() < 0;
        if (isTombstone && !keepsTombstones) {
            index.removeRecord(hash);
            return true;
        }
        return index.put(hash, new Entry(record.offset(), record.timestamp(), isTombstone));
    }

    /** Call before the key's entry changes. */
    private void preserve(KeyHash key) {
        Entry before = snapshots.isEmpty() ? null : index.get(key);
        if (before != null) {
            snapshots.forEach(snapshot -> snapshot.preserve(key, before));
        }
    }

    /**
     * Removes unneeded tombstones that were read before the previous call. Newer ones may delete a
     * record that another partition is about to read.
     */
    synchronized void removeTombstones(Predicate<KeyHash> isNeeded) {
        if (!isEnded) {
            index.removeTombstones(
                    sweptOffset,
                    key -> {
                        if (isNeeded.test(key)) {
                            return false;
                        }
                        preserve(key);
                        return true;
                    });
            sweptOffset = position;
        }
    }

    /** The position is out of range, so reading continues at that offset. */
    synchronized void restartAt(long offset) {
        if (offset < position) {
            // The log no longer has the records that were read.
            index.clear();
            if (encodings != null) {
                encodings.clear();
            }
            discardSnapshots();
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
        if (encodings != null) {
            encodings.retire();
        }
    }

    /** Marks the table as no longer read, and releases all waiters. */
    void end() {
        isEnded = true;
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
        return isEnded || position >= offset;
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

    /** The largest value that was read so far. */
    int valueBytesMax() {
        return valueBytesMax;
    }

    synchronized int size() {
        return index.size();
    }

    /** The key's latest record or tombstone, or null. */
    synchronized @Nullable Entry latest(KeyHash key) {
        return index.get(key);
    }

    /** Empty unless the key schema has several versions. */
    synchronized List<KeyEncodings.Encoding> encodings(KeyHash key) {
        return encodings == null ? List.of() : encodings.of(key);
    }

    synchronized Snapshot snapshot() {
        var snapshot = new Snapshot();
        snapshots.add(snapshot);
        return snapshot;
    }

    /** Frees the memory of all snapshots, whose listings then fail. */
    synchronized void discardSnapshots() {
        snapshots.forEach(Snapshot::discard);
    }

    /** The table at one position: it keeps the entries that later records replace. */
    final class Snapshot {
        private final long endOffset = position;
        private final LatestRecords replaced = new LatestRecords(hasRoom, space);
        private volatile boolean isIntact = isComplete;

        long endOffset() {
            return endOffset;
        }

        boolean isIntact() {
            return isIntact;
        }

        private void preserve(KeyHash key, Entry entry) {
            if (isIntact && entry.offset() < endOffset && !replaced.put(key, entry)) {
                discard();
            }
        }

        private void discard() {
            isIntact = false;
            replaced.clear();
        }

        @Nullable Entry latest(KeyHash key) {
            synchronized (PartitionTable.this) {
                Entry entry = index.get(key);
                return entry != null && entry.offset() < endOffset ? entry : replaced.get(key);
            }
        }

        /** See {@link TablePart.Snapshot#replaced}. */
        long @Nullable [] replaced(long from, long to, long logEnd, Sleeper sleeper) {
            var reached = reach(logEnd);
            sleeper.await(reached, CATCH_UP_MS);
            reached.complete(false);
            synchronized (PartitionTable.this) {
                return position < logEnd
                        ? null
                        : replaced.recordOffsets()
                                .filter(offset -> offset >= from && offset < to)
                                .sorted()
                                .toArray();
            }
        }

        void close() {
            synchronized (PartitionTable.this) {
                snapshots.remove(this);
                replaced.clear();
            }
        }
    }
}
