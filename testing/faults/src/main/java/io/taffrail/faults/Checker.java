package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.WriteOperation.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the history of a topic that is not compacted. The {@link ClientHistory#FINAL} reader must
 * have read every partition to its end after the cluster recovered, and purged records before their
 * purge. Pure.
 */
final class Checker {

    private final ClientHistory history;
    private final CheckResult result = new CheckResult();

    private final Map<Place, String> values = new HashMap<>();
    private final Map<String, List<Place>> places = new HashMap<>();

    private record Place(int partition, long offset) {
        @Override
        public String toString() {
            return partition + "@" + offset;
        }
    }

    private Checker(ClientHistory history) {
        this.history = history;
    }

    static CheckResult check(ClientHistory history) {
        var checker = new Checker(history.ofClients(false));
        checker.readTheLog();
        checker.checkOperations();
        checker.checkOrder();
        if (history.hasAtomicClients()) {
            AtomicChecker.check(history.ofClients(true), checker.result);
        } else {
            checker.checkConsecutive();
        }
        ReaderChecker.check(history, _ -> true, checker.result);
        return checker.result;
    }

    /** A read of the whole log must return all records that were acknowledged before it started. */
    static void checkReadable(
            ClientHistory history, long startNs, List<ReadRecord> read, CheckResult result) {
        Set<String> found = new HashSet<>();
        read.forEach(each -> found.add(each.partition() + "/" + each.value()));
        for (WriteOperation each : history.operations()) {
            if (each.outcome() == Outcome.OK
                    && each.endNs() < startNs
                    && !history.isPurged(each.partition(), each.offset())
                    && !found.contains(each.partition() + "/" + each.value())) {
                result.add(Violation.LOST, each + " cannot be read", startNs);
            }
        }
    }

    private void readTheLog() {
        for (ReadRecord each : history.log()) {
            var place = new Place(each.partition(), each.offset());
            values.put(place, each.value());
            places.computeIfAbsent(each.value(), value -> new ArrayList<>()).add(place);
            if (!history.wasSent(each.value())) {
                result.add(Violation.INVENTED, each.value() + " at " + place, each.atNs());
            }
        }
    }

    /** Without transaction markers, every offset has a record. */
    private void checkConsecutive() {
        Map<Integer, Long> next = new HashMap<>();
        for (ReadRecord each : history.log()) {
            if (each.offset() > next.getOrDefault(each.partition(), 0L)) {
                result.add(
                        Violation.SKIPPED,
                        "the log has a gap before " + each.describe(),
                        each.atNs());
            }
            next.put(each.partition(), each.offset() + 1);
        }
    }

    private void requireSame(Place place, String value, String who, long atNs) {
        String inLog = values.get(place);
        if (!value.equals(inLog)) {
            result.add(
                    Violation.INCONSISTENT,
                    "%s %s at %s, where the log has %s".formatted(who, value, place, inLog),
                    atNs);
        }
    }

    private void checkOperations() {
        for (WriteOperation each : history.operations()) {
            List<Place> found = places.getOrDefault(each.value(), List.of());
            if (each.outcome() == Outcome.OK) {
                if (found.isEmpty()) {
                    result.add(Violation.LOST, each + " was acknowledged", each.endNs());
                } else {
                    requireSame(
                            acknowledged(each),
                            each.value(),
                            each.client() + " was told of",
                            each.endNs());
                }
            }
            if (found.size() > 1 && !each.mayRepeat()) {
                result.add(Violation.DUPLICATED, each.value() + " at " + found, each.endNs());
            }
        }
    }

    /** Each client sends its records in order. Only the first copy of a record counts. */
    private void checkOrder() {
        Map<String, List<WriteOperation>> byClient = new TreeMap<>();
        for (WriteOperation each : history.operations()) {
            if (each.outcome() == Outcome.OK && places.containsKey(each.value())) {
                byClient.computeIfAbsent(
                                each.client() + "[" + each.partition() + "]",
                                client -> new ArrayList<>())
                        .add(each);
            }
        }
        byClient.forEach((client, all) -> {
            all.sort(Comparator.comparingLong(WriteOperation::number));
            long before = -1;
            for (WriteOperation each : all) {
                long offset = firstOffset(each);
                if (offset < before) {
                    result.add(
                            Violation.REORDERED,
                            "%s: %s at %d, behind %d".formatted(client, each, offset, before),
                            each.endNs());
                }
                before = Math.max(before, offset);
            }
        });
    }

    /**
     * The position of an acknowledged record: the acknowledged offset, or that of its first copy in
     * the log if the response has no offset.
     */
    private Place acknowledged(WriteOperation operation) {
        long offset = operation.offset() >= 0 ? operation.offset() : firstOffset(operation);
        return new Place(operation.partition(), offset);
    }

    private long firstOffset(WriteOperation operation) {
        return places.getOrDefault(operation.value(), List.of()).stream()
                .filter(place -> place.partition() == operation.partition())
                .mapToLong(Place::offset)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
