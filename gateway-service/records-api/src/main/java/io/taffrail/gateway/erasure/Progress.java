package io.taffrail.gateway.erasure;

/** Follows the preparation of an erasure. */
@FunctionalInterface
public interface Progress {
    /**
     * Called between all steps that can take long. It throws to stop the work.
     *
     * @param step what is being done, such as {@code scanning orders}
     * @param total 0 if it is unknown
     */
    void report(String step, long done, long total);
}
