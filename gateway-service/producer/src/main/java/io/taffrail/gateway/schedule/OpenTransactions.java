package io.taffrail.gateway.schedule;

import io.taffrail.gateway.keys.KeyMemory;
import io.taffrail.protocol.records.KeyHash;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the open transactions have written to a schedule, so that only the ids that they have
 * changed wait for their outcome. As in compaction, the committed record with the highest offset
 * decides an id. Deterministic, without I/O.
 */
final class OpenTransactions {

    /**
     * Enough for one transaction of the schedule's owner. Its tombstones must not need room in an
     * index, because only their commit frees memory when the index is full.
     */
    private static final int TOMBSTONES_ON_HEAP_MAX = 11_000;

    // A transaction's index is only a compact map, in which an entry's state encodes the kind of
    // change.
    private static final Entry.State INDEXED_VALUE = Entry.State.REPLACED;
    private static final Entry.State INDEXED_TOMBSTONE = Entry.State.HELD;

    private final KeyMemory memory;
    private final Map<Long, Writes> byProducer = new LinkedHashMap<>();

    /** The last change of each id in one transaction. */
    private final class Writes {
        final long firstOffset;
        final Map<KeyHash, Change> heapTombstones = new LinkedHashMap<>();

        /** All values, and the tombstones beyond the limit of the heap. */
        @Nullable DueIndex indexed;

        Writes(long firstOffset) {
            this.firstOffset = firstOffset;
        }

        boolean put(Change change) {
            remove(change.key());
            boolean isValue = change.kind() == Change.Kind.VALUE;
            if (!isValue && heapTombstones.size() < TOMBSTONES_ON_HEAP_MAX) {
                heapTombstones.put(change.key(), change);
                return true;
            }
            if (indexed == null) {
                indexed = new DueIndex(memory);
            }
            return indexed.put(
                    new Entry(
                            isValue ? INDEXED_VALUE : INDEXED_TOMBSTONE,
                            change.dueMs(),
                            change.offset(),
                            change.key()));
        }

        @Nullable Change find(KeyHash key) {
            return indexed != null && indexed.find(key) instanceof Entry entry
                    ? changeOf(entry)
                    : heapTombstones.get(key);
        }

        void remove(KeyHash key) {
            heapTombstones.remove(key);
            if (indexed != null) {
                indexed.remove(key);
            }
        }

        void drain(Consumer<Change> action) {
            heapTombstones.values().forEach(action);
            if (indexed != null) {
                indexed.forEach(entry -> action.accept(changeOf(entry)));
                indexed.close();
            }
        }

        private static Change changeOf(Entry entry) {
            return new Change(
                    entry.state() == INDEXED_VALUE ? Change.Kind.VALUE : Change.Kind.TOMBSTONE,
                    entry.dueMs(),
                    entry.offset(),
                    entry.key());
        }
    }

    OpenTransactions(KeyMemory memory) {
        this.memory = memory;
    }

    /** Returns false if there is no room. */
    boolean add(long producerId, Change change) {
        return byProducer.computeIfAbsent(producerId, _ -> new Writes(change.offset())).put(change);
    }

    /** Passes on the transaction's changes that no committed one has superseded. */
    void end(long producerId, Consumer<Change> action) {
        if (byProducer.remove(producerId) instanceof Writes writes) {
            writes.drain(action);
        }
    }

    /** The outcome of the earlier changes of that id no longer matters. */
    void supersede(Change committed) {
        for (Writes writes : byProducer.values()) {
            if (writes.find(committed.key()) instanceof Change earlier
                    && earlier.offset() < committed.offset()) {
                writes.remove(committed.key());
            }
        }
    }

    /** Whether a transaction has changed the id before that offset. */
    boolean haveChanged(KeyHash key, long beforeOffset) {
        return anyMatch(key, change -> change.offset() < beforeOffset);
    }

    /** Whether a transaction has released or cancelled the id before that offset. */
    boolean haveRemoved(KeyHash key, long beforeOffset) {
        return anyMatch(
                key,
                change -> change.offset() < beforeOffset && change.kind() != Change.Kind.VALUE);
    }

    boolean haveReleased(KeyHash key) {
        return anyMatch(key, change -> change.kind() == Change.Kind.RELEASE);
    }

    private boolean anyMatch(KeyHash key, Predicate<Change> condition) {
        for (Writes writes : byProducer.values()) {
            if (writes.find(key) instanceof Change change && condition.test(change)) {
                return true;
            }
        }
        return false;
    }

    /** Whether an open transaction began at an offset that matches. */
    boolean hasBegun(LongPredicate firstOffset) {
        return byProducer.values().stream()
                .anyMatch(writes -> firstOffset.test(writes.firstOffset));
    }

    void close() {
        List.copyOf(byProducer.keySet()).forEach(id -> end(id, _ -> {}));
    }
}
