package io.taffrail.cli.connector;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The status of a connector and its tasks, as reported by a worker.
 *
 * @param type source or sink
 */
record ConnectorStatus(String name, String type, Part connector, List<Part> tasks) {

    /** Kafka's state for a connector or task that no worker has started. */
    private static final String UNASSIGNED = "UNASSIGNED";

    /**
     * The connector itself, or one of its tasks.
     *
     * @param name {@code connector} or {@code task 0}
     * @param state in lower case, such as running, paused, failed
     * @param worker the address of the worker that runs it
     * @param trace the stack trace of its failure, or empty
     */
    record Part(String name, String state, String worker, String trace) {

        private static final Pattern FRAME = Pattern.compile("^\\s+(at |\\.\\.\\. \\d+ )");
        private static final int REASONS_MAX = 6;

        static Part of(String name, JsonNode part) {
            return new Part(
                    name,
                    part.path("state").asString(UNASSIGNED).toLowerCase(Locale.ROOT),
                    part.path("worker_id").asString("-"),
                    part.path("trace").asString(""));
        }

        boolean hasFailed() {
            return state.equals("failed");
        }

        /** The messages of the failure and its causes, without stack frames. */
        List<String> reasons() {
            return trace.lines()
                    .filter(line -> !line.isBlank() && !FRAME.matcher(line).find())
                    .limit(REASONS_MAX)
                    .toList();
        }
    }

    /**
     * @param status the response of {@code /connectors/NAME/status}
     */
    static ConnectorStatus of(String name, JsonNode status) {
        List<Part> tasks = new ArrayList<>();
        status.path("tasks")
                .forEach(task -> tasks.add(Part.of("task " + task.path("id").asString("?"), task)));
        return new ConnectorStatus(
                name,
                status.path("type").asString("-"),
                Part.of("connector", status.path("connector")),
                tasks);
    }

    ConnectorStatus withTraces(UnaryOperator<String> change) {
        UnaryOperator<Part> changed =
                part ->
                        new Part(
                                part.name(),
                                part.state(),
                                part.worker(),
                                change.apply(part.trace()));
        return new ConnectorStatus(
                name, type, changed.apply(connector), tasks.stream().map(changed).toList());
    }

    List<Part> failed() {
        return parts().filter(Part::hasFailed).toList();
    }

    Stream<Part> parts() {
        return Stream.concat(Stream.of(connector), tasks.stream());
    }

    long tasksIn(String state) {
        return tasks.stream().filter(task -> task.state().equals(state)).count();
    }

    /** Such as {@code 2 running, 1 failed}. */
    String taskSummary() {
        Map<String, Long> counts =
                tasks.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Part::state, LinkedHashMap::new, Collectors.counting()));
        return counts.isEmpty()
                ? "none"
                : counts.entrySet().stream()
                        .map(each -> each.getValue() + " " + each.getKey())
                        .collect(Collectors.joining(", "));
    }

    Map<String, @Nullable Object> json() {
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("connector", name);
        json.put("type", type);
        json.put("state", connector.state());
        json.put("tasks", tasks.size());
        json.put("tasks_running", tasksIn("running"));
        json.put("tasks_failed", tasksIn("failed"));
        return json;
    }
}
