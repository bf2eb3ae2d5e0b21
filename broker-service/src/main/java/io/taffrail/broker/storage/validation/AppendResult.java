package io.taffrail.broker.storage.validation;

import io.taffrail.kernel.fault.Rejected;
import java.util.List;

/** What became of one request of an append. */
public sealed interface AppendResult {

    /**
     * The records are in the log, though perhaps not synced: see {@code LogView.syncedOffset}.
     *
     * @param firstOffset {@link #FORGOTTEN} of a duplicate whose offsets are not known any more
     * @param lastOffset of such a duplicate, an offset that it ends at or before
     * @param logAppendTimeMs the timestamp they were given, or -1 when they keep their own
     * @param isDuplicate the batch had been appended before; the offsets are those of then
     */
    record Appended(
            long firstOffset,
            long lastOffset,
            long logAppendTimeMs,
            long logStartOffset,
            boolean isDuplicate)
            implements AppendResult {

        public static final long FORGOTTEN = -1;
    }

    /** What may yet turn a refusal into an append. */
    enum Awaited {
        NOTHING,
        /** The coordinator confirms that the partition is a part of the producer's transaction. */
        COORDINATOR,
        /** What is registered by now is read. */
        SCHEMAS
    }

    /**
     * Nothing was appended.
     *
     * @param records those at fault, where it is single ones
     * @param awaited after what the same append may come again
     */
    record Refused(Rejected rejected, List<RecordFault> records, Awaited awaited)
            implements AppendResult {

        public Refused(Rejected rejected, List<RecordFault> records) {
            this(rejected, records, Awaited.NOTHING);
        }

        public Refused(Rejected rejected) {
            this(rejected, List.of());
        }

        /** Whether it would be the first batch of a transaction here. */
        public boolean isUnconfirmed() {
            return awaited == Awaited.COORDINATOR;
        }

        /** Whether it has schemas that are not known here, or follows such a batch. */
        public boolean isOfUnknownSchema() {
            return awaited == Awaited.SCHEMAS;
        }
    }
}
