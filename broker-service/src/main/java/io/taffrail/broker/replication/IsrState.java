package io.taffrail.broker.replication;

import io.taffrail.kernel.metadata.PartitionImage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The ISR as the controller has decided it, and as the leader has proposed it. While a proposal is
 * undecided, both count: every replica that may be in the ISR, whether joining or leaving, must
 * have all acknowledged records (KIP-497).
 */
final class IsrState {

    private int partitionEpoch;
    private List<Integer> decided;
    private @Nullable List<Integer> proposed;

    IsrState(PartitionImage image) {
        this.partitionEpoch = image.partitionEpoch();
        this.decided = image.isr();
    }

    int partitionEpoch() {
        return partitionEpoch;
    }

    List<Integer> decided() {
        return decided;
    }

    boolean isUndecided() {
        return proposed != null;
    }

    /** Whether that replica may be in the ISR, and so could be elected. */
    boolean mayContain(int replicaId) {
        List<Integer> wanted = proposed;
        return decided.contains(replicaId) || wanted != null && wanted.contains(replicaId);
    }

    void propose(List<Integer> isr) {
        proposed = isr;
    }

    /** Drops a proposal that was rejected and can never be accepted. */
    void dropProposal() {
        proposed = null;
    }

    /**
     * Applies the controller's decision, from whichever source delivers it first.
     *
     * @return whether it was newer than the known state
     */
    boolean onDecided(int atPartitionEpoch, List<Integer> isr) {
        if (atPartitionEpoch <= partitionEpoch) {
            return false;
        }
        partitionEpoch = atPartitionEpoch;
        decided = List.copyOf(isr);
        proposed = null;
        return true;
    }
}
