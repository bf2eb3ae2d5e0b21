package io.taffrail.gateway.transaction;

/**
 * The bounds of transactions.
 *
 * @param waitingBytesMax what writes may take in memory that wait for their transaction
 * @param requestTimeoutMs how long a leader may wait for its followers
 * @param deliveryTimeoutMs how long a write is tried before its sender gets an error
 */
public record TransactionLimits(long waitingBytesMax, int requestTimeoutMs, int deliveryTimeoutMs) {

    private static final int GRACE_MS = 5_000;

    /**
     * After which the coordinator aborts a transaction that this gateway has left. Readers of
     * committed records wait for it so long.
     */
    int transactionTimeoutMs() {
        return 2 * requestTimeoutMs + GRACE_MS;
    }
}
