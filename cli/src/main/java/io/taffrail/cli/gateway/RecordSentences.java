package io.taffrail.cli.gateway;

import static io.taffrail.cli.command.Output.text;

import io.taffrail.plan.Effect;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Describes what has happened to a record in a queue or a webhook. */
final class RecordSentences {

    private RecordSentences() {}

    static List<String> of(JsonNode status) {
        String state = text(status.path("state"));
        List<String> lines = new ArrayList<>();
        lines.add(
                "The record at offset %s of partition %s%s %s."
                        .formatted(
                                status.path("offset"),
                                status.path("partition"),
                                status.hasNonNull("key")
                                        ? ", with key " + text(status.path("key")) + ","
                                        : "",
                                state(state)));
        if (status.path("delivery_count").asLong(0) > 0) {
            lines.add(
                    "It has had %s."
                            .formatted(
                                    Effect.count(
                                            status.path("delivery_count").asLong(), "attempt")));
        }
        if (status.hasNonNull("reason")) {
            lines.add("The last reason was: " + text(status.path("reason")));
        }
        if (status.hasNonNull("next_attempt")) {
            lines.add(
                    (state.equals("in_flight")
                                    ? "Its lock ends at %s."
                                    : "The next attempt is at %s.")
                            .formatted(text(status.path("next_attempt"))));
        }
        if (!status.path("matches_filter").asBoolean(true)) {
            lines.add("It does not match the current filter.");
        }
        for (JsonNode event : status.path("history")) {
            lines.add(
                    "At %s, it %s%s%s"
                            .formatted(
                                    text(event.path("time")),
                                    state(text(event.path("type"))),
                                    event.hasNonNull("status")
                                            ? " (status " + event.path("status") + ")"
                                            : "",
                                    event.hasNonNull("error")
                                            ? ": " + text(event.path("error"))
                                            : "."));
        }
        if (status.hasNonNull("history") && !status.path("history_complete").asBoolean(true)) {
            lines.add("Its history may be incomplete.");
        }
        return lines;
    }

    /** The predicate for a state or an event. */
    private static String state(String name) {
        return switch (name) {
            case "ready" -> "is ready for delivery";
            case "in_flight" -> "is being delivered";
            case "delayed" -> "is waiting for its next attempt";
            case "blocked" -> "is waiting for an earlier record of its key";
            case "dead_lettering" -> "has failed, and its dead letter is being written";
            case "dead_lettered" -> "was moved to the dead letters";
            case "delivered" -> "was delivered";
            case "failed" -> "could not be delivered";
            case "filtered" -> "was not delivered, because it did not match the filter";
            case "no_target" -> "was not delivered, because its key had no target";
            case "target_disabled" -> "was not delivered, because its target was disabled";
            case "finished" -> "is finished: it was acknowledged, or its outcome is not recorded";
            default -> "has the state " + name;
        };
    }
}
