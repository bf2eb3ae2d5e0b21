package io.taffrail.cli.gateway;

import static io.taffrail.cli.command.Output.text;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.plan.Times;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail inbound list|describe|set|rotate|results|delete}. */
@Command(
        name = "inbound",
        description = "Give a topic a URL for the webhooks of GitHub, Stripe and other senders.")
public final class InboundCommand {

    /** The arguments and options of a command for one endpoint. */
    static final class Target {
        @Mixin TargetCluster cluster = new TargetCluster();
        @Mixin Output output = new Output();

        @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.")
        String topic = "";

        @Parameters(index = "1", paramLabel = "NAME", description = "The endpoint's name.")
        String name = "";

        String path() {
            return "/topics/"
                    + GatewayClient.encoded(topic)
                    + "/inbound/"
                    + GatewayClient.encoded(name);
        }
    }

    /** The fields of a PUT. */
    static final class Settings {
        @Option(
                names = "--sender",
                paramLabel = "SENDER",
                description =
                        "github, stripe, shopify, slack, gitlab, twilio, sendgrid, mailgun, paddle, linear, sentry, hubspot, meta, zoom, discord, microsoft-graph, event-grid, standard (Standard Webhooks), svix, hmac (described with -c), or url (a secret in the URL). Required for a new endpoint.")
        @Nullable String sender;

        @Option(
                names = "--key-from",
                paramLabel = "SOURCE",
                description =
                        "The record's key: header:NAME, or a JSON pointer such as /repository/id.")
        @Nullable String keyFrom;

        @Option(
                names = "--id-from",
                paramLabel = "SOURCE",
                description =
                        "The delivery id, by which a retry is recognized. Only for hmac and url.")
        @Nullable String idFrom;

        @Option(
                names = "--keep-headers",
                paramLabel = "NAMES",
                description = "The HTTP headers to store, separated by commas.")
        @Nullable String keptHeaders;

        @Option(
                names = {"-c", "--config"},
                paramLabel = "NAME=VALUE",
                description =
                        "Another setting, such as rate_max or signature_header. An empty value restores the default.")
        Map<String, String> others = new LinkedHashMap<>();

        void addTo(Map<String, @Nullable Object> body) {
            if (others.containsKey("secret")) {
                throw new CommandFailure("Other users can see a command line. Use --secret-file.");
            }
            BiConsumer<String, @Nullable String> add =
                    (name, value) -> {
                        if (value != null) {
                            body.put(name, value.isEmpty() ? null : value);
                        }
                    };
            others.forEach(add);
            add.accept("sender", sender);
            add.accept("key_from", keyFrom);
            add.accept("id_from", idFrom);
            add.accept("keep_headers", keptHeaders);
        }
    }

    @Command(
            name = "list",
            description = "List inbound endpoints with their URLs.",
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
                "/topics/" + (topic == null ? "*" : GatewayClient.encoded(topic)) + "/inbound";
        output.list(
                cluster.gateway().send("GET", path, null).path("endpoints").valueStream().toList(),
                row -> row,
                Output.fields("topic", "name", "sender", "state", "url"));
        return 0;
    }

    @Command(
            name = "describe",
            description = "Show an endpoint's state and settings.",
            mixinStandardHelpOptions = true)
    int describe(@Mixin Target target) throws InterruptedException {
        JsonNode endpoint = target.cluster.gateway().send("GET", target.path(), null);
        var lines = new LinkedHashMap<String, String>();
        endpoint.forEachEntry((name, value) ->
                lines.put(
                        name,
                        value.isArray()
                                ? value.valueStream()
                                        .map(JsonNode::asString)
                                        .collect(Collectors.joining(","))
                                : text(value)));
        target.output.print(endpoint, Output.linesOf(lines));
        return 0;
    }

    @Command(
            name = "set",
            description =
                    "Create or change an endpoint, and print its URL. A missing topic is created.",
            mixinStandardHelpOptions = true)
    int set(
            @Mixin Target target,
            @Mixin Settings settings,
            @Mixin OwnSecret secret,
            @Mixin DryRunOptions planned)
            throws InterruptedException {
        Map<String, @Nullable Object> body = secret.body();
        settings.addTo(body);
        return report(
                target,
                planned,
                target.cluster.gateway().send(planned, "PUT", target.path(), body),
                "set",
                "set");
    }

    @Command(
            name = "rotate",
            description = "Replace the secret. The old one stays valid during the overlap.",
            mixinStandardHelpOptions = true)
    int rotate(
            @Mixin Target target,
            @Option(
                            names = "--overlap",
                            paramLabel = "DURATION",
                            defaultValue = "24h",
                            description =
                                    "How long old secrets stay valid; 0s revokes them (default: ${DEFAULT-VALUE}).")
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
            description = "Delete an endpoint. Its topic keeps the records.",
            mixinStandardHelpOptions = true)
    int delete(@Mixin Target target, @Mixin DeletionOptions planned) throws InterruptedException {
        return report(
                target,
                planned,
                target.cluster.gateway().send(planned, "DELETE", target.path(), null),
                "delete",
                "deleted");
    }

    @Command(
            name = "results",
            description = "List recent requests with the reasons for failures, the newest first.",
            mixinStandardHelpOptions = true)
    int results(@Mixin Target target) throws InterruptedException {
        JsonNode response = target.cluster.gateway().send("GET", target.path() + "/results", null);
        target.output.list(
                response.path("results").valueStream().toList(),
                row -> row,
                Output.fields(
                        "time",
                        "outcome",
                        "status",
                        "event_type",
                        "delivery_id",
                        "offset",
                        "reason"));
        if (!response.path("silent_gateways").isEmpty()) {
            throw new CommandFailure(
                    "The results of gateways "
                            + response.get("silent_gateways")
                            + " are missing, because they did not respond. Retry.");
        }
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
        List<String> shown =
                Stream.of("url", "secret", "problem", "warning")
                        .filter(response::hasNonNull)
                        .toList();
        Map<String, @Nullable Object> json =
                Output.object(
                        "topic", target.topic, "name", target.name, "dry_run", planned.isDryRun());
        if (planned.isDryRun()) {
            json.put("changes", changes);
        }
        shown.forEach(field -> json.put(field, response.get(field)));
        target.output.print(
                planned.json(json),
                "%s inbound endpoint %s on topic %s"
                        .formatted(
                                planned.isDryRun() ? "would " + verb : pastTense,
                                target.name,
                                target.topic));
        changes.forEach(each -> target.output.note(QueueAdminCommand.change(each)));
        shown.forEach(field -> target.output.note(field + ": " + text(response.get(field))));
        return 0;
    }
}
