package io.taffrail.gateway.coordinator.group.classic;

/**
 * The initial rebalance of an empty group, which waits for more members after the first (KIP-134).
 * It waits for group.initial.rebalance.delay.ms, and again as long as new members join, but never
 * longer than the first member's rebalance timeout.
 * @param delayMs the current wait
 * @param remainingMs how much may still be added after it
 * @param hasNewcomer whether a member has joined during the current wait
 */
record FirstRebalance(int delayMs, int remainingMs, boolean hasNewcomer) {

    static FirstRebalance begin(int delayMs, int rebalanceTimeoutMs) {
        return new FirstRebalance(delayMs, Math.max(rebalanceTimeoutMs - delayMs, 0), false);
    }

    FirstRebalance withNewcomer() {
        return new FirstRebalance(delayMs, remainingMs, true);
    }

    boolean goesOn() {
        return hasNewcomer && remainingMs > 0;
    }

    FirstRebalance next(int initialDelayMs) {
        int nextMs = Math.min(initialDelayMs, remainingMs);
        return new FirstRebalance(nextMs, remainingMs - nextMs, false);
    }
}
