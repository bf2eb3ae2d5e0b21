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
 * What the open transactions have written to a schedule, so that only those ids wait for them. As
 * in compaction, the committed record with the highest offset decides an id. Deterministic, without
 * I/O.
 */
final class OpenTransactions {

    /** Those of an owner's transaction need no room in the index, which only they can free. */
    private static final int TOMBSTONES_ON_HEAP_MAX = 11_000;

    private final KeyMemory memory;
    private final Map<Long, Writes> byProducer = new LinkedHashMap<>();

    /** The last change of each id in one transaction. */
    private final class Writes {
        final long firstOffset;
        final Map<KeyHash, Change> tombstones = new LinkedHashMap<>();

        /** The others: a value as a replaced entry, and a tombstone as a held one. */
        @Nullable DueIndex rest;

        Writes(long firstOffset) {
            this.firstOffset = firstOffset;
        }

        boolean put(Change change) {
            remove(change.key());
            boolean isValue = change.kind() == Change.Kind.VALUE;
            if (!isValue && tombstones.size() < TOMBSTONES_ON_HEAP_MAX) {
                tombstones.put(change.key(), change);
                return true;
            }
            if (rest == null) {
                rest = new DueIndex(memory);
            }
            return rest.put(
                    new Entry(
                            isValue ? Entry.State.REPLACED : Entry.State.HELD,
                            change.dueMs(),
                            change.offset(),
                            change.key()));
        }

        @Nullable Change find(KeyHash key) {
            return rest != null && rest.find(key) instanceof Entry entry
                    ? changeOf(entry)
                    : tombstones.get(key);
        }

        void remove(KeyHash key) {
            tombstones.remove(key);
            if (rest != null) {
                rest.remove(key);
            }
        }

        void drain(Consumer<Change> action) {
            tombstones.values().forEach(action);
            if (rest instanceof DueIndex others) {
                others.forEach(entry -> action.accept(changeOf(entry)));
                others.close();
            }
        }

        private static Change changeOf(Entry entry) {
            return new Change(
                    entry.state() == Entry.State.REPLACED
                            ? Change.Kind.VALUE
                            : Change.Kind.TOMBSTONE,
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

    /** Whether one of them began at an offset that matches. */
    boolean hasBegun(LongPredicate firstOffset) {
        return byProducer.values().stream()
                .anyMatch(writes -> firstOffset.test(writes.firstOffset));
    }

    void close() {
        List.copyOf(byProducer.keySet()).forEach(id -> end(id, _ -> {}));
    }
}
