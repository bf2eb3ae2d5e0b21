package io.taffrail.simulation.operator;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.SimWorld;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.ToLongFunction;

/** Checks the replicas of one broker, across its restarts. */
final class BrokerChecker {

    private final SimWorld world;
    private final SimBroker broker;
    private final ClusterModel model;
    private final Map<Partition, ReplicaChecker> replicas = new IdentityHashMap<>();
    private MetadataImage known = MetadataImage.EMPTY;

    /**
     * The broker's image before the current instant, because partitions receive a new image in a
     * later event.
     */
    private MetadataImage knownBefore = MetadataImage.EMPTY;

    private long knownSinceNs;

    /** Whether the broker's logs may be incomplete or damaged. */
    private boolean isDamaged;

    BrokerChecker(SimWorld world, SimBroker broker, ClusterModel model) {
        this.world = world;
        this.broker = broker;
        this.model = model;
    }

    void onDamaged() {
        isDamaged = true;
    }

    void onRecovered() {
        isDamaged = false;
    }

    /** Checks the replicas that have changed. Called after each event. */
    void check() {
        SimBrokerIncarnation incarnation = broker.incarnation();
        Partitions here = incarnation == null ? null : incarnation.partitions();
        if (incarnation == null || here == null) {
            return;
        }
        long nowNs = world.scheduler().nowNs();
        if (knownSinceNs < nowNs) {
            knownBefore = known;
            knownSinceNs = nowNs;
        }
        known = incarnation.link().image();
        for (Partition replica : here.all()) {
            ReplicaChecker check = checkOf(replica);
            if (check.hasChanged()) {
                run(check);
            }
        }
    }

    private ReplicaChecker checkOf(Partition replica) {
        return replicas.computeIfAbsent(
                replica, _ -> new ReplicaChecker(broker.id(), replica, model.of(replica)));
    }

    private boolean run(ReplicaChecker check) {
        UUID topicId = check.model().topicId;
        return check.check(
                ClusterModel.isCompacted(known, topicId)
                        || ClusterModel.isCompacted(knownBefore, topicId),
                isDamaged);
    }

    /** Whether every replica of the broker is in the ISR, and readable up to that offset. */
    boolean isInSync(ToLongFunction<PartitionModel> endOffset) {
        // No short circuit: reading is what opens a log and starts its repair.
        boolean isInSync = broker.isServing();
        for (PartitionModel each : model.assignedTo(broker.id())) {
            isInSync &= isInSync(each, endOffset.applyAsLong(each));
        }
        return isInSync;
    }

    private boolean isInSync(PartitionModel partition, long endOffset) {
        Partition replica = model.replica(broker.id(), partition);
        if (replica == null) {
            return false;
        }
        var unused = replica.open();
        PartitionView view = replica.view();
        ReplicaChecker check = checkOf(replica);
        check.forget();
        return run(check)
                && view != null
                && partition.image().isr().contains(broker.id())
                && view.leaderEpoch() == partition.image().leaderEpoch()
                && view.highWatermark() >= endOffset
                && view.log().logStartOffset() >= partition.deletedBefore();
    }
}
