package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.WriteOperation.Outcome;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Checks transactions, keyed writes and conditional writes against the committed records: each is
 * stored at most once and as a whole, at the acknowledged offsets, and not at all if it was
 * rejected.
 */
final class AtomicChecker {

    /** A transaction writes the same value to this many partitions. */
    static final int PARTITIONS = RecordedLoad.PARTITIONS;

    private AtomicChecker() {}

    static void check(ClientHistory history, CheckResult result) {
        Map<String, List<ReadRecord>> stored =
                history.log().stream().collect(Collectors.groupingBy(ReadRecord::value));
        stored.forEach((value, records) -> checkStored(history, value, records, result));
        for (WriteOperation each : history.operations()) {
            List<ReadRecord> records = stored.getOrDefault(each.value(), List.of());
            if (each.outcome() == Outcome.OK && records.isEmpty()) {
                result.add(Violation.LOST, each + " was acknowledged", each.endNs());
            } else if (each.outcome() == Outcome.OK
                    ? records.stream().noneMatch(record -> isAt(each, record))
                    : each.outcome() == Outcome.FAILED && !records.isEmpty()) {
                result.add(Violation.INCONSISTENT, each + " is stored as " + records, each.endNs());
            }
        }
    }

    private static void checkStored(
            ClientHistory history, String value, List<ReadRecord> records, CheckResult result) {
        int wanted = value.startsWith(HttpLoad.TRANSACTION) ? PARTITIONS : 1;
        long partitions = records.stream().map(ReadRecord::partition).distinct().count();
        long atNs = records.getFirst().atNs();
        if (!history.wasSent(value)) {
            result.add(Violation.INVENTED, records.toString(), atNs);
        } else if (records.size() > Math.min(wanted, partitions)) {
            result.add(Violation.DUPLICATED, records.toString(), atNs);
        } else if (partitions < wanted) {
            result.add(Violation.PARTIAL, records.toString(), atNs);
        }
    }

    private static boolean isAt(WriteOperation operation, ReadRecord record) {
        return record.partition() == operation.partition() && record.offset() == operation.offset();
    }
}
