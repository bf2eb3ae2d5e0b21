package io.taffrail.copy.mirror;

import io.taffrail.copy.PositionTopics;
import io.taffrail.copy.kafka.Leader;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import io.taffrail.kernel.runtime.Moment;
import org.jspecify.annotations.Nullable;

/** What the mirror knows about one partition. {@link PartitionCopies} guards it. */
final class PartitionCopy {

    /** A gap needs no repair, so its report expires. */
    private static final long GAP_REPORT_MS = 24 * 3_600_000L;

    /** A failure that lasts this long appears in the status. */
    private static final long QUIET_FAILURE_MS = 10_000;

    final PartitionRef target;
    MirroredTopic topic;
    private CopyPosition position;
    @Nullable Route route;

    /** The source's topic is gone. */
    @Nullable Problem topicProblem;

    /** The step that is working on the partition. */
    CopyStep.@Nullable Claim claim;

    /** Applies only to a schedule or a topic of positions. */
    final CopyLimit limit = new CopyLimit();

    long readyMs;
    long claimedTurn;
    long servedTurn;
    int failures;

    /**
     * When a gap was found that is not in the status yet, or null. It is skipped only afterwards,
     * so that a crash cannot hide it.
     */
    private @Nullable Moment unreportedGap;

    /** When the source last had a record to copy. */
    private long busyMs;

    /** Like {@link CopyPosition#reached}, but also the tombstones are known to be complete. */
    long copiedUpToMs = CopyPosition.UNKNOWN;

    /** The log start offset that the mirror has last set in the target. */
    long movedStart;

    /** Whether its topic was already mirrored when it was created. */
    private final boolean isAdded;

    private long failingSinceMs;
    private String failure = "";

    /** When the copy last read a part of the log that may have lost a tombstone, or null. */
    private @Nullable Moment suspected;

    private boolean isBeingAudited;

    record Route(PartitionRef source, Leader from, Leader to) {}

    PartitionCopy(
            PartitionRef target,
            MirroredTopic topic,
            MirrorStatus.Partition earlier,
            boolean isAdded,
            Moment now) {
        this.target = target;
        this.isAdded = isAdded;

        this.topic = topic;
        position = CopyPosition.of(earlier);
        busyMs = now.stopwatchMs();
        copiedUpToMs = earlier.copiedUpToMs();
        adopt(earlier, now);
        if (topic.isCompacted() && earlier.copiedEndOffset() != 0 && earlier.lastCrc() == 0) {
            // An earlier process may have left an audit undone.
            onCompactionSeen(now);
        }
    }

    CopyPosition position() {
        return position;
    }

    boolean isSchedule() {
        return ScheduleTopics.hasPrefix(target.topic());
    }

    /** Whether its records can refer to those of other topics. */
    boolean hasPositions() {
        return rank() > 0;
    }

    /** See {@link PositionTopics#rank}. */
    int rank() {
        return topic.isCompacted() && !Companion.isReserved(target.topic())
                ? PositionTopics.rank(target.topic())
                : 0;
    }

    /** Whether a step can be started, apart from its time. */
    boolean isFree() {
        return claim == null && !isStopped() && unreportedGap == null;
    }

    long idleMs(long stopwatchMs) {
        return stopwatchMs - busyMs;
    }

    /** Until it has first caught up, a copy only starts later if the source deletes records. */
    boolean needsAllRecords() {
        return isAdded || copiedUpToMs >= 0;
    }

    private boolean isAudited() {
        return suspected == null && !isBeingAudited;
    }

    boolean isStopped() {
        return topicProblem != null || position.hasDiverged();
    }

    boolean isSettled() {
        return position.reached() != null && !position.isBehind() && isAudited();
    }

    /** The result of the step that is in progress is ignored. */
    void revoke() {
        claim = null;
        position = position.doubted();
    }

    /**
     * Keeps the time, a gap or a divergence that another process has reported.
     *
     * @param read a time before the status was read
     */
    void adopt(MirrorStatus.Partition status, Moment read) {
        long nowMs = read.wallMs();
        copiedUpToMs = copiedUpToMs < 0 ? status.copiedUpToMs() : copiedUpToMs;
        // Only the status shows that no other mirror had caught up either.
        if (unreportedGap != null && read.msSince(unreportedGap) > 0 && !needsAllRecords()) {
            unreportedGap = null;
            position = position.with((Problem) null);
        }
        Problem reported = status.problem();
        if (reported == null || position.hasDiverged()) {
            return;
        }
        boolean isNewGap =
                reported.kind() == Problem.Kind.GAP
                        && lasts(reported, nowMs)
                        && !lasts(position.problem(), nowMs);
        if (isNewGap || reported.kind() == Problem.Kind.DIVERGENCE) {
            revoke();
            position = position.with(reported);
        }
    }

    /** Whether it is a divergence or a recent gap, which a later process cannot find again. */
    static boolean lasts(@Nullable Problem problem, long nowMs) {
        return problem != null
                && (problem.kind() == Problem.Kind.DIVERGENCE
                        || (problem.kind() == Problem.Kind.GAP
                                && nowMs - problem.sinceMs() < GAP_REPORT_MS));
    }

    void onStep(CopyStep.Result result, Moment now) {
        CopyPosition next = result.position();
        String why = result.failure();
        claim = null;
        if (result.hasSeenCompaction()) {
            onCompactionSeen(result.claim().began());
        }
        if (why == null) {
            failures = 0;
        } else {
            onFailure(why, now.stopwatchMs());
        }
        busyMs = next.isBehind() || next.offset() != position.offset() ? now.stopwatchMs() : busyMs;
        if (lasts(next.problem(), now.wallMs())
                && !lasts(position.problem(), now.wallMs())
                && !next.hasDiverged()) {
            unreportedGap = now;
        }
        position = next;
        settle(next.reached());
        if (isSchedule() || hasPositions()) {
            limit.onSourceEnd(next.source().end(), now);
        }
    }

    void onReported(@Nullable Problem problem) {
        unreportedGap =
                problem != null && problem.kind() == Problem.Kind.GAP ? null : unreportedGap;
    }

    private void settle(@Nullable Moment reached) {
        if (isAudited() && reached != null) {
            copiedUpToMs = reached.wallMs();
        }
    }

    /** The source's settings do not show how long it kept a tombstone, because they can change. */
    void onCompactionSeen(Moment read) {
        suspected = read;
    }

    boolean needsAudit() {
        Moment reached = position.reached();
        return suspected != null
                && reached != null
                && reached.msSince(suspected) >= 0
                && !isStopped()
                && route != null;
    }

    void beginAudit() {
        suspected = null;
        isBeingAudited = true;
    }

    /**
     * @param reached that of the position when the audit began
     * @param result null if the audit has failed
     */
    void endAudit(Moment reached, Comparison.@Nullable Result result) {
        isBeingAudited = false;
        String difference = result == null ? null : result.difference();
        if (result == null) {
            suspected = suspected == null || reached.msSince(suspected) > 0 ? reached : suspected;
        } else if (difference != null) {
            revoke();
            position = position.diverged(target.topic(), difference);
        } else {
            copiedUpToMs = reached.wallMs();
        }
    }

    void onFailure(String why, long stopwatchMs) {
        failingSinceMs = failures++ == 0 ? stopwatchMs : failingSinceMs;
        failure = why;
    }

    @Nullable Problem problem(Moment now) {
        if (topicProblem != null && !position.hasDiverged()) {
            return topicProblem;
        }
        if (lasts(position.problem(), now.wallMs())
                && (needsAllRecords() || unreportedGap == null)) {
            return position.problem();
        }
        return failures > 0 && now.stopwatchMs() - failingSinceMs >= QUIET_FAILURE_MS
                ? new Problem(Problem.Kind.OTHER, failure)
                : null;
    }

    /** A checksum of 0 leaves an unfinished audit to the next process. */
    MirrorStatus.Partition status(Moment now) {
        return new MirrorStatus.Partition(
                position.source().end(),
                position.offset(),
                copiedUpToMs,
                position.copied().lastEpoch(),
                isAudited() ? position.copied().lastCrc() : 0,
                problem(now));
    }
}
