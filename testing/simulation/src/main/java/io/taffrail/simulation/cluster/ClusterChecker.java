package io.taffrail.simulation.cluster;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Observes a cluster after each event and reports violated invariants.
 *
 * <p>The invariants: a record that was visible at an offset stays there for all later readers;
 * visible records are on the disks of {@code min.insync.replicas} replicas, and of every replica
 * that the controllers may elect; an epoch has one leader, whose high watermark never falls below
 * an earlier one; the records of an idempotent producer are stored once and in order; a record is
 * visible before it is acknowledged.
 */
public final class ClusterChecker {

    static final String TOPIC = "orders";

    private final int minInSync;
    private final Map<CoveredPath, Integer> marks = new EnumMap<>(CoveredPath.class);
    private final VisibleRecords[] committed;
    private final SeenReplica[][] replicas;

    /** The brokers that lost their disk, each with its node epoch at that time. */
    private final Map<Integer, Long> wiped = new HashMap<>();

    private boolean wasAnyWiped;
    private MetadataImage image = MetadataImage.EMPTY;

    public ClusterChecker(int brokers, int partitions, int minInSync) {
        this.minInSync = minInSync;
        this.committed = new VisibleRecords[partitions];
        this.replicas = new SeenReplica[brokers + 1][partitions];
        for (int p = 0; p < partitions; p++) {
            committed[p] = new VisibleRecords(p);
            for (int id = 1; id <= brokers; id++) {
                replicas[id][p] = new SeenReplica();
            }
        }
    }

    void mark(CoveredPath mark) {
        marks.merge(mark, 1, Integer::sum);
    }

    Map<CoveredPath, Integer> marks() {
        return marks;
    }

    /**
     * Records that a process has exited. Its logs are unknown until the next process opens them.
     */
    void onExit(int broker) {
        for (SeenReplica each : replicas[broker]) {
            each.onExit();
        }
    }

    /**
     * Records the loss of a disk. The controllers rely on its data until they learn of the loss.
     */
    void onWipe(int broker) {
        mark(CoveredPath.WIPED);
        wiped.put(broker, epochOf(image, broker));
        wasAnyWiped = true;
        for (SeenReplica each : replicas[broker]) {
            each.onWipe();
        }
    }

    /** A record was damaged, so the content of the broker's logs is unknown. */
    void onCorruption(int broker) {
        mark(CoveredPath.ROTTED);
        for (int p = 0; p < committed.length; p++) {
            replicas[broker][p].onCorrupted(committed[p].size());
        }
    }

    /** Whether a damaged record is still unrepaired. */
    boolean hasCorruption() {
        for (int id = 1; id < replicas.length; id++) {
            for (int p = 0; p < committed.length; p++) {
                SeenReplica replica = replicas[id][p];
                PartitionView view = replica.seen();
                if (replica.hasCorruption() && view != null && view.leaderEpoch() >= 0) {
                    compare(
                            id,
                            p,
                            replica,
                            view,
                            Math.min(view.highWatermark(), committed[p].size()));
                }
                if (replica.hasCorruption()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the controllers still rely on a lost disk. */
    boolean reliesOnLostDisk() {
        return !wiped.isEmpty();
    }

    /**
     * Once a broker has registered with a new disk, the controllers must not rely on the old one.
     */
    private void forgetReregistered(MetadataImage next) {
        wiped.entrySet().removeIf(each -> each.getValue() != epochOf(next, each.getKey()));
    }

    private static long epochOf(MetadataImage image, int broker) {
        NodeImage node = image.node(broker);
        return node == null ? -1 : node.epoch();
    }

    /** Checks a newly committed metadata image. */
    public void onImage(MetadataImage next) {
        for (int p = 0; p < committed.length; p++) {
            PartitionImage before = image.partition(TOPIC, p);
            PartitionImage now = next.partition(TOPIC, p);
            if (now != null && now != before) {
                checkMetadata(now);
                if (before != null) {
                    markChange(before, now);
                    for (int id : before.replicas()) {
                        if (!now.hasReplica(id) && id < replicas.length) {
                            replicas[id][p].onUnassigned();
                        }
                    }
                }
            }
        }
        image = next;
        forgetReregistered(next);
        checkElectableReplicas();
    }

    private static void checkMetadata(PartitionImage now) {
        if (!now.replicas().containsAll(now.isr()) || !now.replicas().containsAll(now.elr())) {
            throw new Violation(
                    "ISR %s and ELR %s are not among the replicas", now.isr(), now.elr());
        }
        if (now.hasLeader() && !now.isr().contains(now.leader())) {
            throw new Violation("leader %d is not in the ISR %s", now.leader(), now.isr());
        }
    }

    private void markChange(PartitionImage before, PartitionImage now) {
        if (now.leader() != before.leader()) {
            mark(now.hasLeader() ? CoveredPath.LEADER_CHANGED : CoveredPath.NOBODY_LED);
            if (before.elr().contains(now.leader())) {
                mark(CoveredPath.ELIGIBLE_REPLICA_ELECTED);
            }
        }
        if (now.isr().size() < before.isr().size()) {
            mark(CoveredPath.ISR_SHRUNK);
        } else if (now.isr().size() > before.isr().size()) {
            mark(CoveredPath.ISR_EXPANDED);
        }
    }

    /** Checks every replica that has changed. Call it after each event. */
    void check(List<SimBroker> brokers) {
        boolean hasChanged = false;
        for (SimBroker broker : brokers) {
            SimBrokerIncarnation incarnation = broker.incarnation();
            Partitions here = incarnation == null ? null : incarnation.partitions();
            if (here == null) {
                continue;
            }
            for (int p = 0; p < committed.length; p++) {
                hasChanged |= check(broker, here, p);
            }
            if (hasChanged && incarnation != null && incarnation.hasDetectedPause()) {
                mark(CoveredPath.BROKER_DOUBTED_ITSELF);
            }
        }
        if (hasChanged) {
            checkElectableReplicas();
        }
    }

    private boolean check(SimBroker broker, Partitions here, int p) {
        SeenReplica replica = replicas[broker.id()][p];
        PartitionView view =
                replica.currentView(broker.incarnationCount(), () -> here.find(TOPIC, p));
        if (view == null || view == replica.seen()) {
            return false;
        }
        markGrowth(replica, view);
        if (view.isIsolated()) {
            mark(CoveredPath.LEADER_ISOLATED);
        }
        replica.observe(view);
        if (view.leaderEpoch() >= 0) {
            checkVisible(broker.id(), p, replica, view);
        }
        return true;
    }

    private void markGrowth(SeenReplica replica, PartitionView view) {
        if (view.log().endOffset() < replica.previousEnd()) {
            mark(replica.seen() == null ? CoveredPath.UNSYNCED_LOST : CoveredPath.TRUNCATED);
        }
    }

    private void checkVisible(int broker, int p, SeenReplica replica, PartitionView view) {
        VisibleRecords all = committed[p];
        long visibleEnd = view.highWatermark();
        if (view.isLeader()) {
            all.observeLeader(
                    broker, view.leaderEpoch(), visibleEnd, view.isHighWatermarkCurrent());
        }
        if (visibleEnd > all.size()) {
            if (!view.isLeader()) {
                throw new Violation(
                        "broker %d follows partition %d and shows %d records, where no leader has shown more than %d",
                        broker, p, visibleEnd, all.size());
            }
            compare(broker, p, replica, view, all.size());
            addVisible(p, replica, view, visibleEnd);
        }
        compare(broker, p, replica, view, Math.min(visibleEnd, all.size()));
    }

    private void addVisible(int p, SeenReplica replica, PartitionView view, long upTo) {
        VisibleRecords all = committed[p];
        try {
            LogReading.forEach(
                    view.log(), all.size(), upTo, (offset, value, epoch) -> all.add(value, epoch));
            if (!replica.hasCorruption()) {
                replica.onCompared(all.size());
            }
            checkOnDisks(p, all.size());
        } catch (DamagedLogException e) {
            onCorruptionFound(replica, e);
        }
    }

    private void compare(int broker, int p, SeenReplica replica, PartitionView view, long upTo) {
        if (replica.comparedUpTo() < upTo) {
            try {
                LogReading.forEach(
                        view.log(),
                        replica.comparedUpTo(),
                        upTo,
                        (offset, value, epoch) ->
                                committed[p].compare(broker, offset, value, epoch));
                replica.onCompared(upTo);
            } catch (DamagedLogException e) {
                onCorruptionFound(replica, e);
            }
        }
    }

    /** A damaged batch is never sent to a reader, and a later read finds it repaired. */
    private void onCorruptionFound(SeenReplica replica, DamagedLogException e) {
        if (!replica.hasCorruption()) {
            throw new Violation("an undamaged record cannot be read: %s", e);
        }
        mark(CoveredPath.ROT_FOUND);
        Partition partition = replica.partition();
        if (partition != null) {
            partition.onUnreadable(e);
        }
    }

    private void checkOnDisks(int p, long end) {
        int copies = 0;
        for (int id = 1; id < replicas.length; id++) {
            copies += replicas[id][p].durableEnd() >= end ? 1 : 0;
        }
        // A copy may be lost immediately after it was counted.
        if (copies < minInSync - (wasAnyWiped ? 1 : 0)) {
            throw new Violation(
                    "partition %d shows %d records that are on the disks of %d brokers, and min.insync.replicas is %d",
                    p, end, copies, minInSync);
        }
    }

    /** Checks that every electable replica has all visible records on its disk. */
    private void checkElectableReplicas() {
        for (int p = 0; p < committed.length; p++) {
            PartitionImage agreed = image.partition(TOPIC, p);
            if (agreed == null) {
                continue;
            }
            for (int id = 1; id < replicas.length; id++) {
                if (isElectable(agreed, id) && !wiped.containsKey(id)) {
                    checkHasAll(id, p, agreed);
                }
            }
        }
    }

    private static boolean isElectable(PartitionImage agreed, int id) {
        return agreed.isr().contains(id) || agreed.elr().contains(id);
    }

    private void checkHasAll(int id, int p, PartitionImage agreed) {
        SeenReplica replica = replicas[id][p];
        int visibleEnd = committed[p].size();
        if (replica.durableEnd() < visibleEnd) {
            throw new Violation(
                    "broker %d may lead partition %d (ISR %s, ELR %s, epoch %d), has %d records on its disk, and %d were shown",
                    id,
                    p,
                    agreed.isr(),
                    agreed.elr(),
                    agreed.leaderEpoch(),
                    replica.durableEnd(),
                    visibleEnd);
        }
        PartitionView seen = replica.seen();
        boolean isReadable = seen != null && seen.leaderEpoch() >= 0;
        if (seen != null && isReadable && replica.comparedUpTo() < visibleEnd) {
            compare(id, p, replica, seen, visibleEnd);
        }
    }

    /**
     * Checks the records of a successful produce response.
     *
     * @param offset the offset of the first record
     */
    void acknowledged(int p, long offset, long[] values) {
        for (int i = 0; i < values.length; i++) {
            long at = offset + i;
            if (at < 0 || at >= committed[p].size() || committed[p].value(at) != values[i]) {
                throw new Violation(
                        "%s was acknowledged at offset %d of partition %d, and is not there",
                        Values.describe(values[i]), at, p);
            }
        }
    }

    /** The records that have been visible to readers. */
    VisibleRecords visible(int partition) {
        return committed[partition];
    }

    /** Whether every replica has exactly the visible records. */
    boolean isFullyReplicated(int p) {
        for (int id = 1; id < replicas.length; id++) {
            PartitionView view = replicas[id][p].seen();
            boolean hasAll =
                    view != null
                            && !replicas[id][p].hasCorruption()
                            && view.log().endOffset() == committed[p].size()
                            && view.highWatermark() == committed[p].size();
            if (!hasAll) {
                return false;
            }
        }
        return true;
    }

    /** Describes the last observed state of every replica, for failure messages. */
    String describe(int p) {
        var description = new StringBuilder("shown " + committed[p].size());
        for (int id = 1; id < replicas.length; id++) {
            PartitionView view = replicas[id][p].seen();
            description.append(", broker ").append(id).append(": ");
            description.append(
                    view == null
                            ? "nothing"
                            : "end %d, durable %d, high watermark %d, epoch %d%s"
                                    .formatted(
                                            view.log().endOffset(),
                                            view.log().syncedOffset(),
                                            view.highWatermark(),
                                            view.leaderEpoch(),
                                            view.isLeader() ? " (leads)" : ""));
        }
        return description.toString();
    }
}
