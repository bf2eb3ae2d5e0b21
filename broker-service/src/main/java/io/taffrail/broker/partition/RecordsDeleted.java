package io.taffrail.broker.partition;

import io.taffrail.broker.partition.LeaderAccess.Granted;
import io.taffrail.broker.partition.LeaderAccess.Impaired;
import io.taffrail.broker.partition.LeaderAccess.NotLeading;
import io.taffrail.broker.replication.LeaderState;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;

/** The outcome of deleting records: the new start of the log, or why it stayed as it was. */
public sealed interface RecordsDeleted {

    record Done(long logStartOffset) implements RecordsDeleted {}

    record Not(Rejected rejected) implements RecordsDeleted {}

    /**
     * @param offset where the log is to begin: at most the high watermark, or -1 for just that
     */
    static RecordsDeleted before(PartitionId id, LeaderAccess access, long offset) {
        return switch (access) {
            case Granted(LeaderState state, PartitionLog log) ->
                    before(id, log, offset, state.highWatermark());
            case NotLeading(Rejected refusal) -> new Not(refusal);
            case Impaired(Rejected refusal) -> new Not(refusal);
        };
    }

    private static RecordsDeleted before(
            PartitionId id, PartitionLog log, long offset, long highWatermark) {
        boolean isOnlyCompacted = log.config().isCompacted() && !log.config().isDeleted();
        if (isOnlyCompacted) {
            return new Not(
                    new Rejected(
                            Rejection.POLICY_VIOLATION,
                            "records of %s cannot be deleted by their offset, since its cleanup.policy is compact: write a tombstone for each key, or add delete to the policy"
                                    .formatted(id)));
        }
        long wanted = offset == -1 ? highWatermark : offset;
        if (wanted < 0 || wanted > highWatermark) {
            return new Not(
                    new Rejected(
                            Rejection.OFFSET_OUT_OF_RANGE,
                            "offset %d of %s is outside of 0 to its high watermark %d"
                                    .formatted(wanted, id, highWatermark)));
        }
        log.deleteRecordsBefore(wanted);
        return new Done(log.view().logStartOffset());
    }
}
