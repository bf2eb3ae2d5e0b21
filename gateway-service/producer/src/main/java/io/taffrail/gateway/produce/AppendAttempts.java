package io.taffrail.gateway.produce;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Backoff;

/**
 * Tracks the attempts to append one batch, and protects its sequence numbers. Once an attempt may
 * have been appended, the batch is only resent unchanged. Unless it then succeeds, its producer id
 * is never used again, because the next batch would be dropped as a duplicate.
 */
final class AppendAttempts {

    private static final Backoff BACKOFF = new Backoff(20, 200);

    /** Enough for another replica to take over. A full disk without one is reported soon. */
    private static final long STORAGE_ERROR_MS_MAX = 3_000;

    private final long startMs;
    private final long timeoutMs;
    private int failures;
    private boolean isUncertain;

    /** What to do after a failed attempt. */
    enum Next {
        /** Send the same bytes after {@link #backoffMs}. */
        RETRY,
        /** The batch is not in the log: send it under a new producer id. */
        NEW_PRODUCER,
        FAIL
    }

    AppendAttempts(long startMs, long timeoutMs) {
        this.startMs = startMs;
        this.timeoutMs = timeoutMs;
    }

    Next onRejected(ErrorCode reason, long nowMs) {
        isUncertain |= reason.mayHaveAppended();
        boolean isLate =
                !countFailure(nowMs)
                        || (reason == ErrorCode.KAFKA_STORAGE_ERROR
                                && nowMs - startMs >= STORAGE_ERROR_MS_MAX);
        if (isLate) {
            return Next.FAIL;
        }
        if (reason.isProducerMismatch()) {
            return isUncertain ? Next.FAIL : Next.NEW_PRODUCER;
        }
        // An exceeded quota is reported at once, so that the sender slows down.
        boolean isRetried = reason.isRetriable() && reason != ErrorCode.THROTTLING_QUOTA_EXCEEDED;
        return isRetried ? Next.RETRY : Next.FAIL;
    }

    /** Records that the log is known not to have the batch. */
    void onMissing() {
        isUncertain = false;
    }

    /** Returns whether there is time for another attempt. */
    boolean countFailure(long nowMs) {
        failures++;
        return nowMs - startMs < timeoutMs;
    }

    long backoffMs() {
        return BACKOFF.delayMs(failures);
    }

    /** Whether the batch may be in the log. */
    boolean isUncertain() {
        return isUncertain;
    }

    /** The error for the sender. The last error alone could suggest that nothing was stored. */
    Rejection failure(Rejection last) {
        return isUncertain && !last.reason().mayHaveAppended()
                ? new Rejection(
                        last.reason().isRetriable() ? last.reason() : ErrorCode.REQUEST_TIMED_OUT,
                        last.message() + " (an earlier attempt may have stored the records)")
                : last;
    }
}
