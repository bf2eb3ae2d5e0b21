package io.taffrail.gateway.schedule;

import io.taffrail.gateway.schedule.Entry.State;
import io.taffrail.kernel.runtime.Backoff;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when failed records are tried again. A broker rejects a whole batch for one record, and
 * if it does not name that record, the batch is tried in halves. Deterministic, without I/O.
 */
final class Retries {

    private static final Backoff PAUSES = new Backoff(5_000, 300_000);
    private static final int PAGE_RECORDS = 4_096;
    private static final int REASONS_MAX = 1_000;

    private final DueIndex index;
    private final Deque<List<Entry>> groups = new ArrayDeque<>();
    private final SequencedMap<Long, String> reasons = new LinkedHashMap<>();

    /** How far a pass over all failed records has come; null between two passes. */
    private @Nullable Entry position;

    private int passes;
    private long nextPassMs = Long.MAX_VALUE;

    Retries(DueIndex index) {
        this.index = index;
    }

    /** A record has failed for a reason of its own. */
    void fail(Entry entry, long nowMs) {
        index.move(entry, State.FAILED);
        if (nextPassMs == Long.MAX_VALUE) {
            nextPassMs = nowMs + PAUSES.delayMs(passes + 1);
        }
    }

    /** A broker has rejected at least one of these records. */
    void reject(List<Entry> entries, boolean isRetry, String why, long nowMs) {
        entries.forEach(entry -> fail(entry, nowMs));
        if (entries.size() == 1) {
            reasons.putLast(entries.getFirst().offset(), why);
            if (reasons.size() > REASONS_MAX) {
                reasons.pollFirstEntry();
            }
        } else if (isRetry || groups.isEmpty()) {
            putBack(entries.subList(entries.size() / 2, entries.size()));
            putBack(entries.subList(0, entries.size() / 2));
        } else {
            // The next pass finds them, so they need no memory here.
            retryAll(nowMs);
        }
    }

    /** They are the next group. */
    void putBack(List<Entry> entries) {
        if (!entries.isEmpty()) {
            groups.push(List.copyOf(entries));
        }
    }

    /** The topic has changed, and may accept them now. */
    void retryAll(long nowMs) {
        passes = 0;
        nextPassMs = nowMs;
    }

    boolean isDue(long nowMs) {
        return !groups.isEmpty() || position != null || nowMs >= nextPassMs;
    }

    /** The failed records to try now; may be empty. */
    List<Entry> next(long nowMs) {
        if (!groups.isEmpty()) {
            return groups.pop().stream().filter(index::has).toList();
        }
        Entry from = position;
        if (from == null) {
            from = Entry.before(State.FAILED);
            passes = index.count(State.FAILED) == 0 ? 0 : passes + 1;
            nextPassMs = Long.MAX_VALUE;
        }
        List<Entry> page =
                index.count(State.FAILED) == 0
                        ? List.of()
                        : index.after(from, PAGE_RECORDS).stream()
                                .takeWhile(entry -> entry.state() == State.FAILED)
                                .toList();
        position = page.size() < PAGE_RECORDS ? null : page.getLast();
        return page;
    }

    /** Why a broker has rejected the record. */
    String reason(Entry entry) {
        return reasons.getOrDefault(
                entry.offset(),
                "the topic rejected the record or its batch, and it is tried again");
    }
}
