package io.taffrail.gateway.alerts;

import io.taffrail.kernel.runtime.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Decides when alerts fire and resolve: after a change has lasted for a delay. Deterministic,
 * without I/O.
 */
final class AlertStates {

    private final long delayMs;
    private final Map<String, AlertEvent> firing = new LinkedHashMap<>();
    private final Map<String, Moment> presentSince = new HashMap<>();
    private final Map<Occurrence, Moment> absentSince = new HashMap<>();

    private record Occurrence(String id, long startedMs) {
        static Occurrence of(AlertEvent event) {
            return new Occurrence(event.alert().id(), event.startedMs());
        }
    }

    AlertStates(long delayMs) {
        this.delayMs = delayMs;
    }

    /** Applies an event that is already in the topic. */
    void replay(AlertEvent event) {
        if (event.endedMs() == null) {
            firing.put(event.alert().id(), event);
        } else {
            firing.remove(event.alert().id());
        }
    }

    /** Returns the events to publish. */
    List<AlertEvent> observe(Observation observation, Moment now) {
        Map<String, Alert> present = new LinkedHashMap<>();
        observation.present().forEach(alert -> present.putIfAbsent(alert.id(), alert));
        presentSince.keySet().retainAll(present.keySet());
        absentSince
                .keySet()
                .retainAll(
                        firing.values().stream().map(Occurrence::of).collect(Collectors.toSet()));

        List<AlertEvent> events = new ArrayList<>();
        for (AlertEvent open : firing.values()) {
            String id = open.alert().id();
            if (present.containsKey(id) || !observation.isMeasured().test(open.alert())) {
                absentSince.remove(Occurrence.of(open));
                continue;
            }
            Moment ended = absentSince.computeIfAbsent(Occurrence.of(open), _ -> now);
            if (now.msSince(ended) >= delayMs) {
                // The clock may have been set back since the alert began.
                long endedMs = Math.max(open.startedMs(), ended.wallMs());
                events.add(new AlertEvent(open.alert(), open.startedMs(), endedMs));
                absentSince.remove(Occurrence.of(open));
            }
        }
        for (Alert alert : present.values()) {
            Moment started = presentSince.computeIfAbsent(alert.id(), _ -> now);
            AlertEvent open = firing.get(alert.id());
            if (open == null && now.msSince(started) >= delayMs) {
                events.add(new AlertEvent(alert, started.wallMs(), null));
            } else if (open != null && !open.alert().type().equals(alert.type())) {
                // For example, a disk that was almost full has failed.
                events.add(new AlertEvent(alert, open.startedMs(), null));
            }
        }
        events.forEach(this::replay);
        return events;
    }
}
