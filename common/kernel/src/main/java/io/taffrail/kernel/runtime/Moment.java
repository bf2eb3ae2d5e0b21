package io.taffrail.kernel.runtime;

/** A reading of both clocks, for a time that is shown and also starts a duration. */
public record Moment(long wallMs, long stopwatchMs) {

    /** Negative if the other moment is later. Both must come from the same process. */
    public long msSince(Moment other) {
        return stopwatchMs - other.stopwatchMs;
    }
}
