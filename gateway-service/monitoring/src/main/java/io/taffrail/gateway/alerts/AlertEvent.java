package io.taffrail.gateway.alerts;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A record of the alert topic.
 *
 * @param endedMs null while the alert is firing
 */
record AlertEvent(Alert alert, long startedMs, @Nullable Long endedMs) {

    byte[] toJson() {
        var json = new LinkedHashMap<String, @Nullable String>();
        json.put("id", alert.id());
        json.put("status", endedMs == null ? "firing" : "resolved");
        json.put("type", alert.type());
        json.put("severity", alert.severity());
        json.put("subject", alert.subject());
        json.put("summary", alert.summary());
        json.put("effect", alert.effect());
        json.put("advice", alert.advice());
        json.put("started_at", Instant.ofEpochMilli(startedMs).toString());
        json.put("ended_at", endedMs == null ? null : Instant.ofEpochMilli(endedMs).toString());
        return JsonMapper.shared().writeValueAsBytes(json);
    }

    /** Null for a record that is not an alert, such as one that a user wrote to test a webhook. */
    static @Nullable AlertEvent parse(String text) {
        try {
            JsonNode json = JsonMapper.shared().readTree(text);
            var alert =
                    new Alert(
                            text(json, "id"),
                            text(json, "type"),
                            text(json, "severity"),
                            json.path("subject").stringValue(null),
                            text(json, "summary"),
                            text(json, "effect"),
                            text(json, "advice"));
            String ended = json.path("ended_at").stringValue(null);
            return new AlertEvent(
                    alert,
                    Instant.parse(text(json, "started_at")).toEpochMilli(),
                    ended == null ? null : Instant.parse(ended).toEpochMilli());
        } catch (JacksonException
                | DateTimeException
                | ArithmeticException
                | IllegalArgumentException notAnAlert) {
            return null;
        }
    }

    private static String text(JsonNode json, String field) {
        if (!json.path(field).isString()) {
            throw new IllegalArgumentException(field + " is not a string");
        }
        return json.path(field).stringValue();
    }
}
