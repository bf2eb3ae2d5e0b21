package io.taffrail.bench.subscribers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The result of a trial.
 *
 * @param measurements the measurements by name, in table order
 * @param faults one sentence per failed check; empty on success
 */
public record TrialResult(Map<String, String> measurements, List<String> faults) {

    public TrialResult {
        faults = List.copyOf(faults);
    }

    /** Formats the measurements as table rows. */
    public String table() {
        var lines = new ArrayList<String>();
        measurements.forEach((name, value) -> lines.add("| " + name + " | " + value + " |"));
        return String.join("\n", lines);
    }
}
