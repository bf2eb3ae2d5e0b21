package io.taffrail.gateway.delivery;

import org.jspecify.annotations.Nullable;

/**
 * Distinguishes bad records from an outage when no good record gets a turn. It watches one failing
 * record. At the age limit, that record causes a <em>check</em>: a request that a working endpoint
 * accepts. The record is rejected if it fails both before and after an accepted check.
 */
final class AgeLimit {
    /** After this time, an accepted check no longer shows that the endpoint works. */
    private static final long CHECK_VALID_MS = 60_000;

    /** A record that has not failed again for this long may have left the queue. */
    private static final long WATCH_MS = 2 * DeliveryPolicy.DELAY_MS_MAX;

    private @Nullable WebhookRecordId watched;
    private long failedMs;
    private long dueMs;
    private long acceptedMs = Long.MIN_VALUE;
    private boolean wasChecked;
    private boolean isCheckWanted;
    private boolean acceptsChecks;

    boolean isCheckWanted() {
        return isCheckWanted;
    }

    /** Whether the latest check was accepted. */
    boolean acceptsChecks() {
        return acceptsChecks;
    }

    void onFailure(WebhookRecordId record, long ageLimitMs, long nowMs) {
        if (watched == null || (!record.equals(watched) && nowMs - failedMs > WATCH_MS)) {
            watched = record;
            wasChecked = false;
            dueMs = nowMs + ageLimitMs;
            acceptedMs = Long.MIN_VALUE;
        }
        if (record.equals(watched)) {
            failedMs = nowMs;
            if (isCheckDue(nowMs)) {
                isCheckWanted = true;
                wasChecked = true;
                dueMs = nowMs + ageLimitMs;
            }
        }
    }

    void onCheck(boolean isAccepted, long nowMs) {
        isCheckWanted = false;
        acceptsChecks = isAccepted;
        acceptedMs = isAccepted ? nowMs : Long.MIN_VALUE;
    }

    boolean followsAcceptedCheck(WebhookRecordId record, long nowMs) {
        return record.equals(watched) && nowMs - CHECK_VALID_MS <= acceptedMs;
    }

    /** The watched record is retried at its first age limit, and directly after a check. */
    long delayMsMax(WebhookRecordId record, long nowMs) {
        if (!record.equals(watched) || (wasChecked && !isCheckWanted)) {
            return Long.MAX_VALUE;
        }
        return isCheckWanted ? 0 : Math.max(0, dueMs - nowMs);
    }

    void forget(WebhookRecordId record) {
        if (record.equals(watched)) {
            watched = null;
        }
    }

    private boolean isCheckDue(long nowMs) {
        return nowMs >= dueMs;
    }
}
