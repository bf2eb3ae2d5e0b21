package io.taffrail.kernel.runtime;

/** Exponential backoff: the delay doubles with each failed attempt, up to a limit. */
public record Backoff(long firstMs, long maxMs) {

    /**
     * @param failedAttempts 1 after the first failure
     */
    public long delayMs(int failedAttempts) {
        return Math.min(maxMs, firstMs << Math.clamp(failedAttempts - 1L, 0, 20));
    }
}
