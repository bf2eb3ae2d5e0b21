package io.taffrail.bench.stages;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The duration of each stage for a series of sequential requests.
 *
 * @param durationsNs per stage, the durations of all requests that passed through every stage
 */
record StageDurations(List<Stage> stages, List<List<Long>> durationsNs) {

    /** One call of a method. */
    record Call(String method, long enteredNs, long leftNs) {}

    /**
     * @param calls ordered by method entry time
     */
    static StageDurations of(List<Stage> stages, List<Call> calls) {
        List<List<Long>> durationsNs = new ArrayList<>();
        stages.forEach(stage -> durationsNs.add(new ArrayList<>()));
        int from = 0;
        while (from < calls.size()) {
            int to = from + 1;
            while (to < calls.size() && !calls.get(to).method().equals(Stage.FIRST)) {
                to++;
            }
            ends(stages, calls.subList(from, to))
                    .ifPresent(ends -> {
                        for (int i = 0; i < stages.size(); i++) {
                            durationsNs.get(i).add(ends.get(i + 1) - ends.get(i));
                        }
                    });
            from = to;
        }
        return new StageDurations(stages, durationsNs);
    }

    /**
     * The start time of the request and the end time of each stage; empty for a request of another
     * type.
     */
    private static Optional<List<Long>> ends(List<Stage> stages, List<Call> request) {
        List<Long> ends = new ArrayList<>();
        ends.add(request.getFirst().enteredNs());
        for (Stage stage : stages) {
            long beganNs = ends.getLast();
            Optional<Long> end =
                    request.stream()
                            .filter(call -> call.method().equals(stage.method()))
                            .map(call -> stage.isUntilLeft() ? call.leftNs() : call.enteredNs())
                            .filter(ns -> ns >= beganNs)
                            .findFirst();
            if (end.isEmpty()) {
                return Optional.empty();
            }
            ends.add(end.get());
        }
        return Optional.of(ends);
    }

    int requests() {
        return durationsNs.getFirst().size();
    }

    /** The rows of a Markdown table. */
    List<String> rows() {
        List<String> rows = new ArrayList<>();
        for (int i = 0; i < stages.size(); i++) {
            rows.add(row(stages.get(i).name(), durationsNs.get(i)));
        }
        List<Long> whole = new ArrayList<>();
        for (int i = 0; i < requests(); i++) {
            int request = i;
            whole.add(durationsNs.stream().mapToLong(stage -> stage.get(request)).sum());
        }
        rows.add(row("all", whole));
        return rows;
    }

    private static String row(String name, List<Long> durationsNs) {
        List<Long> sorted = new ArrayList<>(durationsNs);
        Collections.sort(sorted);
        return "| %s | %.0f | %.0f |"
                .formatted(
                        name,
                        sorted.get(sorted.size() / 2) / 1e3,
                        sorted.get(sorted.size() * 99 / 100) / 1e3);
    }
}
