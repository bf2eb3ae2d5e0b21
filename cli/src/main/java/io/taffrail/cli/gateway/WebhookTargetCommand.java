package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/**
 * {@code taffrail webhook target list|set|describe|delete|rotate|test|attempts|resume|skip|replay}.
 */
@Command(
        name = "target",
        description = "Manage the endpoint of each key, in a webhook with targets.")
final class WebhookTargetCommand {

    private static final int PAGE_SIZE = 1_000;

    /** The arguments and options of a command for one target. */
    static final class Target extends WebhookCommand.Webhook {
        @Parameters(
                index = "2",
                paramLabel = "KEY",
                description = "The key of the target's records.")
        String key = "";

        @Override
        String subpath() {
            if (key.isEmpty()) {
                throw new CommandFailure("KEY is empty. Specify the key of the target's records.");
            }
            return super.subpath() + "/targets/" + GatewayClient.encoded(key);
        }

        @Override
        String title() {
            return "target " + key + " of " + super.title();
        }

        @Override
        Map<String, @Nullable Object> identity() {
            return Output.object("topic", topic, "name", name, "key", key);
        }
    }

    @Command(
            name = "list",
            description = "List a webhook's targets by key.",
            mixinStandardHelpOptions = true)
    int list(
            @Mixin WebhookCommand.Webhook webhook,
            @Option(
                            names = "--state",
                            paramLabel = "active|failing|disabled",
                            description = "Only the targets in this state.")
                    @Nullable String state,
            @Option(
                            names = "--prefix",
                            paramLabel = "TEXT",
                            description = "Only the keys that start with this text.")
                    @Nullable String prefix)
            throws InterruptedException {
        String query =
                "/targets?limit="
                        + PAGE_SIZE
                        + parameter("state", state)
                        + parameter("prefix", prefix);
        List<JsonNode> targets = new ArrayList<>();
        String after = null;
        do {
            JsonNode page = webhook.send("GET", query + parameter("after", after));
            page.path("targets").forEach(targets::add);
            after = page.hasNonNull("next") ? page.get("next").asString() : null;
        } while (after != null);
        DeliveryFields.table(webhook.output, targets, Output.fields("key", "state", "url"));
        return 0;
    }

    private static String parameter(String name, @Nullable String value) {
        return value == null ? "" : "&" + name + "=" + GatewayClient.encoded(value);
    }

    @Command(
            name = "set",
            description =
                    "Create or change a target, and resume it. A new one prints its signing secret.",
            mixinStandardHelpOptions = true)
    int set(
            @Mixin Target target,
            @Parameters(
                            index = "3",
                            arity = "0..1",
                            paramLabel = "URL",
                            description = "The endpoint. A new target requires it.")
                    @Nullable String url,
            @Mixin FilterOptions filter,
            @Mixin HeaderOptions headers,
            @Mixin OwnSecret secret,
            @Mixin DryRunOptions planned)
            throws InterruptedException {
        Map<String, @Nullable Object> body = secret.body();
        if (url != null) {
            body.put("url", url);
        }
        body.putAll(filter.body());
        body.putAll(headers.body());
        return target.report(planned, target.send(planned, "PUT", "", body), "set", "set");
    }

    @Command(
            name = "describe",
            description = "Show a target's state and settings.",
            mixinStandardHelpOptions = true)
    int describe(@Mixin Target target) throws InterruptedException {
        JsonNode found = target.send("GET", "");
        target.output.print(found, DeliveryFields.lines(found));
        return 0;
    }

    @Command(
            name = "delete",
            description =
                    "Delete a target. Its undelivered records are finished without a delivery.",
            mixinStandardHelpOptions = true)
    int delete(@Mixin Target target, @Mixin DeletionOptions planned) throws InterruptedException {
        return target.report(
                planned, target.send(planned, "DELETE", "", null), "delete", "deleted");
    }

    @Command(
            name = "rotate",
            description = "Replace a target's signing secret, and print the new one.",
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
        return target.rotate(overlap, secret, planned);
    }

    @Command(
            name = "test",
            description =
                    "Send a signed test request. Exits with status 1 unless the endpoint returns 2xx.",
            mixinStandardHelpOptions = true)
    int test(@Mixin Target target) throws InterruptedException {
        return target.test();
    }

    @Command(
            name = "attempts",
            description = "List a target's recent requests, the newest first.",
            mixinStandardHelpOptions = true)
    int attempts(@Mixin Target target) throws InterruptedException {
        return target.attempts();
    }

    @Command(
            name = "resume",
            description =
                    "Retry a failing target now, or enable a disabled one, which receives what it has missed.",
            mixinStandardHelpOptions = true)
    int resume(@Mixin Target target) throws InterruptedException {
        target.output.print(target.send("POST", "/resume"), target.sentence("resumed"));
        return 0;
    }

    @Command(
            name = "skip",
            description = "Move a target's failing record to the dead letters.",
            mixinStandardHelpOptions = true)
    int skip(
            @Mixin Target target,
            @Parameters(
                            index = "3",
                            paramLabel = "PARTITION",
                            description = "The record's partition.")
                    int partition,
            @Parameters(index = "4", paramLabel = "OFFSET", description = "The record's offset.")
                    long offset)
            throws InterruptedException {
        return target.skip(partition, offset);
    }

    @Command(
            name = "replay",
            description = "Send the key's records since a time again, in order.",
            mixinStandardHelpOptions = true)
    int replay(@Mixin Target target, @Mixin ReplayStart since, @Mixin DryRunOptions planned)
            throws InterruptedException {
        return target.replay(since.time, planned);
    }
}
