package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Leader;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import org.jspecify.annotations.Nullable;

/** What the mirror knows about one partition. {@link PartitionCopies} guards it. */
final class PartitionCopy {

    /** A gap needs no repair, so its report expires. */
    private static final long GAP_REPORT_MS = 24 * 3_600_000L;

    /** A failure that lasts this long appears in the status. */
    private static final long QUIET_FAILURE_MS = 10_000;

    final PartitionRef target;
    MirroredTopic topic;
    CopyPosition position = new CopyPosition();
    @Nullable Route route;

    /** The source's topic is gone. */
    @Nullable Problem topicProblem;

    /** The step that is working on the partition. */
    CopyStep.@Nullable Item item;

    long readyMs;
    long claimedTurn;
    long servedTurn;
    int failures;

    /** A gap is skipped only once it is in the status, so that a crash cannot hide it. */
    boolean isGapUnreported;

    /** Like {@link CopyPosition#reachedMs}, but also the tombstones are known to be complete. */
    long copiedUpToMs = CopyPosition.UNKNOWN;

    /** The log start offset that the mirror has last set in the target. */
    long movedStart;

    /** Whether its topic was already mirrored when it was created. */
    private final boolean isAdded;

    private long failingSinceMs;
    private String failure = "";

    /** When the copy last read a part of the log that may have lost a tombstone, or -1. */
    private long suspectedMs = CopyPosition.UNKNOWN;

    private boolean isBeingAudited;

    record Route(PartitionRef source, Leader from, Leader to) {}

    PartitionCopy(
            PartitionRef target,
            MirroredTopic topic,
            MirrorStatus.Partition earlier,
            boolean isAdded,
            long nowMs) {
        this.target = target;
        this.isAdded = isAdded;
        this.topic = topic;
        position.offset = earlier.copiedEndOffset();
        position.lastEpoch = earlier.lastEpoch();
        position.lastCrc = earlier.lastCrc();
        position.sourceEnd = earlier.sourceEndOffset();
        copiedUpToMs = earlier.copiedUpToMs();
        adopt(earlier.problem(), nowMs);
        if (topic.isCompacted() && earlier.copiedEndOffset() != 0 && earlier.lastCrc() == 0) {
            // An earlier process may have left an audit undone.
            onCompactionSeen(nowMs);
        }
    }

    /** See {@link CopyPosition#isGap}. */
    boolean needsAllRecords() {
        return isAdded || copiedUpToMs >= 0;
    }

    private boolean isAudited() {
        return suspectedMs < 0 && !isBeingAudited;
    }

    boolean isStopped() {
        return topicProblem != null || position.hasDiverged();
    }

    boolean isSettled() {
        return position.reachedMs >= 0 && !position.isBehind() && isAudited();
    }

    /** The result of the step that is in progress is ignored. */
    void revoke() {
        item = null;
        position.doubt();
    }

    /** Keeps a gap or a divergence that another process has reported. */
    void adopt(@Nullable Problem reported, long nowMs) {
        if (reported == null || position.hasDiverged()) {
            return;
        }
        boolean isNewGap =
                reported.kind() == Problem.Kind.GAP
                        && lasts(reported, nowMs)
                        && !lasts(position.problem, nowMs);
        if (isNewGap || reported.kind() == Problem.Kind.DIVERGENCE) {
            revoke();
            position.problem = reported;
        }
    }

    /** Whether it is a divergence or a recent gap, which a later process cannot find again. */
    static boolean lasts(@Nullable Problem problem, long nowMs) {
        return problem != null
                && (problem.kind() == Problem.Kind.DIVERGENCE
                        || (problem.kind() == Problem.Kind.GAP
                                && nowMs - problem.sinceMs() < GAP_REPORT_MS));
    }

    void onStep(CopyPosition next, long nowMs) {
        isGapUnreported |= lasts(next.problem, nowMs) && !lasts(position.problem, nowMs);
        position = next;
        settle(next.reachedMs);
    }

    private void settle(long reachedMs) {
        if (isAudited() && reachedMs >= 0) {
            copiedUpToMs = reachedMs;
        }
    }

    /** The source's settings do not show how long it kept a tombstone, because they can change. */
    void onCompactionSeen(long readMs) {
        suspectedMs = readMs;
    }

    boolean needsAudit() {
        return suspectedMs >= 0
                && position.reachedMs >= suspectedMs
                && !isStopped()
                && route != null;
    }

    void beginAudit() {
        suspectedMs = CopyPosition.UNKNOWN;
        isBeingAudited = true;
    }

    /**
     * @param reachedMs that of the position when the audit began
     * @param result null if the audit has failed
     */
    void endAudit(long reachedMs, Comparison.@Nullable Result result) {
        isBeingAudited = false;
        String difference = result == null ? null : result.difference();
        if (result == null) {
            suspectedMs = Math.max(suspectedMs, reachedMs);
        } else if (difference != null) {
            revoke();
            position.diverge(difference);
        } else {
            copiedUpToMs = reachedMs;
        }
    }

    void onFailure(String why, long nowMs) {
        failingSinceMs = failures++ == 0 ? nowMs : failingSinceMs;
        failure = why;
    }

    @Nullable Problem problem(long nowMs) {
        if (topicProblem != null && !position.hasDiverged()) {
            return topicProblem;
        }
        if (lasts(position.problem, nowMs)) {
            return position.problem;
        }
        return failures > 0 && nowMs - failingSinceMs >= QUIET_FAILURE_MS
                ? new Problem(Problem.Kind.OTHER, failure)
                : null;
    }

    /** A checksum of 0 leaves an unfinished audit to the next process. */
    MirrorStatus.Partition status(long nowMs) {
        return new MirrorStatus.Partition(
                position.sourceEnd,
                position.offset,
                copiedUpToMs,
                position.lastEpoch,
                isAudited() ? position.lastCrc : 0,
                problem(nowMs));
    }
}
