package io.taffrail.cli;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import io.taffrail.plan.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The options of {@code produce} that deliver its records later. */
final class DeliveryOptions {

    @Option(
            names = "--deliver-after",
            paramLabel = "DURATION",
            description = "Deliver the records after a delay, such as 10m, and print their ids.")
    private @Nullable String after;

    @Option(
            names = "--deliver-at",
            paramLabel = "TIME",
            description = "Deliver the records at a time, such as 2026-11-20T10:00:00Z.")
    private @Nullable String at;

    @Option(
            names = "--deliver-id",
            paramLabel = "ID",
            description = "The id of a single record. It replaces a pending record with that id.")
    private @Nullable String id;

    /**
     * The fields of each record object, for the gateway, whose clock measures the delay.
     *
     * @param isSingle whether the command sends exactly one record
     */
    Map<String, String> fields(boolean isSingle) {
        if ((after == null) == (at == null)) {
            throw new CommandFailure("Use either --deliver-after or --deliver-at.");
        }
        if (id != null && !isSingle) {
            throw new CommandFailure(
                    "--deliver-id names one record. Give exactly one value, or omit the option.");
        }
        Map<String, String> fields = new TreeMap<>();
        if (after != null) {
            fields.put(
                    "deliver_after",
                    after.equals("0")
                            ? after
                            : Duration.ofMillis(Times.durationMs(after)).toString());
        }
        if (at != null) {
            fields.put("deliver_at", Instant.ofEpochMilli(Times.instantMs(at)).toString());
        }
        if (id != null) {
            fields.put("deliver_id", id);
        }
        return fields;
    }

    /** Prints the gateway's result for a scheduled record. */
    static void print(Output output, String topic, JsonNode result) {
        output.print(
                Output.object(
                        "topic",
                        topic,
                        "id",
                        result.get("id"),
                        "deliver_at",
                        result.get("deliver_at")),
                "scheduled %s for %s"
                        .formatted(
                                Output.text(result.path("id")),
                                Output.text(result.path("deliver_at"))));
    }
}
