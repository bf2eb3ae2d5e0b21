package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Callbacks for the steps of {@link TransactionBatcher}. Called on the event loop. Each write is
 * completed exactly once.
 */
public interface CommitSteps<W extends WaitingWrite> {

    /**
     * A transactional id was initialized, so its earlier transactions are committed or aborted.
     *
     * @param ready must be run when writes may proceed
     */
    void initialized(Runnable ready);

    /** The number of spare ids that each transactional id can use while it is blocked. */
    int spareIds();

    /** Whether a dequeued write must still be run. If not, it is already complete. */
    boolean isNeeded(W write);

    /** The partition that {@link #last} writes to, or null if it writes nothing. */
    @Nullable TopicPartition lastPartition();

    /**
     * Called when the records of all writes in the group have been written, before the commit.
     *
     * @param positions the record positions of each write
     * @return additional records to write in the same transaction, or null
     */
    @Nullable PartitionRecords last(
            List<W> group, List<RecordPositions> positions, ProducerIdentity producer);

    /**
     * Called when the additional records from {@link #last} have been written.
     *
     * @param mayCommit receives false to retry the writes; they are also retried if it receives no
     *     result
     */
    void confirm(List<W> group, PartitionRecords last, Consumer<Boolean> mayCommit);

    /**
     * @param last the result of {@link #last}
     */
    void committed(List<W> group, List<RecordPositions> positions, @Nullable PartitionRecords last);

    /** No part of the write is committed. */
    void rejected(W write, Rejection why);

    /**
     * It is unknown whether the writes are committed. The next producer identity is initialized
     * only after that is decided.
     */
    void undecided(List<W> group, Rejection why);
}
