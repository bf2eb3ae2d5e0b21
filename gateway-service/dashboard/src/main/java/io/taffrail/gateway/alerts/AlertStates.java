package io.taffrail.gateway.alerts;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides when alerts fire and resolve: after a change has lasted for a delay. Deterministic,
 * without I/O.
 */
final class AlertStates {

    private final long delayMs;
    private final Map<String, AlertEvent> firing = new LinkedHashMap<>();
    private final Map<String, Long> presentSinceMs = new HashMap<>();
    private final Map<String, Long> absentSinceMs = new HashMap<>();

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
    List<AlertEvent> observe(Observation observation, long nowMs) {
        Map<String, Alert> present = new LinkedHashMap<>();
        observation.present().forEach(alert -> present.putIfAbsent(alert.id(), alert));
        presentSinceMs.keySet().retainAll(present.keySet());

        List<AlertEvent> events = new ArrayList<>();
        for (AlertEvent open : firing.values()) {
            String id = open.alert().id();
            if (present.containsKey(id) || !observation.isMeasured().test(open.alert())) {
                absentSinceMs.remove(id);
                continue;
            }
            long endedMs = absentSinceMs.computeIfAbsent(id, _ -> nowMs);
            if (nowMs - endedMs >= delayMs) {
                absentSinceMs.remove(id);
                events.add(new AlertEvent(open.alert(), open.startedMs(), endedMs));
            }
        }
        for (Alert alert : present.values()) {
            long startedMs = presentSinceMs.computeIfAbsent(alert.id(), _ -> nowMs);
            AlertEvent open = firing.get(alert.id());
            if (open == null && nowMs - startedMs >= delayMs) {
                events.add(new AlertEvent(alert, startedMs, null));
            } else if (open != null && !open.alert().type().equals(alert.type())) {
                // For example, a disk that was almost full has failed.
                events.add(new AlertEvent(alert, open.startedMs(), null));
            }
        }
        events.forEach(this::replay);
        return events;
    }
}
