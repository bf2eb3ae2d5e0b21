package io.taffrail.simulation.operator;

import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimWorld;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one complete replica of every partition, which the guarantees require. Only one broker at a
 * time may lose records, and no replica is reassigned until that broker has recovered.
 */
final class Redundancy {

    private static final long CHECK_NS = 100_000_000;

    /** Longer than the controllers take to decide a command. */
    private static final long DECISION_NS = 100_000_000;

    private final SimWorld world;
    private final ClusterModel model;
    private final List<BrokerChecker> checks;
    private final Map<PartitionModel, Long> endOffsetsAtDamage = new HashMap<>();
    private @Nullable BrokerChecker damaged;
    private long reassigningUntilNs;
    private boolean mayBeUnsynced;

    Redundancy(SimWorld world, ClusterModel model, List<BrokerChecker> checks) {
        this.world = world;
        this.model = model;
        this.checks = checks;
    }

    boolean isAnyDamaged() {
        return damaged != null;
    }

    /**
     * Whether the broker may lose records at this point. If so, it counts as damaged until it is in
     * sync.
     */
    boolean tryDamage(SimBroker broker) {
        return tryDamage(broker, each -> each.isCompleteWithout(broker.id()));
    }

    /**
     * The same check for a whole disk. The only eligible replica must not start without its disk.
     */
    boolean tryUnmount(SimBroker broker) {
        int id = broker.id();
        return tryDamage(broker, each -> each.isCompleteWithout(id) || each.isOnlyEligible(id));
    }

    private boolean tryDamage(SimBroker broker, Predicate<PartitionModel> isSafe) {
        List<PartitionModel> assigned = model.assignedTo(broker.id());
        if (damaged != null
                || world.scheduler().nowNs() < reassigningUntilNs
                || !assigned.stream().allMatch(isSafe)) {
            return false;
        }
        assigned.forEach(each -> endOffsetsAtDamage.put(each, each.endOffset()));
        damaged = checks.get(broker.id() - 1);
        damaged.onDamaged();
        awaitRecovery(damaged);
        return true;
    }

    private void awaitRecovery(BrokerChecker check) {
        world.scheduler()
                .after(
                        CHECK_NS,
                        () -> {
                            if (check.isInSync(each -> endOffsetsAtDamage.getOrDefault(each, 0L))) {
                                check.onRecovered();
                                damaged = null;
                                model.existing().forEach(PartitionModel::onBrokerRecovered);
                            } else {
                                awaitRecovery(check);
                            }
                        });
    }

    /** Whether a reassignment may be requested now. */
    boolean tryReassign() {
        if (damaged == null) {
            reassigningUntilNs = world.scheduler().nowNs() + DECISION_NS;
        }
        return damaged == null;
    }

    /** From this point, a power loss may remove acknowledged records from a broker. */
    void onFlushMessagesRaised() {
        mayBeUnsynced = true;
    }

    /** Kills only the process if a power loss could destroy the last copy of a record. */
    void losePower(SimBroker broker) {
        if (!mayBeUnsynced) {
            broker.crash();
        } else if (tryDamage(broker)) {
            model.assignedTo(broker.id()).forEach(each -> each.onUnsyncedRecordsLost(broker.id()));
            broker.crash();
        } else {
            broker.kill();
        }
    }
}
