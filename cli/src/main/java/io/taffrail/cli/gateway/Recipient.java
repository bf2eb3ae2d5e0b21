package io.taffrail.cli.gateway;

import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.plan.Times;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/**
 * The queue, webhook or target that a command addresses, and the requests that they have in common.
 * Methods that print return the exit status.
 */
abstract class Recipient {

    @Mixin TargetCluster cluster = new TargetCluster();
    @Mixin Output output = new Output();

    @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.")
    String topic = "";

    /** The path below that of the topic. */
    abstract String subpath();

    /** Such as "queue mailers". */
    abstract String title();

    /** The JSON fields that identify it, including the topic. */
    abstract Map<String, @Nullable Object> identity();

    String path() {
        return "/topics/" + GatewayClient.encoded(topic) + subpath();
    }

    JsonNode send(String method, String suffix) throws InterruptedException {
        return cluster.gateway().send(method, path() + suffix, null);
    }

    JsonNode send(DryRunOptions planned, String method, String suffix, @Nullable Object body)
            throws InterruptedException {
        return cluster.gateway().send(planned, method, path() + suffix, body);
    }

    /** Prints the result of a change, or its plan. */
    int report(DryRunOptions planned, JsonNode response, String verb, String pastTense) {
        List<JsonNode> changes =
                response.path("targets").valueStream().filter(each -> each.has("name")).toList();
        Map<String, @Nullable Object> json = identity();
        json.put("dry_run", planned.isDryRun());
        if (planned.isDryRun()) {
            json.put("changes", changes);
        } else if (response.has("secret")) {
            json.put("secret", response.get("secret"));
        }
        output.print(
                planned.json(json), sentence(planned.isDryRun() ? "would " + verb : pastTense));
        changes.forEach(each -> output.note(QueueAdminCommand.change(each)));
        noteEffects(response);
        if (response.has("secret")) {
            output.note("secret: " + Output.text(response.get("secret")));
        }
        return 0;
    }

    String sentence(String verb) {
        return Output.printable("%s %s on topic %s".formatted(verb, title(), topic));
    }

    void noteEffects(JsonNode plan) {
        plan.path("effects").forEach(each -> output.note(Output.text(each.path("text"))));
    }

    int replay(String since, DryRunOptions planned) throws InterruptedException {
        JsonNode response = send(planned, "POST", "/replay", Map.of("since", since));
        Map<String, @Nullable Object> json = identity();
        json.put("dry_run", planned.isDryRun());
        if (!planned.isDryRun()) {
            response.forEachEntry(json::put);
        }
        output.print(
                planned.json(json),
                sentence(
                        planned.isDryRun()
                                ? "would replay the records since " + since + " to"
                                : "replaying the records since "
                                        + Output.text(response.path("since"))
                                        + " to"));
        for (JsonNode each : response.path("partitions")) {
            output.note(
                    "partition %s: from offset %s"
                            .formatted(each.path("partition"), each.path("offset")));
        }
        noteEffects(response);
        return 0;
    }

    int record(int partition, long offset) throws InterruptedException {
        JsonNode status = send("GET", "/records/" + partition + "/" + offset);
        output.print(status, String.join("\n", RecordSentences.of(status)));
        return 0;
    }

    int resend(int partition, long offset) throws InterruptedException {
        JsonNode result = send("POST", "/records/" + partition + "/" + offset + "/resend");
        output.print(
                result,
                result.path("resent").asBoolean()
                        ? sentence(
                                "resending offset %d of partition %d to"
                                        .formatted(offset, partition))
                        : "nothing to do: the record is unfinished, and will be delivered");
        return 0;
    }

    int retry() throws InterruptedException {
        send("POST", "/retry");
        output.print(identity(), sentence("ended the retry delays of"));
        return 0;
    }

    int rotate(String overlap, OwnSecret secret, DryRunOptions planned)
            throws InterruptedException {
        Map<String, @Nullable Object> body = secret.body();
        body.put("overlap_ms", Times.durationMs(overlap));
        return report(
                planned,
                send(planned, "POST", "/rotate", body),
                "rotate the secret of",
                "rotated the secret of");
    }

    int test() throws InterruptedException {
        JsonNode attempt = send("POST", "/test");
        output.print(attempt, DeliveryFields.lines(attempt));
        return attempt.path("outcome").asString("").equals("delivered") ? 0 : 1;
    }

    int skip(int partition, long offset) throws InterruptedException {
        JsonNode result = send("POST", "/skip?partition=" + partition + "&offset=" + offset);
        output.print(
                result,
                result.path("skipped").asBoolean()
                        ? "moved the record to the dead letters"
                        : "nothing to do: the record is finished");
        return 0;
    }

    int attempts() throws InterruptedException {
        output.list(
                send("GET", "/attempts").path("attempts").valueStream().toList(),
                row -> row,
                Output.fields(
                        "time",
                        "partition",
                        "offset",
                        "outcome",
                        "status",
                        "duration_ms",
                        "error"));
        return 0;
    }
}
