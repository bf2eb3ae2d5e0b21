package io.taffrail.simulation.transaction;

import io.taffrail.simulation.cluster.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The outcomes that clients know for their transactions, and the records that {@code
 * read_committed} consumers have seen. No record may be visible unless its client requested a
 * commit. At the end, each transaction and its offset commit are visible completely or not at all.
 */
final class TransactionLedger {

    /** The outcome as known to the client. */
    enum Outcome {
        NOT_COMMITTED,
        /** The client requested a commit and got no response. */
        UNKNOWN,
        COMMITTED
    }

    private final Map<Long, Entry> entries = new TreeMap<>();

    /** One transaction. Its number is larger than those of earlier ones of the same id. */
    static final class Entry {
        private final long number;
        private final String transactionalId;
        private final List<Long> written = new ArrayList<>();
        private final Map<Long, Integer> seen = new HashMap<>();
        private Outcome outcome = Outcome.NOT_COMMITTED;
        private boolean hasOffset;

        private Entry(long number, String transactionalId) {
            this.number = number;
            this.transactionalId = transactionalId;
        }

        long number() {
            return number;
        }

        /** The value of the next record, which identifies it to readers. */
        long nextValue() {
            long value = number << 16 | written.size();
            written.add(value);
            return value;
        }

        void commitsOffset() {
            hasOffset = true;
        }

        void outcome(Outcome known) {
            outcome = known;
        }

        @Override
        public String toString() {
            return "transaction %d of %s (%s, %d of %d records seen)"
                    .formatted(number, transactionalId, outcome, seen.size(), written.size());
        }
    }

    Entry begin(String transactionalId) {
        var entry = new Entry(entries.size() + 1L, transactionalId);
        entries.put(entry.number, entry);
        return entry;
    }

    /** Checks a value that a {@code read_committed} consumer has received. */
    void onSeen(long value, int partition, long offset) {
        Entry entry = entries.get(value >> 16);
        if (entry == null || !entry.written.contains(value)) {
            throw new Violation("%d at %d-%d was never written", value, partition, offset);
        }
        if (entry.outcome == Outcome.NOT_COMMITTED) {
            throw new Violation(
                    "partition %d shows a record of %s at offset %d, which was not committed",
                    partition, entry, offset);
        }
        if (entry.seen.put(value, partition) != null) {
            throw new Violation(
                    "partition %d shows a record of %s at offset %d twice",
                    partition, entry, offset);
        }
    }

    /** A transaction commits its own number as the offset. */
    void onOffsetSeen(long number) {
        Entry entry = entries.get(number);
        if (entry == null || entry.outcome == Outcome.NOT_COMMITTED) {
            throw new Violation(
                    "a group has the offset of transaction %d, which was not committed", number);
        }
    }

    /** Runs the final check, after all transactions have ended and readers have reached the end. */
    void check(Map<String, Long> offsets) {
        Map<String, Long> expected = new HashMap<>();
        for (Entry entry : entries.values()) {
            boolean isThere = !entry.seen.isEmpty();
            boolean isWhole = entry.seen.size() == entry.written.size();
            if (isThere && !isWhole || entry.outcome == Outcome.COMMITTED && !isWhole) {
                throw new Violation("%s is seen in part", entry);
            }
            if (isThere && entry.hasOffset) {
                expected.put(entry.transactionalId, entry.number);
            }
        }
        if (!expected.equals(offsets)) {
            throw new Violation(
                    "groups have committed %s, and their transactions %s", offsets, expected);
        }
    }

    /** The number of transactions that readers see as committed. */
    long committedCount() {
        return entries.values().stream().filter(each -> !each.seen.isEmpty()).count();
    }

    long count() {
        return entries.size();
    }
}
