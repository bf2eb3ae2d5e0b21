package io.taffrail.broker.queue.state;

import io.taffrail.broker.queue.state.Run.State;
import io.taffrail.broker.queue.state.Snapshot.Unfinished;
import io.taffrail.protocol.wire.QueueCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The unfinished records of a share-partition, with an index for each type of lookup. */
final class Runs {

    /**
     * Adjacent records whose delays differ by at most this much are stored with the longest delay.
     */
    private static final long DELAY_TOLERANCE_MS = 1_000;

    /** With backlogs, a key has at most this many records in memory. */
    private static final int KEY_RECORDS_MAX = 32;

    final Backlogs backlogs = new Backlogs();
    final TreeMap<Long, Run> all = new TreeMap<>();
    final TreeMap<Long, Run> ready = new TreeMap<>();
    final TreeMap<Long, Run> archiving = new TreeMap<>();
    final TreeMap<Long, Run> withUnknownKey = new TreeMap<>();
    final TreeSet<Run> timers =
            new TreeSet<>(
                    Comparator.<Run>comparingLong(run -> run.wakeMs)
                            .thenComparingLong(run -> run.first));

    private final Map<Long, Run> lastOfKey = new HashMap<>();

    int records;
    int readyRecords;
    int lateReadyRecords;
    int acquiredRecords;
    int delayedRecords;
    int archivingRecords;
    int unknownKeyRecords;
    long reasonChars;

    void add(Run run) {
        all.put(run.first, run);
        index(run, 1);
    }

    /** Removes finished records, so that the next record with their key can be delivered. */
    void remove(Run run) {
        run.unlock();
        index(run, -1);
        all.remove(run.first);
        Run previous = run.previousOfKey;
        Run next = run.nextOfKey;
        if (next != null) {
            index(next, -1);
            run.unlink();
            index(next, 1);
        } else if (run.key != null) {
            run.unlink();
            lastOfKey.compute(run.key, (_, _) -> previous);
            backlogs.setDue(run.key, previous == null);
        }
    }

    void set(Run run, State state, long wakeMs) {
        if (state != State.ACQUIRED) {
            run.unlock();
        }
        index(run, -1);
        run.setState(state, wakeMs);
        index(run, 1);
    }

    void setReason(Run run, String reason) {
        index(run, -1);
        run.reason = reason;
        index(run, 1);
    }

    /** Puts a single record behind the other unfinished records of its key. */
    void setKey(Run run, @Nullable Long key) {
        index(run, -1);
        run.setKey(key, key == null ? null : lastOfKey.put(key, run));
        index(run, 1);
        if (key != null) {
            backlogs.setDue(key, false);
        }
    }

    boolean hasKey(long key) {
        return lastOfKey.containsKey(key);
    }

    /** The tracked records of the key, last first. */
    List<Run> ofKey(long key) {
        List<Run> found = new ArrayList<>();
        for (Run run = lastOfKey.get(key); run != null; run = run.previousOfKey) {
            found.add(run);
        }
        return found;
    }

    /** False if another record of the key could not be delivered soon. */
    boolean hasRoomFor(long key) {
        int count = 0;
        for (Run run = lastOfKey.get(key); run != null; run = run.previousOfKey) {
            if (++count >= KEY_RECORDS_MAX || run.state == State.DELAYED) {
                return false;
            }
        }
        return true;
    }

    void moveToBacklog(Run run, long key) {
        remove(run);
        backlogs.add(key, run.first, 1, !hasKey(key));
    }

    void addFromBacklog(long offset, long key) {
        var run = new Run(offset, offset, State.AVAILABLE);
        run.isInOrder = true;
        run.isLate = true;
        add(run);
        setKey(run, key);
    }

    /** The lowest unfinished offset before the frontier, or else the frontier. */
    long startOffset(long frontier) {
        return Math.min(all.isEmpty() ? frontier : all.firstKey(), backlogs.startOffset());
    }

    @Nullable Run at(long offset) {
        var below = all.floorEntry(offset);
        return below != null && below.getValue().last >= offset ? below.getValue() : null;
    }

    /** The runs between the two offsets, inclusive. Runs that cross either are split. */
    List<Run> within(long first, long last) {
        splitAt(first);
        splitAt(last + 1);
        return new ArrayList<>(all.subMap(first, true, last, true).values());
    }

    void splitAt(long offset) {
        Run run = at(offset);
        if (run == null || run.first == offset) {
            return;
        }
        index(run, -1);
        Run rest = run.splitAt(offset);
        index(run, 1);
        add(rest);
    }

    /**
     * @param sign 1 to add the run to its indexes, -1 to remove it
     */
    private void index(Run run, int sign) {
        int size = sign * run.size();
        records += size;
        reasonChars += run.reason == null ? 0 : (long) sign * run.reason.length();
        if (run.isKeyUnknown) {
            unknownKeyRecords += size;
            index(withUnknownKey, run, sign);
        }
        switch (run.state) {
            case AVAILABLE -> {
                if (run.isNextOfItsKey()) {
                    readyRecords += size;
                    lateReadyRecords += run.isLate ? size : 0;
                    index(ready, run, sign);
                }
            }
            case ARCHIVING -> {
                archivingRecords += size;
                index(archiving, run, sign);
            }
            case ACQUIRED, DELAYED -> {
                acquiredRecords += run.state == State.ACQUIRED ? size : 0;
                delayedRecords += run.state == State.DELAYED ? size : 0;
                if (sign > 0) {
                    timers.add(run);
                } else {
                    timers.remove(run);
                }
            }
        }
    }

    private static void index(TreeMap<Long, Run> index, Run run, int sign) {
        if (sign > 0) {
            index.put(run.first, run);
        } else {
            index.remove(run.first);
        }
    }

    /** A delivery in flight is not counted, so a leader change never exhausts a record. */
    List<Unfinished> unfinished(long nowMs, boolean hasBacklogs) {
        List<Unfinished> all = new ArrayList<>();
        long shortestMs = 0;
        for (Run run : this.all.values()) {
            int deliveries = run.state == State.ACQUIRED ? run.deliveries - 1 : run.deliveries;
            long delayMs = run.state == State.DELAYED ? Math.max(0, run.wakeMs - nowMs) : 0;
            boolean isArchiving = run.state == State.ARCHIVING;
            boolean isInOrder = hasBacklogs && run.isInOrder;
            Unfinished before = all.isEmpty() ? null : all.getLast();
            long longestMs = before == null ? delayMs : Math.max(before.delayMs(), delayMs);
            shortestMs = Math.min(shortestMs, delayMs);
            boolean continues =
                    before != null
                            && before.last() + 1 == run.first
                            && before.deliveries() == deliveries
                            && before.isInOrder() == isInOrder
                            && Objects.equals(before.reason(), run.reason)
                            && longestMs - shortestMs <= (shortestMs == 0 ? 0 : DELAY_TOLERANCE_MS)
                            && !before.isArchiving()
                            && !isArchiving;
            long first = continues ? all.removeLast().first() : run.first;
            shortestMs = continues ? shortestMs : delayMs;
            all.add(
                    new Unfinished(
                            first,
                            run.last,
                            deliveries,
                            continues ? longestMs : delayMs,
                            isArchiving,
                            isInOrder,
                            run.reason));
        }
        return all;
    }

    List<SharePartition.Archiving> archiving(int max, String usualReason) {
        List<SharePartition.Archiving> found = new ArrayList<>();
        for (var each = archiving.values().iterator(); each.hasNext() && found.size() < max; ) {
            Run run = each.next();
            for (long offset = run.first; offset <= run.last && found.size() < max; offset++) {
                found.add(
                        new SharePartition.Archiving(
                                offset,
                                run.deliveries,
                                Objects.requireNonNullElse(run.reason, usualReason)));
            }
        }
        return found;
    }

    int blockedRecords() {
        return records - readyRecords - acquiredRecords - delayedRecords - archivingRecords;
    }

    /**
     * @param dueEnd records from this offset to {@code endOffset} are waiting for the delivery
     *     delay
     */
    QueueCounts counts(
            Totals totals,
            long frontier,
            int leaderEpoch,
            long dueEnd,
            long endOffset,
            long oldestMs,
            @Nullable String problem) {
        long unread = Math.max(0, endOffset - frontier);
        long young = Math.clamp(endOffset - dueEnd, 0, unread);

        return new QueueCounts(
                leaderEpoch,
                startOffset(frontier),
                readyRecords + unread - young,
                acquiredRecords,
                delayedRecords + young,
                blockedRecords() + backlogs.records,
                archivingRecords,
                oldestMs,
                totals.accepted(),
                totals.deadLettered(),
                totals.discarded(),
                totals.lostOffsets(),
                problem);
    }
}
