package io.taffrail.gateway.transaction;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;

/**
 * The limits of transactions.
 *
 * @param waitingBytesMax the memory limit for writes that wait for a transaction
 * @param requestTimeoutMs how long a leader may wait for its followers
 * @param deliveryTimeoutMs how long a write is retried before its sender gets an error
 */
public record TransactionLimits(long waitingBytesMax, int requestTimeoutMs, int deliveryTimeoutMs) {

    private static final int GRACE_MS = 5_000;

    /**
     * The time after which the coordinator aborts a transaction that this gateway has abandoned.
     * {@code read_committed} consumers are blocked for that long.
     */
    int transactionTimeoutMs() {
        return 2 * requestTimeoutMs + GRACE_MS;
    }

    /** The error for a write that finds too many others waiting. */
    public Rejection full(long waitingBytes) {
        return new Rejection(
                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                "the gateway is buffering "
                        + waitingBytes
                        + " bytes of transactions and writes with an idempotency key, and the limit is "
                        + waitingBytesMax
                        + ": retry in a second");
    }
}
