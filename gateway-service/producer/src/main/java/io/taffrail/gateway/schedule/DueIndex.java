package io.taffrail.gateway.schedule;

import io.taffrail.gateway.keys.KeyIndex;
import io.taffrail.gateway.keys.KeyMemory;
import io.taffrail.gateway.schedule.Entry.State;
import io.taffrail.protocol.records.KeyHash;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pending records of one schedule: a hash table by id, which may be in a file, and the next
 * waiting records in order. Those are selected again from the table when they run out, so nothing
 * else grows with the schedule. Deterministic, without I/O.
 */
final class DueIndex {

    /** A selection reads the whole table, so it takes an eighth of it, within these limits. */
    private static final int NEXT_MIN = 4_096;

    private static final int NEXT_MAX = 32_768;

    /** A table is rebuilt when it could hold this many times its records. */
    private static final int SPARSE_FACTOR = 16;

    private final KeyMemory memory;
    private final Map<State, int[]> counts = new EnumMap<>(State.class);

    /** All waiting entries up to the horizon. */
    private final TreeSet<Entry> next = new TreeSet<>();

    /** Null if no waiting entry is beyond {@link #next}. */
    private @Nullable Entry horizon;

    private KeyIndex table;

    DueIndex(KeyMemory memory) {
        this.memory = memory;
        this.table = newTable();
        Stream.of(State.values()).forEach(state -> counts.put(state, new int[1]));
    }

    private KeyIndex newTable() {
        KeyIndex created = KeyIndex.withTimestamps(memory.space());
        memory.add(created.memoryBytes(), 0);
        return created;
    }

    /** How to make more room. */
    String remedy() {
        return memory.space().remedy();
    }

    int size() {
        return table.size();
    }

    int count(State state) {
        return counter(state)[0];
    }

    private int[] counter(State state) {
        return Objects.requireNonNull(counts.get(state));
    }

    @Nullable Entry find(KeyHash key) {
        long offset = table.get(key);
        return offset == KeyIndex.NONE ? null : Entry.of(table.timestampMs(key), offset, key);
    }

    /** Whether the record is still pending, and has not been replaced. */
    boolean has(Entry entry) {
        return table.get(entry.key()) == entry.offset();
    }

    /** Makes room for that many more records, if the limit allows it. */
    boolean reserve(int records) {
        return reserve(table, records);
    }

    private boolean reserve(KeyIndex index, int records) {
        while (!index.hasRoomFor(records)) {
            long bytes = index.memoryBytes();
            if (!memory.has(index.grownBytes()) || !index.grow()) {
                return false;
            }
            memory.add(index.memoryBytes() - bytes, 0);
        }
        return true;
    }

    /** Adds or replaces a record. Returns false and changes nothing if there is no room. */
    boolean put(Entry entry) {
        Entry before = find(entry.key());
        if (before != null) {
            forget(before);
        } else if (!reserve(1)) {
            return false;
        }
        table.put(entry.key(), entry.offset(), entry.rank());
        counter(entry.state())[0]++;
        if (entry.state() == State.WAITING && (horizon == null || entry.compareTo(horizon) <= 0)) {
            next.add(entry);
            if (next.size() > nextMax()) {
                next.removeLast();
                horizon = next.last();
            }
        }
        return true;
    }

    private int nextMax() {
        return Math.clamp(table.size() / 8, NEXT_MIN, NEXT_MAX);
    }

    void remove(KeyHash key) {
        Entry before = find(key);
        if (before != null) {
            forget(before);
            table.remove(key);
        }
    }

    private void forget(Entry entry) {
        counter(entry.state())[0]--;
        next.remove(entry);
    }

    /** Has no effect if the record is gone or replaced. */
    void move(Entry entry, State state) {
        if (has(entry)) {
            put(entry.in(state));
        }
    }

    /** Lets all held records wait again, at their original places in the order. */
    void releaseHeld() {
        table.forEach((high, low, offset, rank) -> {
            if (rank >= Entry.before(State.HELD).rank()
                    && rank < Entry.before(State.WAITING).rank()) {
                move(Entry.of(rank, offset, new KeyHash(high, low)), State.WAITING);
            }
        });
    }

    /** In no particular order. */
    void forEach(Consumer<Entry> action) {
        table.forEach((high, low, offset, rank) ->
                action.accept(Entry.of(rank, offset, new KeyHash(high, low))));
    }

    /** The earliest waiting record, or null. */
    @Nullable Entry first() {
        if (next.isEmpty() && horizon != null) {
            boolean isAll = count(State.WAITING) <= nextMax();
            after(Entry.before(State.WAITING), nextMax()).stream()
                    .filter(entry -> entry.state() == State.WAITING)
                    .forEach(next::add);
            horizon = isAll ? null : next.last();
        }
        return next.isEmpty() ? null : next.first();
    }

    /** The first waiting records that are due, in order. More may be due. */
    List<Entry> due(long nowMs, int limit) {
        return first() == null
                ? List.of()
                : next.stream().takeWhile(entry -> entry.dueMs() <= nowMs).limit(limit).toList();
    }

    /** The number of waiting records that are due. */
    long countDue(long nowMs) {
        if (horizon == null || horizon.dueMs() > nowMs) {
            return next.stream().takeWhile(entry -> entry.dueMs() <= nowMs).count();
        }
        long first = Entry.before(State.WAITING).rank();
        long[] count = {0};
        table.forEach(
                (_, _, _, rank) -> count[0] += rank >= first && rank <= first + nowMs ? 1 : 0);
        return count[0];
    }

    /** The first entries after a position, in order. Reads the whole table. */
    List<Entry> after(Entry position, int limit) {
        long fromRank = position.rank();
        var latestFirst = new PriorityQueue<Entry>(Comparator.reverseOrder());
        long[] toRank = {Long.MAX_VALUE, Long.MAX_VALUE};
        table.forEach((high, low, offset, rank) -> {
            boolean isAfter = rank > fromRank || (rank == fromRank && offset > position.offset());
            if (isAfter && (rank < toRank[0] || (rank == toRank[0] && offset < toRank[1]))) {
                latestFirst.add(Entry.of(rank, offset, new KeyHash(high, low)));
                if (latestFirst.size() > limit) {
                    Entry dropped = latestFirst.remove();
                    toRank[0] = dropped.rank();
                    toRank[1] = dropped.offset();
                }
            }
        });
        return latestFirst.stream().sorted().toList();
    }

    /** Frees most of a table whose records are gone. */
    void shrink() {
        if (!table.hasRoomFor(
                SPARSE_FACTOR
                        * Math.min(table.size() + 64, Integer.MAX_VALUE / 2 / SPARSE_FACTOR))) {
            return;
        }
        KeyIndex smaller = newTable();
        if (reserve(smaller, 2 * table.size() + 1)) {
            table.forEach(
                    (high, low, offset, rank) -> smaller.put(new KeyHash(high, low), offset, rank));
            free(table);
            table = smaller;
        } else {
            free(smaller);
        }
    }

    private void free(KeyIndex index) {
        memory.add(-index.memoryBytes(), 0);
        index.clear();
    }

    /** Releases its memory, and leaves it empty. */
    void close() {
        free(table);
        next.clear();
        horizon = null;
        counts.values().forEach(count -> count[0] = 0);
    }
}
