package io.taffrail.broker.recovery;

import io.taffrail.kernel.metadata.LogReport.Condition;

/**
 * Why a replica may lack records. The replica serves no requests until the controller has taken
 * this into account.
 *
 * @param committedEnd records were committed at least up to this offset
 */
public record Doubt(Condition condition, long committedEnd) {

    /** Combines two doubts. */
    Doubt and(Doubt other) {
        return new Doubt(
                condition.compareTo(other.condition) >= 0 ? condition : other.condition,
                Math.max(committedEnd, other.committedEnd));
    }
}
