package io.taffrail.broker.logdirs;

import io.taffrail.broker.storage.log.RecoveryReport;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Aggregates the recovery reports of all logs into a one-line summary. Thread-safe. */
public final class RecoverySummary {

    private static final Logger LOG = LoggerFactory.getLogger(RecoverySummary.class);

    private final List<RecoveryReport> eventful = new ArrayList<>();
    private int checkedLogs;
    private long checkedBytes;
    private long truncatedBytes;
    private int rebuiltIndexes;

    synchronized void add(RecoveryReport report) {
        checkedLogs += report.wasClean() ? 0 : 1;
        checkedBytes += report.bytesChecked();
        truncatedBytes += report.bytesTruncated();
        rebuiltIndexes += report.indexesRebuilt();
        if (!report.isUneventful()) {
            eventful.add(report);
            LOG.warn("{}", report.describe());
        }
    }

    /**
     * For example: recovered 3 logs: checked 1024 bytes, truncated 17 torn bytes, rebuilt 2
     * indexes.
     */
    public synchronized String describe() {
        return "recovered %d logs: checked %d bytes, truncated %d torn bytes, rebuilt %d indexes"
                .formatted(checkedLogs, checkedBytes, truncatedBytes, rebuiltIndexes);
    }

    public synchronized List<RecoveryReport> eventful() {
        return List.copyOf(eventful);
    }
}
