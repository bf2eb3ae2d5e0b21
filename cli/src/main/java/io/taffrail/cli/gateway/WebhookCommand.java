package io.taffrail.cli.gateway;

import static io.taffrail.cli.command.Output.text;

import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.plan.Times;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail webhook list|describe|set|rotate|test|attempts|skip|delete}. */
@Command(name = "webhook", description = "Deliver the records of a topic to a URL.")
public final class WebhookCommand {

    /** The arguments and options of a command for one webhook. */
    static final class Target {
        @Mixin TargetCluster cluster = new TargetCluster();
        @Mixin Output output = new Output();

        @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.")
        String topic = "";

        @Parameters(index = "1", paramLabel = "NAME", description = "The webhook's name.")
        String name = "";

        String path() {
            return "/topics/"
                    + GatewayClient.encoded(topic)
                    + "/webhooks/"
                    + GatewayClient.encoded(name);
        }
    }

    @Command(
            name = "list",
            description = "List webhooks with their states.",
            mixinStandardHelpOptions = true)
    int list(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Parameters(
                            paramLabel = "TOPIC",
                            arity = "0..1",
                            description = "The topic (default: all topics).")
                    @Nullable String topic)
            throws InterruptedException {
        String path =
                "/topics/" + (topic == null ? "*" : GatewayClient.encoded(topic)) + "/webhooks";
        JsonNode webhooks = cluster.gateway().send("GET", path, null).path("webhooks");
        table(
                output,
                webhooks,
                "topic",
                "name",
                "state",
                "queue/ready",
                "queue/delayed",
                "queue/dead_lettered",
                "url");
        return 0;
    }

    @Command(
            name = "describe",
            description = "Show a webhook's state, record counts and settings.",
            mixinStandardHelpOptions = true)
    int describe(@Mixin Target target) throws InterruptedException {
        JsonNode webhook = target.cluster.gateway().send("GET", target.path(), null);
        print(target.output, webhook, webhook.path("queue"), webhook.at("/queue/configs"));
        return 0;
    }

    @Command(
            name = "set",
            description = "Create or change a webhook. A new one prints its signing secret.",
            mixinStandardHelpOptions = true)
    int set(
            @Mixin Target target,
            @Parameters(index = "2", paramLabel = "URL", description = "The endpoint.") String url,
            @Option(
                            names = "--concurrency",
                            paramLabel = "N",
                            description =
                                    "The maximum number of requests in flight (32 for a new webhook).")
                    @Nullable Integer concurrency,
            @Mixin QueueSettings settings,
            @Mixin OwnSecret secret,
            @Mixin DryRunOptions planned)
            throws InterruptedException {
        Map<String, @Nullable Object> body = secret.body();
        body.put("url", url);
        body.putAll(settings.body());
        if (concurrency != null) {
            body.put("concurrency", concurrency);
        }
        JsonNode response = target.cluster.gateway().send(planned, "PUT", target.path(), body);
        return report(target, planned, response, "set", "set");
    }

    @Command(
            name = "rotate",
            description = "Replace the signing secret, and print the new one.",
            mixinStandardHelpOptions = true)
    int rotate(
            @Mixin Target target,
            @Option(
                            names = "--overlap",
                            paramLabel = "DURATION",
                            defaultValue = "24h",
                            description =
                                    "How long requests are also signed with the old secret (default: ${DEFAULT-VALUE}).")
                    String overlap,
            @Mixin OwnSecret secret,
            @Mixin DryRunOptions planned)
            throws InterruptedException {
        Map<String, @Nullable Object> body = secret.body();
        body.put("overlap_ms", Times.durationMs(overlap));
        JsonNode response =
                target.cluster.gateway().send(planned, "POST", target.path() + "/rotate", body);
        return report(target, planned, response, "rotate the secret of", "rotated the secret of");
    }

    @Command(
            name = "delete",
            description = "Delete a webhook with its progress and settings.",
            mixinStandardHelpOptions = true)
    int delete(@Mixin Target target, @Mixin DeletionOptions planned) throws InterruptedException {
        JsonNode response = target.cluster.gateway().send(planned, "DELETE", target.path(), null);
        return report(target, planned, response, "delete", "deleted");
    }

    @Command(
            name = "test",
            description =
                    "Send a signed test request. Exits with status 1 unless the endpoint returns 2xx.",
            mixinStandardHelpOptions = true)
    int test(@Mixin Target target) throws InterruptedException {
        JsonNode attempt = target.cluster.gateway().send("POST", target.path() + "/test", null);
        print(target.output, attempt);
        return attempt.path("outcome").asString("").equals("delivered") ? 0 : 1;
    }

    @Command(
            name = "skip",
            description =
                    "Move a failing record to the dead letters, from which it can be redriven.",
            mixinStandardHelpOptions = true)
    int skip(
            @Mixin Target target,
            @Parameters(
                            index = "2",
                            paramLabel = "PARTITION",
                            description = "The record's partition.")
                    int partition,
            @Parameters(index = "3", paramLabel = "OFFSET", description = "The record's offset.")
                    long offset)
            throws InterruptedException {
        JsonNode result =
                target.cluster
                        .gateway()
                        .send(
                                "POST",
                                target.path()
                                        + "/skip?partition="
                                        + partition
                                        + "&offset="
                                        + offset,
                                null);
        target.output.print(
                result,
                result.path("skipped").asBoolean()
                        ? "moved the record to the dead letters"
                        : "nothing to do: the record is finished");
        return 0;
    }

    @Command(
            name = "attempts",
            description = "List recent requests, the newest first.",
            mixinStandardHelpOptions = true)
    int attempts(@Mixin Target target) throws InterruptedException {
        JsonNode attempts =
                target.cluster
                        .gateway()
                        .send("GET", target.path() + "/attempts", null)
                        .path("attempts");
        table(
                target.output,
                attempts,
                "time",
                "partition",
                "offset",
                "outcome",
                "status",
                "duration_ms",
                "error");
        return 0;
    }

    private static int report(
            Target target,
            DryRunOptions planned,
            JsonNode response,
            String verb,
            String pastTense) {
        List<JsonNode> changes =
                response.path("targets").valueStream().filter(each -> each.has("name")).toList();
        Map<String, @Nullable Object> json =
                Output.object(
                        "topic", target.topic, "name", target.name, "dry_run", planned.isDryRun());
        if (planned.isDryRun()) {
            json.put("changes", changes);
        } else if (response.has("secret")) {
            json.put("secret", response.get("secret"));
        }
        target.output.print(
                planned.json(json),
                "%s webhook %s on topic %s"
                        .formatted(
                                planned.isDryRun() ? "would " + verb : pastTense,
                                target.name,
                                target.topic));
        changes.forEach(each -> target.output.note(QueueAdminCommand.change(each)));
        if (response.has("secret")) {
            target.output.note("secret: " + text(response.get("secret")));
        }
        return 0;
    }

    /** JSON output has only the first object, which contains the others. */
    private static void print(Output output, JsonNode... objects) {

        var lines = new LinkedHashMap<String, String>();
        Stream.of(objects)
                .flatMap(JsonNode::propertyStream)
                .filter(each -> each.getValue().isValueNode())
                .forEach(each -> lines.putIfAbsent(each.getKey(), text(each.getValue())));
        output.print(objects[0], Output.linesOf(lines));
    }

    /**
     * @param columns JSON pointers without their first slash
     */
    private static void table(Output output, JsonNode rows, String... columns) {
        output.list(rows.valueStream().toList(), row -> row, Output.fields(columns));
    }
}
