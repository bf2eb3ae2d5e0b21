package io.taffrail.simulation.gateway;

import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.cluster.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the writers and workers of a {@link BacklogSimulation} have seen, checked against the
 * guarantees of an ordered queue. A record's value is its key's number and a serial number.
 */
final class KeyLedger {

    /** The serial number of the records whose transaction must abort. */
    static final int ABORTED = 0;

    private static final class Key {
        final TreeSet<Long> committed = new TreeSet<>();
        final TreeSet<Long> unprocessed = new TreeSet<>();

        /** For each finished offset, the time after which no new fetch may return it. */
        final TreeMap<Long, Long> finishedNs = new TreeMap<>();

        /** Earlier fetches can return records from before or after the last rewind. */
        long rewoundNs = -1;
    }

    private final SimScheduler scheduler;
    private final boolean isCompacted;
    private final List<Key> keys;
    private final Map<Long, Long> offsetsByValue = new HashMap<>();
    private long deletedEnd;

    KeyLedger(SimScheduler scheduler, int keys, boolean isCompacted) {
        this.scheduler = scheduler;
        this.isCompacted = isCompacted;
        this.keys = Stream.generate(Key::new).limit(keys).toList();
    }

    static long value(int key, int serial) {
        return (long) key << 32 | serial;
    }

    static int keyOf(long value) {
        return (int) (value >>> 32);
    }

    int size() {
        return offsetsByValue.size();
    }

    void committed(long offset, long value) {
        if ((int) value == ABORTED
                || offsetsByValue.computeIfAbsent(value, _ -> offset) != offset) {
            fail(
                    "an aborted record of key %d is delivered, at or besides offset %d",
                    keyOf(value), offset);
        }
        Key key = keys.get(keyOf(value));
        if (key.committed.add(offset)) {
            key.unprocessed.add(offset);
        }
    }

    /** The records before the offset may be gone from now on. */
    void deleting(long endOffset) {
        deletedEnd = Math.max(deletedEnd, endOffset);
    }

    /**
     * @param sentNs when the fetch was sent
     */
    void delivered(long offset, long value, long sentNs) {
        committed(offset, value);
        Key key = keys.get(keyOf(value));
        if (sentNs <= key.rewoundNs) {
            return;
        }
        if (key.finishedNs.getOrDefault(offset, Long.MAX_VALUE) < sentNs) {
            fail(
                    "offset %d of key %d is delivered after it was finished or passed",
                    offset, keyOf(value));
        }
        if (firstDue(key) instanceof Long earlier && earlier < offset) {
            fail(
                    "offset %d of key %d is delivered before offset %d is processed",
                    offset, keyOf(value), earlier);
        }
        key.committed
                .headSet(offset)
                .forEach(each -> key.finishedNs.putIfAbsent(each, scheduler.nowNs()));
    }

    void processed(long offset, long value) {
        keys.get(keyOf(value)).unprocessed.remove(offset);
    }

    /** The leader has confirmed the acknowledgement of a record from a fetch of that time. */
    void accepted(long offset, long value, long sentNs) {
        Key key = keys.get(keyOf(value));
        if (sentNs > key.rewoundNs) {
            key.finishedNs.putIfAbsent(offset, scheduler.nowNs());
        }
    }

    /** Call before each attempt, and repeat them until one succeeds. */
    void rewinding(int number, long offset) {
        Key key = keys.get(number);
        key.unprocessed.addAll(key.committed.tailSet(offset));
        key.finishedNs.tailMap(offset).clear();
        key.rewoundNs = Long.MAX_VALUE;
    }

    void rewound(int number) {
        keys.get(number).rewoundNs = scheduler.nowNs();
    }

    /** The key's first record that a worker must still process, or null. */
    @Nullable Long firstDue(int number) {
        return firstDue(keys.get(number));
    }

    private @Nullable Long firstDue(Key key) {
        boolean keepsOnlyLast = isCompacted && !key.committed.isEmpty();
        return key.unprocessed.ceiling(
                Math.max(deletedEnd, keepsOnlyLast ? key.committed.last() : 0));
    }

    private void fail(String message, Object... values) {
        scheduler.fail(new Violation(message, values));
    }
}
