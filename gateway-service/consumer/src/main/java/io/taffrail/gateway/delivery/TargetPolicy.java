package io.taffrail.gateway.delivery;

import io.taffrail.gateway.delivery.TargetHealth.Failure;
import io.taffrail.kernel.runtime.RecordRate;
import io.taffrail.kernel.runtime.Retries;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one target is sent its next request. No result spends an attempt: a receiver that
 * rejects everything looks like one that rejects a single record, and must lose nothing. Pure.
 */
final class TargetPolicy {

    static final long DISABLED_AFTER_MS = 5 * 86_400_000L;

    /** Fewer failures in a row are neither stored nor reported. */
    private static final int REPORTED_FAILURES = 3;

    /** Time in which nothing was tried, such as a pause or the age of a backup, is not enough. */
    private static final int DISABLING_FAILURES = 10;

    /** Only records with equal delays are settled in one request. */
    private static final long DELAY_STEP_MS = 250;

    private static final long RATE_STEP_MS = 10;

    /**
     * @param change what to store, or null
     */
    record Verdict(long delayMs, @Nullable UnaryOperator<TargetHealth> change) {}

    /** Whether its last request took long. */
    boolean isSlow;

    /** As {@link TargetHealth#backlog}, before that is stored. */
    @Nullable KeyPlace backlog;

    private @Nullable RecordRate rate;
    private @Nullable WebhookRecordId failingRecord;
    private long failingSinceMs;
    private int failures;

    /** Whether a new instance would decide the same. */
    boolean isBlank() {
        return !isSlow && rate == null && failures == 0 && backlog == null;
    }

    /** How long the rate limit delays the next request. */
    long waitMs(Target target, long nowMs) {
        if (target.rateLimit() == 0) {
            rate = null;
            return 0;
        }
        rate = rate != null ? rate : new RecordRate(2 * RATE_STEP_MS);
        return rate.available(target.rateLimit(), nowMs) > 0
                ? 0
                : Math.clamp(
                        roundUp(rate.nextMs() - nowMs, RATE_STEP_MS),
                        RATE_STEP_MS,
                        DeliveryPolicy.DELAY_MS_MAX);
    }

    void onStart(Target target, long nowMs) {
        if (rate != null) {
            rate.spend(1, target.rateLimit(), nowMs);
        }
    }

    void onDelivered() {
        failures = 0;
        failingRecord = null;
    }

    Verdict onFailure(
            Target target,
            WebhookRecordId record,
            KeyPlace place,
            Attempt attempt,
            Retries retries,
            long wallMs) {
        Failure stored = target.health().failure();
        if (!record.equals(failingRecord) || (stored != null && stored.record() == null)) {
            failingRecord = record;
            failingSinceMs =
                    stored != null && record.equals(stored.record()) ? stored.sinceMs() : wallMs;
            failures = 0;
        }
        failures++;
        backlog = place;
        var failure = new Failure(record, failingSinceMs, attempt.problem());
        if (attempt.outcome() == AttemptOutcome.GONE
                || (failures >= DISABLING_FAILURES
                        && wallMs - failingSinceMs >= DISABLED_AFTER_MS)) {
            return new Verdict(
                    TargetDispatcher.POSTPONEMENT_MS,
                    health -> health.with(failure).withBacklogIn(place).disabled());
        }
        boolean isNews = stored == null ? failures >= REPORTED_FAILURES : !stored.equals(failure);
        return new Verdict(
                Math.max(
                        Math.min(attempt.retryAfterMs(), DeliveryPolicy.DELAY_MS_MAX),
                        backoffMs(target, retries, wallMs)),
                isNews ? health -> health.with(failure).withBacklogIn(place) : null);
    }

    /**
     * Half the time of the failures so far. Keys differ by up to a fifth, to spread the retries.
     */
    long backoffMs(Target target, Retries retries, long wallMs) {
        long failingMs = failures == 0 ? 0 : wallMs - failingSinceMs;
        long baseMs = Math.max(retries.backoffMs(), failingMs / 2);
        long spreadMs = baseMs + baseMs * Math.floorMod(target.key().hashCode(), 64) / (5 * 64);
        long limitMs = Math.max(retries.backoffMs(), retries.backoffMsMax());
        return Math.max(DELAY_STEP_MS, Math.min(limitMs, roundUp(spreadMs, DELAY_STEP_MS)));
    }

    boolean isFailing() {
        return failures > 0;
    }

    private static long roundUp(long ms, long stepMs) {
        return Math.ceilDiv(ms, stepMs) * stepMs;
    }
}
