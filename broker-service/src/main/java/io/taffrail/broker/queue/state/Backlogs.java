package io.taffrail.broker.queue.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The keys whose later records wait in the log instead of in memory. All records of such a key,
 * from the start of its backlog to the frontier, are unfinished and untracked.
 */
final class Backlogs {

    private static final Comparator<Backlog> BY_START =
            Comparator.<Backlog>comparingLong(each -> each.startOffset)
                    .thenComparingLong(each -> each.key);

    static final class Backlog {
        final long key;
        long startOffset;

        /** An estimate, and at least 1: only reading the log shows that none is left. */
        long records;

        private Backlog(long key, long startOffset) {
            this.key = key;
            this.startOffset = startOffset;
        }

        /** An estimate, and at least 1, which assumes that the records are evenly spaced. */
        long recordsBefore(long offset, long frontier) {
            double share =
                    Math.min(
                            1, (double) (offset - startOffset) / (double) (frontier - startOffset));
            return (long) Math.ceil(share * (double) records);
        }
    }

    private final Map<Long, Backlog> byKey = new HashMap<>();
    private final TreeSet<Backlog> all = new TreeSet<>(BY_START);

    /** Those whose key has no tracked record. */
    final TreeSet<Backlog> due = new TreeSet<>(BY_START);

    long records;

    int size() {
        return byKey.size();
    }

    @Nullable Backlog of(long key) {
        return byKey.isEmpty() ? null : byKey.get(key);
    }

    boolean contains(long key, long offset) {
        return of(key) instanceof Backlog backlog && backlog.startOffset <= offset;
    }

    long startOffset() {
        return all.isEmpty() ? Long.MAX_VALUE : all.first().startOffset;
    }

    /** Adds records of a key, of which the first is at the offset or later. */
    void add(long key, long offset, long count, boolean isDue) {
        Backlog backlog = byKey.get(key);
        if (backlog == null) {
            backlog = new Backlog(key, offset);
            byKey.put(key, backlog);
            all.add(backlog);
        } else if (offset < backlog.startOffset) {
            move(backlog, offset);
        }
        count(backlog, count);
        setDue(key, isDue);
    }

    void count(Backlog backlog, long change) {
        long next = Math.max(1, backlog.records + change);
        records += next - backlog.records;
        backlog.records = next;
    }

    void setDue(long key, boolean isDue) {
        if (of(key) instanceof Backlog backlog) {
            if (isDue) {
                due.add(backlog);
            } else {
                due.remove(backlog);
            }
        }
    }

    /** A backlog ends when its start reaches the frontier. */
    void advance(Backlog backlog, long offset, long frontier) {
        if (offset < frontier) {
            move(backlog, offset);
        } else {
            all.remove(backlog);
            due.remove(backlog);
            byKey.remove(backlog.key);
            records -= backlog.records;
        }
    }

    private void move(Backlog backlog, long offset) {
        all.remove(backlog);
        boolean isDue = due.remove(backlog);
        backlog.startOffset = offset;
        all.add(backlog);
        if (isDue) {
            due.add(backlog);
        }
    }

    List<Backlog> startingIn(long startOffset, long endOffset) {
        return new ArrayList<>(
                all.subSet(
                        new Backlog(Long.MIN_VALUE, startOffset),
                        new Backlog(Long.MIN_VALUE, endOffset)));
    }

    List<Snapshot.KeyBacklog> stored() {
        return all.stream()
                .map(each -> new Snapshot.KeyBacklog(each.key, each.startOffset, each.records))
                .toList();
    }
}
