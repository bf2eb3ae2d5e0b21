package io.taffrail.simulation.compaction;

import static io.taffrail.simulation.compaction.Rows.require;

import io.taffrail.broker.storage.CompactionRules;
import io.taffrail.simulation.compaction.TransactionModel.Standing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** All appended records, and which of them a compacted log may omit. */
final class TableModel {

    private final List<Row> rows = new ArrayList<>();

    /**
     * The last offset of each key that was truncated; older records may have been compacted away
     * because of it.
     */
    private final Map<String, Long> cutOff = new HashMap<>();

    private CompactionRules rules;

    TableModel(CompactionRules rules) {
        this.rules = rules;
    }

    void goBy(CompactionRules next) {
        rules = next;
    }

    void add(Row row) {
        rows.add(row);
    }

    void cutTo(long endOffset) {
        for (Row row : rows) {
            if (row.offset() >= endOffset) {
                cutOff.merge(row.key(), row.offset(), Math::max);
            }
        }
        rows.removeIf(row -> row.offset() >= endOffset);
    }

    /**
     * Verifies the records that a reader gets.
     *
     * @param shown which records are committed
     * @param stopOffset where the reader had to stop
     * @param closedOffset the base offset of the active segment, which loses no records
     */
    void check(
            List<Row> read,
            Standing shown,
            long startOffset,
            long stopOffset,
            long closedOffset,
            long nowMs) {
        shown.checkStop(stopOffset);
        var found = new HashMap<Long, Row>();
        long before = -1;
        for (Row row : read) {
            require(row.offset() > before, "offset " + row.offset() + " comes after " + before);
            before = row.offset();
            found.put(row.offset(), row);
        }
        Map<String, Row> latest = new HashMap<>();
        List<Row> committed =
                rows.stream().filter(row -> shown.shows(row.offset(), stopOffset)).toList();
        committed.forEach(row -> latest.put(row.key(), row));
        for (Row row : committed) {
            Row there = found.remove(row.offset());
            if (row.offset() < startOffset) {
                continue;
            }
            if (there == null) {
                checkMayBeGone(row, latest.get(row.key()), closedOffset, nowMs);
            } else {
                require(there.equals(row), there + " stands where " + row + " was appended");
            }
        }
        require(found.isEmpty(), "records that were never committed: " + found.values());
    }

    private void checkMayBeGone(Row row, Row latest, long closedOffset, long nowMs) {
        require(row.offset() < closedOffset, row + " is gone from the active segment");
        require(
                nowMs - row.timestampMs() >= rules.lagMinMs(),
                row + " is gone before min.compaction.lag.ms");
        boolean hadSuccessor = cutOff.getOrDefault(row.key(), -1L) > row.offset();
        if (row == latest && !hadSuccessor) {
            require(row.isTombstone(), row + " was the latest of its key, and is gone");
            require(
                    nowMs - row.timestampMs() >= rules.tombstoneMs(),
                    row + " is gone before delete.retention.ms");
        }
    }

    /** After two full compactions, there is one record per key and no old tombstone. */
    static void checkIsCompact(List<Row> read, long cleanOffset, long datedOffset) {
        var keys = new HashSet<String>();
        for (Row row : read) {
            if (row.offset() < cleanOffset) {
                require(keys.add(row.key()), row + " stayed beside another of its key");
            }
            boolean isOverdue = row.isTombstone() && row.offset() < datedOffset;
            require(!isOverdue, row + " is still there after its time");
        }
    }
}
