package io.taffrail.gateway.delivery;

import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import java.util.LinkedHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one webhook sends a request, and whether a failure spends its record's attempt. A
 * record is blamed if it fails again after a later request has succeeded, or if it alone fails.
 *
 * <p>Ordering by key can leave no other record to succeed. At its age limit, a failing record
 * therefore causes a <em>check</em>: a request that a working endpoint accepts. The record is
 * rejected if it fails both before and after an accepted check.
 *
 * <p>Pure; times are readings of a monotonic clock.
 */
public final class DeliveryPolicy {

    static final long DELAY_MS_MAX = 15 * 60_000;

    /** Other records get their turn before a record is retried, which reveals an outage. */
    private static final long DELAY_MS_MIN = 200;

    private static final int CONCURRENCY_AT_START = 4;
    private static final int SUSPECTS_MAX = 1_024;
    private static final Backoff PROBES = new Backoff(10, 2_000);

    /** Records that are locked ahead for each request in flight, to save round trips. */
    private static final int PREFETCH_FACTOR = 4;

    /** Limits the rate of checks if the queue has no backoff. */
    private static final long AGE_LIMIT_MS_MIN = 5_000;

    /** After this time, an accepted check no longer shows that the endpoint works. */
    private static final long CHECK_VALID_MS = 60_000;

    /** The queue's first and longest retry delay, and its delivery count limit. */
    public record Retries(long backoffMs, long backoffMsMax, int attemptsMax) {
        /** The sum of the delays between all attempts of a record. */
        long ageLimitMs() {
            var backoff = new Backoff(backoffMs, Math.max(backoffMs, backoffMsMax));
            return Math.max(
                    AGE_LIMIT_MS_MIN,
                    IntStream.range(1, attemptsMax).mapToLong(backoff::delayMs).sum());
        }
    }

    /**
     * @param sequence orders requests by their start
     */
    record Request(WebhookRecordId record, int deliveryCount, long sequence, boolean isProbe) {}

    /** How to settle a record. RETURN spends no attempt. */
    public record Settlement(Action action, long delayMs) {
        static final Settlement ACCEPT = new Settlement(Action.ACCEPT, QueueCommand.GROUP_DEFAULT);
        static final Settlement RELEASE =
                new Settlement(Action.RELEASE, QueueCommand.GROUP_DEFAULT);
        static final Settlement REJECT = new Settlement(Action.REJECT, QueueCommand.GROUP_DEFAULT);
        public static final Settlement RETURN = new Settlement(Action.RETURN, 0);
    }

    /** The sequences of a record's first and latest failed requests, and when the first failed. */
    private record Suspect(long first, long latest, long sinceMs) {}

    private record AcceptedCheck(WebhookRecordId record, long atMs) {}

    /** The failures since the last success that no record is known to have caused. */
    private static final class Streak {
        final Request first;
        final long startMs;
        boolean hasSeveralRecords;
        boolean isUnavailable;
        int failedProbes;
        long nextProbeMs;
        long checkedMs;

        Streak(Request first, long startMs) {
            this.first = first;
            this.startMs = startMs;
            this.checkedMs = startMs;
        }
    }

    private final int concurrencyMax;
    private final LinkedHashMap<WebhookRecordId, Suspect> suspects = new LinkedHashMap<>();
    private int concurrency;
    private int inFlight;
    private boolean isProbeInFlight;
    private long nextSequence;
    private long latestSuccess = -1;
    private long heldUntilMs = Long.MIN_VALUE;
    private @Nullable Streak streak;
    private @Nullable WebhookRecordId awaitingCheck;
    private @Nullable AcceptedCheck acceptedCheck;

    DeliveryPolicy(int concurrencyMax) {
        this.concurrencyMax = concurrencyMax;
        this.concurrency = Math.min(concurrencyMax, CONCURRENCY_AT_START);
    }

    boolean isProbing() {
        return streak != null && (streak.hasSeveralRecords || streak.isUnavailable);
    }

    /** Whether the endpoint has succeeded, and is not failing now. */
    boolean isHealthy() {
        return latestSuccess >= 0 && !isProbing();
    }

    /** No request starts before this time. */
    long notBeforeMs() {
        return streak != null && isProbing()
                ? Math.max(heldUntilMs, streak.nextProbeMs)
                : heldUntilMs;
    }

    boolean mayStart(long nowMs) {
        return awaitingCheck == null
                && nowMs >= notBeforeMs()
                && (isProbing()
                        ? !isProbeInFlight && inFlight < concurrencyMax
                        : inFlight < concurrency);
    }

    /** How many records to lock now, given the number that are already waiting to be sent. */
    int wanted(int waiting, long nowMs) {
        if (isProbing() || nowMs < heldUntilMs) {
            return waiting == 0 && mayStart(nowMs) ? 1 : 0;
        }
        int ahead = (isHealthy() ? PREFETCH_FACTOR : 1) * concurrency;
        return waiting <= ahead / 2 ? ahead - waiting : 0;
    }

    Request start(WebhookRecordId record, int deliveryCount) {
        inFlight++;
        isProbeInFlight |= isProbing();
        return new Request(record, deliveryCount, nextSequence++, isProbing());
    }

    /** Starts a check if one is due. It runs alone, because it can repeat a record of any key. */
    boolean startCheck(long nowMs) {
        if (awaitingCheck == null || inFlight > 0 || nowMs < heldUntilMs) {
            return false;
        }
        inFlight++;
        return true;
    }

    /**
     * An accepted check is no evidence against other records: an endpoint may accept only
     * duplicates.
     */
    void finishCheck(AttemptOutcome outcome, long retryAfterMs, long nowMs) {
        inFlight--;
        hold(retryAfterMs, nowMs);
        acceptedCheck =
                outcome == AttemptOutcome.DELIVERED && awaitingCheck != null
                        ? new AcceptedCheck(awaitingCheck, nowMs)
                        : null;
        awaitingCheck = null;
    }

    /** A rejected record explains the failures so far, so they are no sign of an outage. */
    void endStreak() {
        streak = null;
    }

    Settlement finish(
            Request request,
            AttemptOutcome outcome,
            long retryAfterMs,
            Retries retries,
            long nowMs) {
        inFlight--;
        isProbeInFlight &= !request.isProbe;
        if (outcome == AttemptOutcome.DELIVERED) {
            succeed(request);
            return Settlement.ACCEPT;
        }
        if (outcome != AttemptOutcome.FAILED) {
            concurrency = Math.max(1, concurrency / 2);
            hold(retryAfterMs, nowMs);
        }
        Suspect suspect = suspects.get(request.record);
        boolean isCause =
                suspect != null
                        && (outcome == AttemptOutcome.FAILED
                                ? suspect.first < latestSuccess
                                : outcome == AttemptOutcome.OVERLOADED
                                        && suspect.latest < latestSuccess);
        if (request.sequence > latestSuccess) {
            extendStreak(request, outcome, isCause, nowMs);
        }
        if (outcome == AttemptOutcome.UNREACHABLE) {
            return Settlement.RETURN;
        }
        if (outcome == AttemptOutcome.FAILED || outcome == AttemptOutcome.OVERLOADED) {
            if (followsAcceptedCheck(request.record, nowMs)) {
                suspects.remove(request.record);
                acceptedCheck = null;
                endStreak();
                return Settlement.REJECT;
            }
            boolean isAlone = outcome == AttemptOutcome.FAILED && suspect != null && inFlight == 0;
            // With that many failing records, some must be blamed without evidence, or none is.
            boolean isRemembered = remember(request, suspect, nowMs);
            if (!isProbing() && (isCause || isAlone || !isRemembered)) {
                return spendAttempt(request, retries);
            }
            if (streak != null && suspect != null && isCheckDue(streak, suspect, retries, nowMs)) {
                streak.checkedMs = nowMs;
                awaitingCheck = request.record;
                return Settlement.RETURN;
            }
        }
        // The delay grows, so that probes get past a series of bad records.
        long outageMs = streak == null ? 0 : nowMs - streak.startMs;
        return new Settlement(
                Action.RETURN,
                Math.clamp(Math.max(retries.backoffMs, outageMs / 2), DELAY_MS_MIN, DELAY_MS_MAX));
    }

    private boolean isCheckDue(Streak streak, Suspect suspect, Retries retries, long nowMs) {
        // A new check would replace the accepted one before its record has had its turn.
        return !hasAcceptedCheck(nowMs)
                && nowMs - Math.max(streak.checkedMs, suspect.sinceMs) >= retries.ageLimitMs();
    }

    private boolean followsAcceptedCheck(WebhookRecordId record, long nowMs) {
        return acceptedCheck != null
                && acceptedCheck.record.equals(record)
                && hasAcceptedCheck(nowMs);
    }

    private boolean hasAcceptedCheck(long nowMs) {
        return acceptedCheck != null && nowMs - acceptedCheck.atMs <= CHECK_VALID_MS;
    }

    private void hold(long retryAfterMs, long nowMs) {
        heldUntilMs = Math.max(heldUntilMs, nowMs + Math.min(retryAfterMs, DELAY_MS_MAX));
    }

    private void succeed(Request request) {
        acceptedCheck = null;
        suspects.remove(request.record);
        concurrency = Math.min(concurrencyMax, concurrency + 1);
        latestSuccess = Math.max(latestSuccess, request.sequence);
        if (streak != null && request.sequence > streak.first.sequence) {
            streak = null;
        }
    }

    private void extendStreak(
            Request request, AttemptOutcome outcome, boolean isCause, long nowMs) {
        boolean isFirst = streak == null;
        if (streak == null) {
            if (isCause) {
                return;
            }
            streak = new Streak(request, nowMs);
        }
        streak.isUnavailable =
                switch (outcome) {
                    case DELIVERED, FAILED -> false;
                    case OVERLOADED -> streak.isUnavailable || !(isFirst || isCause);
                    case THROTTLED, GONE, UNREACHABLE -> true;
                };
        streak.hasSeveralRecords |= !isCause && !request.record.equals(streak.first.record);
        streak.failedProbes += request.isProbe ? 1 : 0;
        streak.nextProbeMs = nowMs + PROBES.delayMs(streak.failedProbes + 1);
    }

    /** Returns false if there was no room, and then makes room for the next record. */
    private boolean remember(Request request, @Nullable Suspect before, long nowMs) {
        if (before == null && suspects.size() >= SUSPECTS_MAX) {
            suspects.pollFirstEntry();
            return false;
        }
        suspects.put(
                request.record,
                before == null
                        ? new Suspect(request.sequence, request.sequence, nowMs)
                        : new Suspect(before.first, request.sequence, before.sinceMs));
        return true;
    }

    private Settlement spendAttempt(Request request, Retries retries) {
        if (request.deliveryCount < retries.attemptsMax) {
            return Settlement.RELEASE;
        }
        suspects.remove(request.record);
        return Settlement.REJECT;
    }
}
