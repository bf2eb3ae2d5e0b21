package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail webhook} and its subcommands, except those for targets. */
@Command(
        name = "webhook",
        description = "Deliver the records of a topic to a URL, or to a URL for each key.",
        subcommands = WebhookTargetCommand.class)
public final class WebhookCommand {

    /** The arguments and options of a command for one webhook. */
    static class Webhook extends Recipient {
        @Parameters(index = "1", paramLabel = "NAME", description = "The webhook's name.")
        String name = "";

        @Override
        String subpath() {
            return "/webhooks/" + GatewayClient.encoded(name);
        }

        @Override
        String title() {
            return "webhook " + name;
        }

        @Override
        Map<String, @Nullable Object> identity() {
            return Output.object("topic", topic, "name", name);
        }
    }

    /** The arguments and options of a command for one record. */
    static final class OneRecord extends Webhook {
        @Parameters(index = "2", paramLabel = "PARTITION", description = "The record's partition.")
        int partition;

        @Parameters(index = "3", paramLabel = "OFFSET", description = "The record's offset.")
        long offset;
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
        DeliveryFields.table(
                output,
                webhooks.valueStream().toList(),
                Output.fields(
                        "topic",
                        "name",
                        "state",
                        "queue/ready",
                        "queue/delayed",
                        "queue/dead_lettered",
                        "url"));
        return 0;
    }

    @Command(
            name = "describe",
            description = "Show a webhook's state, record counts and settings.",
            mixinStandardHelpOptions = true)
    int describe(@Mixin Webhook webhook) throws InterruptedException {
        JsonNode found = webhook.send("GET", "");
        webhook.output.print(
                found,
                DeliveryFields.lines(found, found.path("queue"), found.at("/queue/configs")));
        return 0;
    }

    @Command(
            name = "set",
            description = "Create or change a webhook. A new one prints its signing secret.",
            mixinStandardHelpOptions = true)
    int set(
            @Mixin Webhook webhook,
            @Parameters(
                            index = "2",
                            arity = "0..1",
                            paramLabel = "URL",
                            description =
                                    "The endpoint. Its path and query can have {id}, {key}, {partition} and {offset}.")
                    @Nullable String url,
            @Option(
                            names = "--targets",
                            description =
                                    "Instead of a URL, deliver each record to the target of its key.")
                    boolean hasTargets,
            @Option(
                            names = "--body",
                            paramLabel = "record|value",
                            description =
                                    "Whether a request has the whole record or only its value (record for a new webhook).")
                    @Nullable String content,
            @Mixin HeaderOptions headers,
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
        if (hasTargets == (url != null)) {
            throw new CommandFailure(
                    "A webhook has either a URL or --targets. Specify exactly one of them.");
        }
        Map<String, @Nullable Object> body = secret.body();
        body.putAll(url == null ? Map.of("targets", true) : Map.of("url", url));
        if (content != null) {
            body.put("body", content);
        }
        body.putAll(headers.body());
        body.putAll(settings.body());
        if (concurrency != null) {
            body.put("concurrency", concurrency);
        }
        return webhook.report(planned, webhook.send(planned, "PUT", "", body), "set", "set");
    }

    @Command(
            name = "rotate",
            description = "Replace the signing secret, and print the new one.",
            mixinStandardHelpOptions = true)
    int rotate(
            @Mixin Webhook webhook,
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
        return webhook.rotate(overlap, secret, planned);
    }

    @Command(
            name = "delete",
            description = "Delete a webhook with its progress and settings.",
            mixinStandardHelpOptions = true)
    int delete(@Mixin Webhook webhook, @Mixin DeletionOptions planned) throws InterruptedException {
        return webhook.report(
                planned, webhook.send(planned, "DELETE", "", null), "delete", "deleted");
    }

    @Command(
            name = "test",
            description =
                    "Send a signed test request. Exits with status 1 unless the endpoint returns 2xx.",
            mixinStandardHelpOptions = true)
    int test(@Mixin Webhook webhook) throws InterruptedException {
        return webhook.test();
    }

    @Command(
            name = "skip",
            description =
                    "Move a failing record to the dead letters, from which it can be redriven.",
            mixinStandardHelpOptions = true)
    int skip(@Mixin OneRecord at) throws InterruptedException {
        return at.skip(at.partition, at.offset);
    }

    @Command(
            name = "attempts",
            description = "List recent requests, the newest first.",
            mixinStandardHelpOptions = true)
    int attempts(@Mixin Webhook webhook) throws InterruptedException {
        return webhook.attempts();
    }

    @Command(
            name = "record",
            description = "Show what has happened to a record.",
            mixinStandardHelpOptions = true)
    int record(@Mixin OneRecord at) throws InterruptedException {
        return at.record(at.partition, at.offset);
    }

    @Command(
            name = "resend",
            description = "Deliver a finished record again.",
            mixinStandardHelpOptions = true)
    int resend(@Mixin OneRecord at) throws InterruptedException {
        return at.resend(at.partition, at.offset);
    }

    @Command(
            name = "retry",
            description = "Retry the failed records now, instead of after their delays.",
            mixinStandardHelpOptions = true)
    int retry(@Mixin Webhook webhook) throws InterruptedException {
        return webhook.retry();
    }

    @Command(
            name = "replay",
            description = "Deliver all records since a time again. It skips no unfinished record.",
            mixinStandardHelpOptions = true)
    int replay(@Mixin Webhook webhook, @Mixin ReplayStart since, @Mixin DryRunOptions planned)
            throws InterruptedException {
        return webhook.replay(since.time, planned);
    }
}
