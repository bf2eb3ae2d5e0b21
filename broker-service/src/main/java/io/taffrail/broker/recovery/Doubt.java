package io.taffrail.broker.recovery;

import io.taffrail.kernel.metadata.LogReport.Condition;

/**
 * Why a replica may lack records. It serves nothing until the controller has taken that into
 * account.
 *
 * @param committedEnd records were committed up to this offset at least
 */
public record Doubt(Condition condition, long committedEnd) {

    /** Both reasons. */
    Doubt and(Doubt other) {
        return new Doubt(
                condition.compareTo(other.condition) >= 0 ? condition : other.condition,
                Math.max(committedEnd, other.committedEnd));
    }
}
