package io.taffrail.broker.partition;

import io.taffrail.broker.recovery.Doubt;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.LogReport.Condition;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.ReplicaReport;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents an incomplete replica from becoming the leader, and a complete one from being truncated
 * to match it. A replica in doubt stays closed and is reported until the partition has a leader and
 * the replica is out of the ISR and ELR, or until it is elected despite its report. Confined to the
 * partition's loop.
 */
final class ReplicaCheck implements FollowerAppends.CommittedRecords {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaCheck.class);
    private static final long RETRY_MS = 250;
    private static final int NONE = -1;

    private final Partition partition;
    private final PartitionId id;
    private final PartitionPorts ports;
    private final Loop loop;

    /** The partition epoch from which the metadata reflects the doubt. */
    private int confirmedEpoch = NONE;

    /** The leaderless epoch for which this log's end has been reported to the controller. */
    private int reportedEpoch = NONE;

    private Condition reportedCondition = Condition.INTACT;

    /** The first committed offset that the leader of {@link #disputedEpoch} lacks. */
    private long disputedOffset;

    private int disputedEpoch = NONE;
    private boolean isUnavailable;
    private boolean hasDiskFailed;
    private boolean isSending;
    private boolean isRecovering;
    private boolean isRetrying;
    private boolean hasResolved;
    private boolean isClosed;

    ReplicaCheck(Partition partition) {
        this.partition = partition;
        this.id = partition.id();
        this.ports = partition.ports();
        this.loop = partition.loop();
    }

    /** Reports the replica or resolves its doubt, as the partition's current state requires. */
    void review() {
        if (partition.assigned().hasLeader()
                && partition.assigned().leaderEpoch() != disputedEpoch) {
            disputedEpoch = NONE;
        }
        if (isClosed || isSending || isRecovering) {
            return;
        }
        PartitionImage now = partition.assigned();
        Doubt doubt = ports.store().doubt(id);
        boolean isEligible = now.isEligible(ports.localId());
        boolean isConfirmed = confirmedEpoch != NONE && now.partitionEpoch() >= confirmedEpoch;
        if (doubt != null && now.hasLeader() && (!isEligible || isConfirmed)) {
            resolve(doubt, now.leader());
        } else if (isEligible
                ? (doubt != null && confirmedEpoch == NONE) || isUnavailable
                : !now.hasLeader()
                        && (reportedEpoch != now.leaderEpoch()
                                || reportedCondition == Condition.UNAVAILABLE)) {
            report(now);
        }
    }

    private void report(PartitionImage now) {
        isRecovering =
                defersInspection(() -> {
                    isRecovering = false;
                    review();
                });
        if (isRecovering) {
            return;
        }
        LogReport log = inspect();
        int localId = ports.localId();
        boolean isEligible = now.isEligible(localId);
        Doubt doubt = ports.store().doubt(id);
        if (isEligible && isUnavailable) {
            // Another replica can become able to take over without any change to this partition.
            if (now.replicas().size() > 1) {
                reviewLater();
            }
            if (now.replicas().stream()
                    .noneMatch(each ->
                            each != localId
                                    && now.isEligible(each)
                                    && ports.isActive().test(each))) {
                return;
            }
        } else if (isEligible
                ? doubt == null
                : isUnavailable && reportedEpoch == now.leaderEpoch()) {
            return;
        } else if (doubt != null
                && isEligible
                && now.replicas().size() == 1
                && log.endOffset() >= log.committedEnd()
                && log.lastEpoch() <= now.leaderEpoch()) {
            resolve(doubt, localId);
            return;
        } else if (doubt != null && doubt.condition() != Condition.UNSYNCED) {
            LOG.warn(
                    "{} may be missing records (it ends at offset {}) and is unavailable until a complete"
                            + " replica becomes the leader: see docs/guides/recovery.md",
                    id,
                    log.endOffset());
        }
        send(now, log);
    }

    /** Whether the log is being recovered in the background, after which {@code retry} runs. */
    boolean defersInspection(Runnable retry) {
        return !hasDiskFailed && ports.store().prepare(id, partition.config(), loop, retry);
    }

    /** Reads the log's end position. A closed log stays closed. */
    LogReport inspect() {
        PartitionView open = partition.view();
        LogReport log = LogReport.of(Condition.UNAVAILABLE);
        boolean isAhead =
                disputedEpoch != NONE
                        && open != null
                        && (partition.assigned().hasLeader()
                                || !mayBeDiscarded(open.log().leaderEpochs().latest()));
        try {
            if (!hasDiskFailed) {
                log =
                        open == null
                                ? ports.store().inspect(id, partition.config(), loop)
                                : new LogReport(
                                        isAhead ? Condition.AHEAD_OF_LEADER : Condition.INTACT,
                                        open.log().leaderEpochs().latest(),
                                        open.log().logStartOffset(),
                                        open.log().endOffset(),
                                        isAhead ? disputedOffset + 1 : open.highWatermark());
            }
        } catch (IOException e) {
            LOG.debug("cannot inspect the log of {}", id, e);
            if (e instanceof LogDeletionPendingException || e instanceof DiskFullException) {
                reviewLater();
            }
        }
        isUnavailable = log.condition() == Condition.UNAVAILABLE;
        return log;
    }

    private void send(PartitionImage asOf, LogReport log) {
        isSending = true;
        ports.reports()
                .send(
                        new ReplicaReport(id.topicId(), id.partition(), asOf.partitionEpoch(), log),
                        epoch -> loop.execute(() -> onOutcome(asOf, log.condition(), epoch)));
    }

    private void onOutcome(PartitionImage asOf, Condition condition, int partitionEpoch) {
        isSending = false;
        if (partitionEpoch == ReplicaReport.REJECTED) {
            reviewLater();
        } else {
            reportedEpoch = asOf.hasLeader() ? NONE : asOf.leaderEpoch();
            reportedCondition = condition;
            if (condition != Condition.UNAVAILABLE
                    && condition != Condition.INTACT
                    && condition != Condition.AHEAD_OF_LEADER) {
                confirmedEpoch = partitionEpoch;
            }
        }
        if (partition.assigned().partitionEpoch() != asOf.partitionEpoch()) {
            review();
        }
    }

    private void reviewLater() {
        if (!isRetrying) {
            isRetrying = true;
            loop.schedule(
                    RETRY_MS,
                    () -> {
                        isRetrying = false;
                        review();
                    });
        }
    }

    private void resolve(Doubt doubt, int leader) {
        if (doubt.condition() == Condition.DAMAGED && leader != ports.localId()) {
            ports.store()
                    .setAside(
                            id,
                            null,
                            loop,
                            "its first segments are missing, so it is copied from the leader");
        }
        confirmedEpoch = NONE;
        hasResolved = true;
        ports.store().resolveDoubt(id);
        partition.onDoubtResolved();
    }

    void onDiskFailed() {
        hasDiskFailed = true;
        isUnavailable = true;
        loop.execute(this::review);
    }

    /** Called when the log could not be opened. */
    void onUnusable(IOException why) {
        if (!(why instanceof LogDeletionPendingException || why instanceof DiskFullException)) {
            boolean wasUnavailable = isUnavailable;
            isUnavailable = !(why instanceof LogInDoubtException);
            if (hasResolved && ports.store().doubt(id) != null) {
                // Damage that cannot be removed, as on a full disk, raises the doubt again.
                reviewLater();
            } else if (!wasUnavailable || !isUnavailable) {
                loop.execute(this::review);
            }
        }
    }

    /** Discards earlier reports after the log has been replaced. */
    void restart() {
        confirmedEpoch = NONE;
        reportedEpoch = NONE;
        review();
    }

    /**
     * Called when the leader lacks records that this replica knows to be committed. The replica
     * keeps them and reports the leader. If an unclean election or a power loss may have discarded
     * them, it only keeps a copy.
     *
     * @return whether the log may be truncated
     */
    @Override
    public boolean mayDrop(long fromOffset, long highWatermark, boolean mayBeCompacted)
            throws IOException {
        PartitionImage now = partition.assigned();
        String why =
                "broker %d leads %s without its committed offsets %d to %d"
                        .formatted(now.leader(), id, fromOffset, highWatermark - 1);
        if (!now.isEligible(ports.localId())
                && (mayBeCompacted || mayBeDiscarded(inspect().lastEpoch()))) {
            ports.store().preserve(id, fromOffset, why);
            return true;
        }
        disputedOffset = fromOffset;
        if (disputedEpoch != now.leaderEpoch()) {
            disputedEpoch = now.leaderEpoch();
            LOG.error("{}: this replica keeps them and requests an election", why);
        }
        if (!isSending) {
            send(now, inspect());
        }
        return false;
    }

    private boolean mayBeDiscarded(int leaderEpoch) {
        return defersSyncs() || ports.store().mayBeDiscarded(id, leaderEpoch);
    }

    /** A power loss then looks like an outdated leader. */
    private boolean defersSyncs() {
        return !partition.config().isSyncedBeforeAck();
    }

    /** A replica must leave the ISR and ELR before it is truncated. */
    @Override
    public boolean giveUpEligibility() {
        PartitionImage now = partition.assigned();
        boolean mustLeave = now.isEligible(ports.localId());
        if (mustLeave && !isSending) {
            send(now, LogReport.of(Condition.UNAVAILABLE));
        }
        return !mustLeave;
    }

    /** Called when the partition is no longer on this broker. */
    void end() {
        isClosed = true;
    }
}
