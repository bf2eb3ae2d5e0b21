package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.WriteOperation.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Checks the updates of a table: each stored one has replaced the record that its client read, and
 * each read has seen the updates that were acknowledged before it.
 */
final class TableChecker {

    private static final long ABSENT = -1;

    /**
     * A read, and the conditional write that followed it.
     *
     * @param offset the offset of the record that was read, or -1 if there was none
     * @param update the value of the write
     */
    record Lookup(String key, long startNs, long offset, String update) {}

    private TableChecker() {}

    static void check(ClientHistory history, List<Lookup> lookups, CheckResult result) {
        Map<String, Lookup> byUpdate = new HashMap<>();
        lookups.forEach(each -> byUpdate.put(each.update(), each));
        checkUpdates(history.log(), byUpdate, result);

        Map<String, NavigableMap<Long, Long>> acknowledgedNs = new HashMap<>();
        for (WriteOperation each : history.operations()) {
            Lookup lookup = byUpdate.get(each.value());
            if (lookup != null && each.outcome() == Outcome.OK) {
                acknowledgedNs
                        .computeIfAbsent(lookup.key(), _ -> new TreeMap<>())
                        .put(each.offset(), each.endNs());
            }
        }
        for (Lookup each : lookups) {
            var newer =
                    acknowledgedNs
                            .getOrDefault(each.key(), new TreeMap<>())
                            .tailMap(each.offset(), false);
            if (newer.values().stream().anyMatch(atNs -> atNs - each.startNs() < 0)) {
                result.add(
                        Violation.STALE, each + " missed an acknowledged update", each.startNs());
            }
        }
    }

    private static void checkUpdates(
            List<ReadRecord> log, Map<String, Lookup> byUpdate, CheckResult result) {
        Map<String, Long> latest = new HashMap<>();
        for (ReadRecord record : log) {
            Lookup lookup = byUpdate.get(record.value());
            if (lookup == null) {
                // The record belongs to a producer of other keys.
                continue;
            }
            long replaced = latest.getOrDefault(lookup.key(), ABSENT);
            latest.put(lookup.key(), record.offset());
            if (replaced != lookup.offset()) {
                result.add(
                        Violation.LOST_UPDATE,
                        lookup + " replaced offset " + replaced,
                        lookup.startNs());
            }
        }
    }
}
