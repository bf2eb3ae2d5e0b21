package io.taffrail.gateway.delivery;

import io.taffrail.kernel.runtime.Retries;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one webhook sends a request, and whether a failure spends its record's attempt, by
 * the {@link ResultKind}. Pure; times are readings of a monotonic clock.
 */
public final class DeliveryPolicy {

    static final long DELAY_MS_MAX = 15 * 60_000;

    /** Other records get their turn before a record is retried. */
    private static final long DELAY_MS_MIN = 200;

    /** The retries of failed records take at most one part in this many of the capacity. */
    private static final int RETRY_SPACING = 3;

    private static final long SPACING_MS_MAX = 12 * 3_600_000;

    /** A longer wait for the endpoint is an outage, and not the pace of its rate limit. */
    private static final long RATE_INTERVAL_MS_MAX = 60_000;

    /** Records that are locked ahead for each request in flight, to save round trips. */
    private static final int PREFETCH_FACTOR = 4;

    /**
     * @param sequence orders requests by their start
     * @param inFlight the number of requests in flight when it started, including itself
     * @param limit how many requests could be in flight when it started
     */
    record Request(int deliveryCount, long sequence, int inFlight, int limit) {}

    /** How to settle a record. RETURN spends no attempt. */
    public record Settlement(Action action, long delayMs) {
        static final Settlement ACCEPT = new Settlement(Action.ACCEPT, QueueCommand.GROUP_DEFAULT);
        static final Settlement RELEASE =
                new Settlement(Action.RELEASE, QueueCommand.GROUP_DEFAULT);
        static final Settlement REJECT = new Settlement(Action.REJECT, QueueCommand.GROUP_DEFAULT);
        public static final Settlement PASS =
                new Settlement(Action.PASS, QueueCommand.GROUP_DEFAULT);
        public static final Settlement RETURN = new Settlement(Action.RETURN, 0);
    }

    private final Concurrency concurrency;
    private final long timeoutMs;

    private int inFlight;
    private long nextSequence;
    private long latestProcessed = -1;
    private boolean isHealthy;
    private double retriesEndMs = Double.NEGATIVE_INFINITY;
    private long heldUntilMs = Long.MIN_VALUE;
    private @Nullable Slowdown slowdown;

    DeliveryPolicy(int concurrencyMax, long timeoutMs) {
        this.concurrency = new Concurrency(concurrencyMax, timeoutMs);
        this.timeoutMs = timeoutMs;
    }

    boolean isSlowed() {
        return slowdown != null;
    }

    /** Whether the receiver processed the latest request, successfully or not. */
    boolean isHealthy() {
        return isHealthy;
    }

    /** No request starts before this time. */
    long notBeforeMs() {
        return slowdown == null ? heldUntilMs : Math.max(heldUntilMs, slowdown.pauseEndMs());
    }

    boolean mayStart(long nowMs) {
        return nowMs >= notBeforeMs() && inFlight < concurrency.limit();
    }

    /** How many records to lock now, given the number that are already waiting to be sent. */
    int wanted(int waiting, long nowMs) {
        if (nowMs < notBeforeMs()) {
            return 0;
        }
        int ahead = (isHealthy ? PREFETCH_FACTOR : 1) * concurrency.limit();
        return waiting <= ahead / 2 ? ahead - waiting : 0;
    }

    Request start(int deliveryCount, long nowMs) {
        if (slowdown != null) {
            slowdown.pause(nowMs);
        }
        return new Request(deliveryCount, nextSequence++, ++inFlight, concurrency.limit());
    }

    Settlement finish(Request request, Attempt attempt, Retries retries, long nowMs) {
        inFlight--;
        hold(attempt.retryAfterMs(), nowMs);
        double costMs = costMs(request, attempt, nowMs);
        ResultKind kind = ResultKind.of(attempt, timeoutMs);
        adjustPace(kind, request, attempt, nowMs);
        return switch (kind) {
            case DELIVERED -> Settlement.ACCEPT;
            case UNAVAILABLE ->
                    attempt.outcome() == AttemptOutcome.UNREACHABLE
                            ? Settlement.RETURN
                            : new Settlement(Action.RETURN, postponementMs(retries, nowMs));
            case SERVER_ERROR, TIMEOUT, REJECTED -> {
                int attemptsMax =
                        kind == ResultKind.REJECTED
                                ? retries.attemptsMax()
                                : retries.extendedAttemptsMax();
                yield request.deliveryCount >= attemptsMax
                        ? Settlement.REJECT
                        : retry(retries.delayMs(request.deliveryCount), costMs, nowMs);
            }
        };
    }

    private void adjustPace(ResultKind kind, Request request, Attempt attempt, long nowMs) {
        boolean wasOvertaken = request.sequence < latestProcessed;
        isHealthy = kind != ResultKind.UNAVAILABLE && kind != ResultKind.TIMEOUT;
        switch (kind) {
            case DELIVERED, SERVER_ERROR, REJECTED -> {
                concurrency.onResponse(request, attempt);
                latestProcessed = Math.max(latestProcessed, request.sequence);
                if (slowdown != null && request.sequence > slowdown.firstSequence) {
                    slowdown = null;
                }
            }
            case TIMEOUT -> concurrency.onTimeout(request, wasOvertaken);
            case UNAVAILABLE -> {
                concurrency.halve(request);
                if (slowdown == null && !wasOvertaken) {
                    slowdown = new Slowdown(request.sequence, nowMs);
                }
                if (slowdown != null && attempt.status() == null) {
                    slowdown.isOutage = true;
                }
            }
        }
    }

    /** The request's share of the concurrency, plus its wait for the endpoint's rate limit. */
    private double costMs(Request request, Attempt attempt, long nowMs) {
        double shareMs = attempt.durationNs() / 1e6 / request.limit;
        return slowdown != null && !slowdown.isOutage && request.sequence > slowdown.firstSequence
                ? shareMs + (double) Math.min(RATE_INTERVAL_MS_MAX, nowMs - slowdown.startMs)
                : shareMs;
    }

    /**
     * The queue delivers the oldest record first, so retries that were all due at once would hold
     * up the other keys. Each one therefore books a multiple of its request's cost.
     */
    private Settlement retry(long backoffMs, double costMs, long nowMs) {
        retriesEndMs = Math.max(retriesEndMs, (double) nowMs) + RETRY_SPACING * costMs;
        // Whole seconds, because only records with equal delays are settled in one request.
        long delayMs =
                Math.min(SPACING_MS_MAX, (long) (retriesEndMs - (double) nowMs) / 1_000 * 1_000);
        return delayMs > backoffMs ? new Settlement(Action.RELEASE, delayMs) : Settlement.RELEASE;
    }

    /** The delay grows with the slowdown, so that the oldest records do not take every request. */
    private long postponementMs(Retries retries, long nowMs) {
        long slowedMs = slowdown == null ? 0 : nowMs - slowdown.startMs;
        return Math.clamp(Math.max(retries.backoffMs(), slowedMs / 2), DELAY_MS_MIN, DELAY_MS_MAX);
    }

    private void hold(long retryAfterMs, long nowMs) {
        heldUntilMs = Math.max(heldUntilMs, nowMs + Math.min(retryAfterMs, DELAY_MS_MAX));
    }
}
