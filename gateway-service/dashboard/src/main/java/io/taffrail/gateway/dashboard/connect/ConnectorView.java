package io.taffrail.gateway.dashboard.connect;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.taffrail.plan.ConnectorSecrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A connector, without its settings, which may contain passwords.
 *
 * @param type source or sink
 * @param plugin the connector class
 * @param state as Kafka names it, such as RUNNING
 * @param worker the worker that runs the connector; null for none
 * @param trace why it has failed, with secrets masked
 * @param deadLetterTopic of a sink from {@code taffrail connector sink}, or empty
 */
public record ConnectorView(
        String name,
        String type,
        String plugin,
        String state,
        @Nullable String worker,
        @Nullable String trace,
        List<TaskView> tasks,
        @JsonIgnore String deadLetterTopic) {

    private static final String UNASSIGNED = "UNASSIGNED";
    private static final int TRACE_CHARS_MAX = 16_000;

    /** A task of a connector. */
    public record TaskView(int id, String state, @Nullable String worker, @Nullable String trace) {}

    /**
     * @param about its {@code status} and {@code info}
     */
    static ConnectorView of(String name, JsonNode about) {
        JsonNode status = about.path("status");
        JsonNode connector = status.path("connector");
        Map<String, String> config = new HashMap<>();
        about.path("info")
                .path("config")
                .properties()
                .forEach(each -> config.put(each.getKey(), each.getValue().asString("")));
        List<TaskView> tasks = new ArrayList<>();
        for (JsonNode task : status.path("tasks")) {
            tasks.add(
                    new TaskView(
                            task.path("id").asInt(0),
                            task.path("state").asString(UNASSIGNED),
                            task.path("worker_id").asString(null),
                            trace(task, config)));
        }
        return new ConnectorView(
                name,
                status.path("type").asString(""),
                about.path("info").path("config").path("connector.class").asString(""),
                connector.path("state").asString(UNASSIGNED),
                connector.path("worker_id").asString(null),
                trace(connector, config),
                tasks,
                config.containsValue("io.taffrail.connect.TableRow")
                        ? config.getOrDefault("errors.deadletterqueue.topic.name", "")
                        : "");
    }

    private static @Nullable String trace(JsonNode part, Map<String, String> config) {
        String trace =
                new ConnectorSecrets(Set.of()).maskText(part.path("trace").asString(""), config);
        if (trace.isEmpty()) {
            return null;
        }
        return trace.length() > TRACE_CHARS_MAX ? trace.substring(0, TRACE_CHARS_MAX) : trace;
    }
}
