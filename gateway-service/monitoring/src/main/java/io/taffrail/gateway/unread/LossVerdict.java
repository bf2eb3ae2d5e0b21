package io.taffrail.gateway.unread;

import io.taffrail.gateway.clusterclient.LossCheckPosition;
import io.taffrail.gateway.clusterclient.LossCheckPosition.OffsetPeriod;
import io.taffrail.protocol.wire.ExpiredRange;
import java.util.List;
import java.util.Objects;

/** Decides whether a deletion has overtaken a consumer group. Deterministic, without I/O. */
sealed interface LossVerdict {
    /** How long the commit of a running consumer may trail the deletion of what it has fetched. */
    long COMMIT_MS_MAX = 60_000;

    record Unaffected() implements LossVerdict {}

    /** Its consumers may still commit the records. */
    record Undecided() implements LossVerdict {}

    record Overtaken(long committedOffset) implements LossVerdict {}

    /**
     * @param all the positions of this gateway's groups in the partition
     */
    static LossVerdict of(
            LossCheckPosition position,
            List<LossCheckPosition> all,
            ExpiredRange deleted,
            long nowMs) {
        long deletedMs = deleted.loss().timeMs();
        OffsetPeriod current = position.current();
        OffsetPeriod then = position.at(deletedMs);
        // A group that started or was rewound afterwards never had these records before it.
        if (then == null
                ? current.membersSinceMs() > deletedMs
                : then.offset() >= deleted.endOffset()) {
            return new Unaffected();
        }
        if (then != null && !wasRunning(position, then, deletedMs)) {
            return new Overtaken(then.offset());
        }
        for (ExpiredRange.Miss miss : deleted.misses()) {
            long offset = offsetAt(position, miss);
            // A group that had committed exactly that offset explains the fetch.
            if (offset == miss.offset()
                    || (offset < miss.offset()
                            && all.stream()
                                    .noneMatch(each -> offsetAt(each, miss) == miss.offset()))) {
                return new Overtaken(offset);
            }
        }
        if (current.offset() >= deleted.endOffset()) {
            return new Unaffected();
        }
        return nowMs - deletedMs < COMMIT_MS_MAX
                ? new Undecided()
                : new Overtaken(current.offset());
    }

    private static long offsetAt(LossCheckPosition position, ExpiredRange.Miss miss) {
        return Objects.requireNonNullElse(position.at(miss.timeMs()), position.current()).offset();
    }

    /** A consumer that assigns its own partitions is no member, but commits at intervals. */
    private static boolean wasRunning(
            LossCheckPosition position, OffsetPeriod period, long timeMs) {
        OffsetPeriod before = position.at(period.sinceMs() - 1);
        long intervalMs = before == null ? 0 : before.untilMs() - before.sinceMs();
        long silentMs =
                (period.untilMs() == LossCheckPosition.NEVER ? timeMs : period.untilMs())
                        - period.sinceMs();
        return period.membersSinceMs() <= timeMs
                || (intervalMs <= COMMIT_MS_MAX && silentMs < 2 * intervalMs);
    }
}
