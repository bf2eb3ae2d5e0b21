package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.Committer;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a transaction was not committed.
 *
 * @param partition the partition that could not be written to, or null
 * @param committer the committer whose offsets could not be committed, or null
 */
public record TransactionFailure(
        Rejection why, @Nullable TopicPartition partition, @Nullable Committer committer) {

    /** What a rejection means for the transaction. */
    enum Kind {
        /** The same request may succeed when retried. */
        RETRIABLE,
        /**
         * The transaction or its producer is no longer valid. Its writes may be retried in another
         * transaction.
         */
        OF_TRANSACTION,
        /** The write will never be accepted. */
        FINAL
    }

    /** A failure of the coordinator, or of the transaction as a whole. */
    public static TransactionFailure ofAll(Rejection why) {
        return new TransactionFailure(why, null, null);
    }

    static TransactionFailure ofUnwritable(TopicPartition partition) {
        String detail =
                "partition "
                        + partition
                        + " has no leader or too few in-sync replicas, or was deleted: start its brokers, and retry";
        return new TransactionFailure(
                new Rejection(ErrorCode.LEADER_NOT_AVAILABLE, detail), partition, null);
    }

    Kind kind() {
        return kind(why.reason());
    }

    static Kind kind(ErrorCode reason) {
        return switch (reason) {
            case PRODUCER_FENCED,
                    INVALID_PRODUCER_EPOCH,
                    INVALID_PRODUCER_ID_MAPPING,
                    UNKNOWN_PRODUCER_ID,
                    OUT_OF_ORDER_SEQUENCE_NUMBER,
                    DUPLICATE_SEQUENCE_NUMBER,
                    INVALID_TXN_STATE,
                    TRANSACTION_ABORTABLE,
                    TRANSACTION_COORDINATOR_FENCED,
                    TRANSACTIONAL_ID_NOT_FOUND ->
                    Kind.OF_TRANSACTION;
            default -> reason.isRetriable() ? Kind.RETRIABLE : Kind.FINAL;
        };
    }

    boolean concerns(AtomicWrite write) {
        return partition == null && committer == null
                || committer != null
                        && write.nextOffsets().containsKey(committer.group())
                        && write.committer(committer.group()).equals(committer)
                || !recordsOf(write).isEmpty();
    }

    /** The rejection for one write, which identifies its rejected records. */
    public Rejection of(AtomicWrite write) {
        List<String> records = recordsOf(write);
        if (records.isEmpty() || write.records().size() == 1) {
            return why;
        }
        String which =
                records.size() == 1
                        ? "record " + records.getFirst()
                        : "one of the records " + String.join(", ", records);
        return new Rejection(
                why.reason(),
                which
                        + " for "
                        + partition
                        + " failed, so no records were written: "
                        + why.message(),
                why.waitMs());
    }

    /** The indexes of the write's first records for the partition. */
    private List<String> recordsOf(AtomicWrite write) {
        int namedMax = 10;
        List<String> records = new ArrayList<>();
        for (int i = 0; i < write.records().size() && records.size() <= namedMax; i++) {
            if (write.records().get(i).partition().equals(partition)) {
                records.add(records.size() == namedMax ? ".." : Integer.toString(i));
            }
        }
        return records;
    }
}
