package io.taffrail.gateway.transaction;

import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.Rejected;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the owner of writes does at the steps of {@link GroupCommit}. Called on the loop; each write
 * gets to its end once.
 */
public interface CommitSteps<W extends WaitingWrite> {

    /**
     * A transactional id was initialized: its earlier transactions are committed or aborted.
     *
     * @param ready to be run when writes may go on
     */
    void begun(Runnable ready);

    /** How many more ids each transactional id has, for the time that it is blocked. */
    int spareIds();

    /**
     * Whether a write that comes to its turn is still to be carried out. One that is not has
     * reached its end.
     */
    boolean isNeeded(W write);

    /** Where {@link #last} writes to, or null when it writes nothing. */
    @Nullable TopicPartition lastPartition();

    /**
     * All records are written.
     *
     * @param places where those of each write are
     * @return what is to be written beside them in the same transaction, or null
     */
    @Nullable PartitionRecords last(List<W> group, List<Places> places, ProducerIdentity producer);

    /**
     * The last records are written.
     *
     * @param mayCommit receives false to run the writes again; so does the lack of a result
     */
    void confirm(List<W> group, PartitionRecords last, Consumer<Boolean> mayCommit);

    /**
     * @param last what {@link #last} gave
     */
    void committed(List<W> group, List<Places> places, @Nullable PartitionRecords last);

    /** Nothing of it is committed. */
    void refused(W write, Rejected why);

    /**
     * Whether they are committed is not known. The next identity is begun after that is decided.
     */
    void undecided(List<W> group, Rejected why);
}
