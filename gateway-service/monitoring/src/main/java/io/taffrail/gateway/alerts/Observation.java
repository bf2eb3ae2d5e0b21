package io.taffrail.gateway.alerts;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The problems at one point in time.
 *
 * @param isMeasured false for a problem whose absence is inconclusive, because it could not be
 *     checked or another problem hides it
 */
public record Observation(List<Alert> present, Predicate<Alert> isMeasured) {

    public Observation and(Observation other) {
        return new Observation(
                Stream.concat(present.stream(), other.present.stream()).toList(),
                isMeasured.and(other.isMeasured));
    }
}
