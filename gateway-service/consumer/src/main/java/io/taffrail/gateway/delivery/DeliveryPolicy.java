package io.taffrail.gateway.delivery;

import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import java.util.LinkedHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one webhook sends a request, and whether a failure spends its record's attempt, by
 * the {@link ResultKind}. Pure; times are readings of a monotonic clock.
 */
public final class DeliveryPolicy {

    static final long DELAY_MS_MAX = 15 * 60_000;

    /** Other records get their turn before a record is retried, which reveals an outage. */
    private static final long DELAY_MS_MIN = 200;

    private static final int FAILURES_MAX = 1_024;

    /** The retries of bad records take at most one part in this many of the capacity. */
    private static final int RETRY_SPACING = 3;

    private static final long SPACING_MS_MAX = 12 * 3_600_000;

    /** A longer wait for the endpoint is an outage, and not the pace of its rate limit. */
    private static final long RATE_INTERVAL_MS_MAX = 60_000;

    /** A rate limit lets several requests pass between two rejections. */
    private static final long THROTTLED_MS = 1_000;

    /** Records that are locked ahead for each request in flight, to save round trips. */
    private static final int PREFETCH_FACTOR = 4;

    /** Limits the rate of checks if the queue has no backoff. */
    private static final long AGE_LIMIT_MS_MIN = 5_000;

    /** The queue's first and longest retry delay, and its delivery count limit. */
    public record Retries(long backoffMs, long backoffMsMax, int attemptsMax) {
        /** The sum of the delays between all attempts of a record. */
        long ageLimitMs() {
            return Math.max(
                    AGE_LIMIT_MS_MIN,
                    IntStream.range(1, attemptsMax).mapToLong(this::delayMs).sum());
        }

        long delayMs(int attempts) {
            return new Backoff(backoffMs, Math.max(backoffMs, backoffMsMax)).delayMs(attempts);
        }
    }

    /**
     * @param sequence orders requests by their start
     * @param inFlight the number of requests in flight when it started, including itself
     * @param limit how many requests, or probes, could be in flight when it started
     */
    record Request(
            WebhookRecordId record,
            int deliveryCount,
            long sequence,
            int inFlight,
            int limit,
            boolean isProbe) {}

    /** How to settle a record. RETURN spends no attempt. */
    public record Settlement(Action action, long delayMs) {
        static final Settlement ACCEPT = new Settlement(Action.ACCEPT, QueueCommand.GROUP_DEFAULT);
        static final Settlement RELEASE =
                new Settlement(Action.RELEASE, QueueCommand.GROUP_DEFAULT);
        static final Settlement REJECT = new Settlement(Action.REJECT, QueueCommand.GROUP_DEFAULT);
        public static final Settlement RETURN = new Settlement(Action.RETURN, 0);
    }

    private final Concurrency concurrency;

    /** The sequence of each record's latest failure that can have either cause. */
    private final LinkedHashMap<WebhookRecordId, Long> failures = new LinkedHashMap<>();

    private int inFlight;
    private int probesInFlight;
    private long nextSequence;
    private long latestSuccess = -1;
    private @Nullable Long processedMs;
    private double retriesEndMs = Double.NEGATIVE_INFINITY;
    private long heldUntilMs = Long.MIN_VALUE;
    private long throttledMs = Long.MIN_VALUE;
    private @Nullable Outage outage;

    DeliveryPolicy(int concurrencyMax, long timeoutMs) {
        this.concurrency = new Concurrency(concurrencyMax, timeoutMs);
    }

    boolean isProbing() {
        return outage != null && outage.isProbing();
    }

    /** Whether the endpoint has worked, and is not failing now. */
    boolean isHealthy() {
        return processedMs != null && !isProbing();
    }

    /** No request starts before this time. */
    long notBeforeMs() {
        return outage == null ? heldUntilMs : Math.max(heldUntilMs, outage.pauseEndMs());
    }

    boolean mayStart(long nowMs) {
        return !isCheckWanted()
                && nowMs >= notBeforeMs()
                && inFlight < concurrency.max()
                && (isProbing() ? probesInFlight : inFlight) < limit();
    }

    /** How many records to lock now, given the number that are already waiting to be sent. */
    int wanted(int waiting, long nowMs) {
        if (isProbing() || nowMs < heldUntilMs) {
            return waiting == 0 && mayStart(nowMs) ? limit() : 0;
        }
        int ahead = (isHealthy() ? PREFETCH_FACTOR : 1) * limit();
        return waiting <= ahead / 2 ? ahead - waiting : 0;
    }

    Request start(WebhookRecordId record, int deliveryCount) {
        inFlight++;
        probesInFlight += isProbing() ? 1 : 0;
        return new Request(record, deliveryCount, nextSequence++, inFlight, limit(), isProbing());
    }

    /** Starts a check if one is due. It runs alone, because it can repeat a record of any key. */
    boolean startCheck(long nowMs) {
        if (!isCheckWanted() || inFlight > 0 || nowMs < heldUntilMs) {
            return false;
        }
        inFlight++;
        return true;
    }

    void finishCheck(AttemptOutcome outcome, long retryAfterMs, long nowMs) {
        inFlight--;
        hold(retryAfterMs, nowMs);
        if (outage != null) {
            outage.ageLimit.onCheck(outcome == AttemptOutcome.DELIVERED, nowMs);
        }
    }

    Settlement finish(Request request, Attempt attempt, Retries retries, long nowMs) {
        inFlight--;
        probesInFlight -= request.isProbe ? 1 : 0;
        hold(attempt.retryAfterMs(), nowMs);
        ResultKind kind = ResultKind.of(attempt);
        return switch (kind) {
            case DELIVERED -> {
                onProcessed(request, attempt, nowMs);
                latestSuccess = Math.max(latestSuccess, request.sequence);
                if (outage != null && request.sequence > outage.firstSequence) {
                    outage = null;
                }
                yield Settlement.ACCEPT;
            }
            case INVALID_RECORD -> rejectAsBad(request, attempt, retries, nowMs);
            case UNAVAILABLE -> {
                throttledMs = nowMs;
                concurrency.onOverload(request, attempt, request.sequence < latestSuccess);
                pause(request, kind, nowMs);
                yield attempt.outcome() == AttemptOutcome.UNREACHABLE
                        ? Settlement.RETURN
                        : new Settlement(Action.RETURN, postponementMs(retries, nowMs));
            }
            case NO_RESPONSE -> {
                concurrency.onOverload(request, attempt, request.sequence < latestSuccess);
                Long previous = failures.get(request.record);
                boolean counts = previous != null && previous < latestSuccess;
                yield finishUnclear(request, attempt, counts, retries, nowMs);
            }
            case OTHER_ERROR -> {
                boolean counts = request.deliveryCount > 1 || failures.containsKey(request.record);
                yield finishUnclear(request, attempt, counts, retries, nowMs);
            }
        };
    }

    /**
     * @param counts whether the failure spends an attempt unless the webhook is probing
     */
    private Settlement finishUnclear(
            Request request, Attempt attempt, boolean counts, Retries retries, long nowMs) {
        ResultKind kind = ResultKind.of(attempt);
        boolean isError = kind == ResultKind.OTHER_ERROR;
        if (counts && !isProbing()) {
            if (isError) {
                return rejectAsBad(request, attempt, retries, nowMs);
            }
            remember(request);
            return spendAttempt(request, attempt, retries, nowMs);
        }
        if (outage != null && outage.ageLimit.followsAcceptedCheck(request.record, nowMs)) {
            forget(request.record);
            return Settlement.REJECT;
        }
        if (outage != null && isError && request.deliveryCount > 1) {
            outage.onBadRecord(concurrency.limit());
        } else if (outage != null && isError && outage.ageLimit.acceptsChecks()) {
            // Only the first attempt, because an endpoint may accept nothing but duplicates.
            return rejectAsBad(request, attempt, retries, nowMs);
        } else {
            pause(request, kind, nowMs);
            // With that many failing records, some must be blamed without evidence, or none is.
            if (!remember(request) && !isProbing()) {
                return spendAttempt(request, attempt, retries, nowMs);
            }
        }
        long delayMs = postponementMs(retries, nowMs);
        if (outage != null && outage.isProbing()) {
            outage.ageLimit.onFailure(request.record, retries.ageLimitMs(), nowMs);
            delayMs = Math.min(delayMs, outage.ageLimit.delayMsMax(request.record, nowMs));
        }
        return new Settlement(Action.RETURN, delayMs);
    }

    private Settlement rejectAsBad(Request request, Attempt attempt, Retries retries, long nowMs) {
        Settlement settlement = spendAttempt(request, attempt, retries, nowMs);
        onProcessed(request, attempt, nowMs);
        if (outage != null) {
            outage.onBadRecord(concurrency.limit());
        }
        return settlement;
    }

    /**
     * The queue delivers the oldest record first, so retries that were all due at once would hold
     * up the other keys. Each one therefore books a multiple of the time that its request took: its
     * share of the concurrency, or the wait for the endpoint's rate limit.
     */
    private Settlement spendAttempt(Request request, Attempt attempt, Retries retries, long nowMs) {
        if (request.deliveryCount >= retries.attemptsMax) {
            forget(request.record);
            return Settlement.REJECT;
        }
        double tookMs =
                request.isProbe && processedMs != null && throttledMs >= processedMs - THROTTLED_MS
                        ? Math.min(RATE_INTERVAL_MS_MAX, nowMs - processedMs)
                        : attempt.durationNs() / 1e6 / request.limit;
        retriesEndMs = Math.max(retriesEndMs, (double) nowMs) + RETRY_SPACING * tookMs;
        // Whole seconds, because only records with equal delays are settled in one request.
        long delayMs =
                Math.min(SPACING_MS_MAX, (long) (retriesEndMs - (double) nowMs) / 1_000 * 1_000);
        return delayMs > retries.delayMs(request.deliveryCount)
                ? new Settlement(Action.RELEASE, delayMs)
                : Settlement.RELEASE;
    }

    /** The delay grows with the outage, so that probes reach the records that have not failed. */
    private long postponementMs(Retries retries, long nowMs) {
        long outageMs = outage == null ? 0 : nowMs - outage.startMs;
        return Math.clamp(Math.max(retries.backoffMs, outageMs / 2), DELAY_MS_MIN, DELAY_MS_MAX);
    }

    private int limit() {
        return outage != null && outage.isProbing() ? outage.probesMax() : concurrency.limit();
    }

    private boolean isCheckWanted() {
        return outage != null && outage.ageLimit.isCheckWanted();
    }

    private void hold(long retryAfterMs, long nowMs) {
        heldUntilMs = Math.max(heldUntilMs, nowMs + Math.min(retryAfterMs, DELAY_MS_MAX));
    }

    private void pause(Request request, ResultKind kind, long nowMs) {
        if (request.sequence < latestSuccess) {
            return;
        }
        if (outage == null) {
            outage = new Outage(request.sequence, nowMs);
        }
        outage.pause(kind, nowMs);
    }

    private void onProcessed(Request request, Attempt attempt, long nowMs) {
        processedMs = nowMs;
        forget(request.record);
        concurrency.onResponse(request, attempt);
    }

    /** Returns false if there was no room, and then makes room for the next record. */
    private boolean remember(Request request) {
        if (failures.size() >= FAILURES_MAX && !failures.containsKey(request.record)) {
            failures.pollFirstEntry();
            return false;
        }
        failures.put(request.record, request.sequence);
        return true;
    }

    private void forget(WebhookRecordId record) {
        failures.remove(record);
        if (outage != null) {
            outage.ageLimit.forget(record);
        }
    }
}
