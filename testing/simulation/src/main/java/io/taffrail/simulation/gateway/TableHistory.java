package io.taffrail.simulation.gateway;

import io.taffrail.protocol.records.BatchReader;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.gateway.WriteLedger.Place;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The operations on a table, and the check that they are linearizable. The log gives the order of
 * each key's writes, so the check only has to find a linearization point for each write that is
 * consistent with all operations.
 */
final class TableHistory {

    /** Used in place of a write id when the key has no record. */
    static final long ABSENT = -1;

    private final List<Operation> operations = new ArrayList<>();

    /** One request. The record of a write carries its id. */
    static final class Operation {
        final int id;
        final String key;
        final long startNs;
        private long endNs = Long.MAX_VALUE;
        private final boolean isDelete;

        /** The write that a conditional write may replace. */
        private @Nullable Long expected;

        /** The write that a read returned, or that made a conditional write fail. */
        private @Nullable Long seen;

        /** Whether the response says that nothing was written. */
        private boolean isNotWritten;

        private @Nullable Place acknowledged;

        private Operation(int id, String key, long startNs, boolean isDelete) {
            this.id = id;
            this.key = key;
            this.startNs = startNs;
            this.isDelete = isDelete;
        }

        boolean isDelete() {
            return isDelete;
        }

        void expect(long writeId) {
            expected = writeId;
        }

        boolean expects(long writeId) {
            return expected != null && expected == writeId;
        }

        void onNotWritten() {
            isNotWritten = true;
        }

        void onRead(long writeId, long nowNs) {
            seen = writeId;
            endNs = nowNs;
        }

        void onWritten(Place place, long nowNs) {
            acknowledged = place;
            endNs = nowNs;
        }

        @Override
        public String toString() {
            return "operation %d on key %s (%d to %d ns)".formatted(id, key, startNs, endNs);
        }
    }

    /** A record of the log. */
    record Stored(long id, String key) {
        static Stored of(BatchReader record) {
            var key =
                    StandardCharsets.UTF_8.decode(Objects.requireNonNull(record.key()).duplicate());
            return new Stored(record.timestamp(), key.toString());
        }
    }

    Operation begin(String key, long nowNs, boolean isDelete) {
        var operation = new Operation(operations.size(), key, nowNs, isDelete);
        operations.add(operation);
        return operation;
    }

    long conditionalWrites() {
        return operations.stream()
                .filter(each -> each.expected != null && each.acknowledged != null)
                .count();
    }

    void check(Map<Place, Stored> log) {
        Map<Long, Place> places = new HashMap<>();
        Map<String, List<Operation>> writes = new HashMap<>();
        for (var each :
                log.entrySet().stream()
                        .sorted(Comparator.comparingLong(entry -> entry.getKey().offset()))
                        .toList()) {
            Operation write = operations.get((int) each.getValue().id());
            if (places.put((long) write.id, each.getKey()) != null) {
                throw new Violation("%s is stored twice", write);
            }
            if (write.isNotWritten || !write.key.equals(each.getValue().key())) {
                throw new Violation(
                        "%s must not be stored under key %s", write, each.getValue().key());
            }
            writes.computeIfAbsent(write.key, _ -> new ArrayList<>()).add(write);
        }
        Map<String, List<Operation>> reads = new TreeMap<>();
        for (Operation each : operations) {
            if (each.acknowledged != null
                    && !each.acknowledged.equals(places.get((long) each.id))) {
                throw new Violation(
                        "%s was acknowledged at %s, and is not there", each, each.acknowledged);
            }
            List<Operation> ofKey = reads.computeIfAbsent(each.key, _ -> new ArrayList<>());
            if (each.seen != null) {
                ofKey.add(each);
            }
        }
        reads.forEach(
                (key, ofKey) -> new Register(writes.getOrDefault(key, List.of())).check(ofKey));
    }

    /**
     * The states of one key. State 0 is absent, and state {@code i + 1} follows write {@code i}.
     */
    private static final class Register {

        private final List<Operation> writes;
        private final List<Long> states = new ArrayList<>(List.of(ABSENT));

        /** The earliest possible start time of each state. */
        private final long[] beginNs;

        Register(List<Operation> writes) {
            this.writes = writes;
            this.beginNs = new long[writes.size() + 1];
            for (Operation write : writes) {
                if (write.expected != null && !write.expected.equals(states.getLast())) {
                    throw new Violation(
                            "%s expected write %d, and replaced write %d",
                            write, write.expected, states.getLast());
                }
                notBefore(states.size(), write.startNs);
                states.add(write.isDelete ? ABSENT : write.id);
            }
        }

        void check(List<Operation> reads) {
            List<Operation> absent = new ArrayList<>();
            for (Operation read : reads) {
                if (Long.valueOf(ABSENT).equals(read.seen)) {
                    absent.add(read);
                } else if (!states.contains(read.seen)) {
                    throw new Violation(
                            "%s saw write %s, which the key never had",
                            read, String.valueOf(read.seen));
                } else {
                    lastsUntil(states.indexOf(read.seen), read);
                }
            }
            // Several states may be absent. Choosing the latest possible one delays the fewest
            // writes.
            absent.sort(Comparator.comparingLong(read -> read.endNs));
            for (Operation read : absent) {
                int state = states.size() - 1;
                while (states.get(state) != ABSENT || beginNs[state] > read.endNs) {
                    state--;
                }
                lastsUntil(state, read);
            }
            for (int i = 0; i < writes.size(); i++) {
                requireBegun(i + 1, writes.get(i), reads);
            }
            for (Operation read : reads) {
                requireBegun(states.indexOf(read.seen), read, reads);
            }
        }

        private void lastsUntil(int state, Operation read) {
            notBefore(state + 1, read.startNs);
        }

        private void notBefore(int state, long timeNs) {
            for (int i = state; i < beginNs.length; i++) {
                beginNs[i] = Math.max(beginNs[i], timeNs);
            }
        }

        private void requireBegun(int state, Operation operation, List<Operation> reads) {
            if (beginNs[state] > operation.endNs) {
                throw new Violation(
                        "%s had ended before %s",
                        operation,
                        reads.stream()
                                .filter(read -> read.startNs == beginNs[state])
                                .map(read ->
                                        read
                                                + ", which saw "
                                                + (Long.valueOf(ABSENT).equals(read.seen)
                                                        ? "no record"
                                                        : "the older write " + read.seen))
                                .findFirst()
                                .orElse("a write that is before it in the log"));
            }
        }
    }
}
