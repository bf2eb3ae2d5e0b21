package io.taffrail.broker.partition;

import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import org.jspecify.annotations.Nullable;

/**
 * Fails appends that are still waiting for replication when the producer's timeout expires, using
 * one timer per partition. As in Kafka, the timeout is ignored with acks=1, because clients send
 * arbitrary values. Confined to the partition's loop.
 */
final class AckTimeouts {
    private static final long NS_PER_MS = 1_000_000;
    private static final long PRECISION_MS = 100;

    /** A cancelled timer stays in its loop's queue until it is due. */
    private static final long DELAY_MS_MAX = 5_000;

    private final PartitionId id;
    private final Loop loop;
    private final Clock clock;
    private final PendingAcks acks;
    private Loop.@Nullable Timer timer;
    private long dueNs;

    AckTimeouts(PartitionId id, Loop loop, Clock clock, PendingAcks acks) {
        this.id = id;
        this.loop = loop;
        this.clock = clock;
        this.acks = acks;
    }

    void watch(long deadlineNs) {
        if (timer != null) {
            if (dueNs - deadlineNs <= PRECISION_MS * NS_PER_MS) {
                return;
            }
            timer.cancel();
        }
        long nowNs = clock.nanoTime();
        long delayMs = Math.clamp((deadlineNs - nowNs) / NS_PER_MS + 1, PRECISION_MS, DELAY_MS_MAX);
        dueNs = Math.min(nowNs + delayMs * NS_PER_MS, deadlineNs);
        timer = loop.schedule(delayMs, this::expire);
    }

    private void expire() {
        timer = null;
        if (!acks.isEmpty()) {
            acks.expire(clock.nanoTime(), timeout());
            acks.forEachDeadline(this::watch);
        }
    }

    /** For an append that is still waiting to be written. */
    boolean rejectIfExpired(PendingAppend append) {
        boolean isExpired =
                append.acks() == Acks.ALL && append.deadlineNs() - clock.nanoTime() <= 0;
        if (isExpired) {
            append.release().run();
            append.onResult().accept(new AppendResult.Rejected(timeout()));
        }
        return isExpired;
    }

    private Rejection timeout() {
        return new Rejection(
                ErrorCode.REQUEST_TIMED_OUT,
                "the records were not replicated to all in-sync replicas of "
                        + id
                        + " within the producer's timeout");
    }
}
