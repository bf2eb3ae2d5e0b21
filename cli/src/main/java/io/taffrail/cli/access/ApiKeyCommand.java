package io.taffrail.cli.access;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.plan.Times;
import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail api-key create|list|revoke}. */
@Command(name = "api-key", description = "Create, list and revoke API keys for HTTP clients.")
public final class ApiKeyCommand {

    private static final List<String> FIELDS =
            List.of(
                    "id",
                    "user_name",
                    "label",
                    "created_at",
                    "expires_at",
                    "last_used_at",
                    "derived_from");

    @Command(
            name = "create",
            description = {
                "Create an API key and print it. The key cannot be shown again.",
                "A key for yourself is revoked when your password changes. A key for another user is not."
            },
            mixinStandardHelpOptions = true)
    int create(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Option(
                            names = "--user",
                            paramLabel = "NAME",
                            description = "The key's owner (default: the authenticated user).")
                    @Nullable String user,
            @Option(
                            names = "--label",
                            paramLabel = "TEXT",
                            description = "A label that identifies the key in lists.")
                    @Nullable String label,
            @Option(
                            names = "--expires",
                            paramLabel = "DURATION|TIME",
                            description =
                                    "A lifetime such as 90d, or an ISO 8601 time (default: the key does not expire).")
                    @Nullable String expires)
            throws InterruptedException {
        var body = new LinkedHashMap<String, @Nullable Object>();
        body.put("user_name", user);
        body.put("label", label);
        body.put("expires_at", expires == null ? null : expiry(expires).toString());
        GatewayClient gateway = cluster.gateway();
        JsonNode key = gateway.send("POST", gateway.clusterPath() + "/api-keys", body);
        Map<String, @Nullable Object> json = Listings.fields(key, FIELDS);
        json.put("key", key.get("key"));
        output.print(
                json,
                Output.linesOf(
                        Output.object(
                                "id",
                                Listings.cell(key, "id"),
                                "user",
                                Listings.cell(key, "user_name"),
                                "expires",
                                time(key, "expires_at"),
                                "key",
                                Listings.cell(key, "key"))));
        return 0;
    }

    private static Instant expiry(String text) {
        boolean isTime = text.matches("\\d{4}-.*|\\d{10,}");
        return Instant.ofEpochMilli(
                isTime
                        ? Times.instantMs(text)
                        : Clock.systemUTC().millis() + Times.durationMs(text));
    }

    @Command(
            name = "list",
            description =
                    "List the API keys that you may manage. The last use is updated once an hour.",
            mixinStandardHelpOptions = true)
    int list(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Option(
                            names = "--user",
                            paramLabel = "NAME",
                            description = "Only the keys of this user.")
                    @Nullable String user)
            throws InterruptedException {
        List<JsonNode> keys =
                Listings.get(
                        cluster.gateway(),
                        "api-keys" + (user == null ? "" : "?user=" + GatewayClient.encoded(user)));
        output.list(
                keys,
                key -> Listings.fields(key, FIELDS),
                List.of(
                        column("ID", key -> Listings.cell(key, "id")),
                        column("USER", key -> Listings.cell(key, "user_name")),
                        column("LABEL", key -> Listings.cell(key, "label")),
                        column("CREATED", key -> time(key, "created_at")),
                        column("EXPIRES", key -> time(key, "expires_at")),
                        column("LAST USED", key -> time(key, "last_used_at"))));
        return 0;
    }

    private static String time(JsonNode key, String field) {
        return key.hasNonNull(field)
                ? Listings.cell(key, field).replaceFirst("\\.\\d+Z", "Z")
                : "never";
    }

    /** A key id can start with a dash, and must not be parsed as options. */
    static final class DashInId implements IModelTransformer, IParameterConsumer {
        @Override
        @SuppressWarnings("JdkObsolete") // The signature is picocli's.
        public void consumeParameters(Stack<String> arguments, ArgSpec id, CommandSpec command) {
            id.setValue(arguments.pop());
        }

        @Override
        public CommandSpec transform(CommandSpec command) {
            command.parser()
                    .unmatchedOptionsArePositionalParams(true)
                    .posixClusteredShortOptionsAllowed(false);
            return command;
        }
    }

    @Command(
            name = "revoke",
            description = "Revoke an API key, and the keys and tokens that were created with it.",
            modelTransformer = DashInId.class,
            mixinStandardHelpOptions = true)
    int revoke(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin DeletionOptions planned,
            @Parameters(
                            paramLabel = "ID",
                            parameterConsumer = DashInId.class,
                            description = "The id from `api-key list`.")
                    String id)
            throws InterruptedException {
        cluster.gateway().send(planned, "DELETE", "api-keys/" + GatewayClient.encoded(id), null);
        output.print(
                planned.json(Map.of("id", id, "dry_run", planned.isDryRun())),
                (planned.isDryRun() ? "would revoke" : "revoked") + " API key " + id);
        return 0;
    }
}
