package io.taffrail.gateway.schedule;

import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.records.ScheduledRecord;

/** One record of a schedule's log. */
record Change(Kind kind, long dueMs, long offset, KeyHash key) {

    enum Kind {
        VALUE,
        TOMBSTONE,
        RELEASE,
        CANCELLATION
    }

    /**
     * The record must have a key. One without a valid time is due at once, and is then reported as
     * failed.
     */
    static Change of(BatchReader record) {
        return record.valueLength() >= 0
                ? new Change(
                        Kind.VALUE,
                        Math.max(0, ScheduledRecord.dueMs(record)),
                        record.offset(),
                        KeyHash.of(record))
                : new Change(
                        ScheduledRecord.isCancellation(record)
                                ? Kind.CANCELLATION
                                : ScheduledRecord.isRelease(record) ? Kind.RELEASE : Kind.TOMBSTONE,
                        0,
                        record.offset(),
                        KeyHash.of(record));
    }
}
