package io.taffrail.broker.storage.validation;

import io.taffrail.kernel.fault.Rejection;
import java.util.List;

/** The result of one append request. */
public sealed interface AppendResult {

    /**
     * The records are in the log, but possibly not synced: see {@code LogView.syncedOffset}.
     *
     * @param firstOffset {@link #UNKNOWN_OFFSET} for a transaction marker that the log already has
     * @param lastOffset for such a marker, an offset at or before which it ends
     * @param logAppendTimeMs the timestamp assigned to the records, or -1 if they keep their own
     * @param isDuplicate for a restore, whether a batch was skipped. Otherwise, whether the batch
     *     was appended earlier; the offsets are then the original ones
     * @param newRecords how many records the request added to the log
     * @param restoredBytes for a restore, the size of the batches that were not skipped
     */
    record Appended(
            long firstOffset,
            long lastOffset,
            long logAppendTimeMs,
            long logStartOffset,
            boolean isDuplicate,
            long newRecords,
            int restoredBytes)
            implements AppendResult {

        public static final long UNKNOWN_OFFSET = -1;

        /** For a batch with a record at each offset. */
        public Appended(
                long firstOffset,
                long lastOffset,
                long logAppendTimeMs,
                long logStartOffset,
                boolean isDuplicate) {
            this(
                    firstOffset,
                    lastOffset,
                    logAppendTimeMs,
                    logStartOffset,
                    isDuplicate,
                    isDuplicate ? 0 : lastOffset - firstOffset + 1,
                    0);
        }
    }

    /** The event after which a rejected append may still succeed. */
    enum Awaited {
        NOTHING,
        /** The coordinator confirms that the partition is part of the producer's transaction. */
        COORDINATOR,
        /** The broker catches up with the schema registry. */
        SCHEMAS
    }

    /**
     * Nothing was appended.
     *
     * @param records the invalid records, if the rejection concerns individual ones
     * @param awaited the event after which the append may be retried
     */
    record Rejected(Rejection rejected, List<RecordFault> records, Awaited awaited)
            implements AppendResult {

        public Rejected(Rejection rejection, List<RecordFault> records) {
            this(rejection, records, Awaited.NOTHING);
        }

        public Rejected(Rejection rejection) {
            this(rejection, List.of());
        }

        /** Whether the batch would start a transaction in this partition and needs confirmation. */
        public boolean isUnconfirmed() {
            return awaited == Awaited.COORDINATOR;
        }

        /**
         * Whether the batch has schemas that this broker does not know, or follows such a batch.
         */
        public boolean hasUnknownSchema() {
            return awaited == Awaited.SCHEMAS;
        }
    }
}
