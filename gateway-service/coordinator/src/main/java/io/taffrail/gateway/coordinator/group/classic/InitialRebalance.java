package io.taffrail.gateway.coordinator.group.classic;

/**
 * The initial rebalance of an empty group, which waits for more members after the first (KIP-134).
 * It waits for group.initial.rebalance.delay.ms, and again as long as new members join, but never
 * longer than the first member's rebalance timeout.
 *
 * @param delayMs the current wait
 * @param remainingMs how much may still be added after it
 * @param hasNewcomer whether a member has joined during the current wait
 */
record InitialRebalance(int delayMs, int remainingMs, boolean hasNewcomer) {

    static InitialRebalance begin(int delayMs, int rebalanceTimeoutMs) {
        return new InitialRebalance(delayMs, Math.max(rebalanceTimeoutMs - delayMs, 0), false);
    }

    InitialRebalance withNewcomer() {
        return new InitialRebalance(delayMs, remainingMs, true);
    }

    boolean continues() {
        return hasNewcomer && remainingMs > 0;
    }

    InitialRebalance next(int initialDelayMs) {
        int nextMs = Math.min(initialDelayMs, remainingMs);
        return new InitialRebalance(nextMs, remainingMs - nextMs, false);
    }
}
