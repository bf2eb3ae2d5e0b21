package io.taffrail.gateway.dashboard;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** JSON views of open transactions. Offsets, counts and producer ids are strings. */
public final class TransactionViews {

    private TransactionViews() {}

    /**
     * Open transactions, the oldest first.
     *
     * @param heldBack the partitions in which {@code read_committed} consumers cannot read to the
     *     end
     * @param heldBackRecords the total number of offsets that they cannot read
     */
    public record TransactionPage(
            int total, int heldBack, String heldBackRecords, List<OpenTransaction> items) {}

    /**
     * @param id null if no coordinator tracks the transaction, so that it will never complete
     * @param state as Kafka names it
     * @param startMs when it began; without a coordinator, when its last record was written
     * @param timeoutMs the time after which its coordinator aborts it, or null
     */
    public record OpenTransaction(
            @Nullable String id,
            String producerId,
            int producerEpoch,
            String state,
            long startMs,
            @Nullable Integer timeoutMs,
            List<HeldPartition> partitions) {}

    /**
     * A partition of a transaction.
     *
     * @param startOffset the offset of the transaction's first record; null if it has none, or the
     *     leader does not respond
     * @param records the offsets that {@code read_committed} consumers cannot read yet; null if the
     *     leader does not respond
     */
    public record HeldPartition(
            String topic, int partition, @Nullable String startOffset, @Nullable String records) {}
}
