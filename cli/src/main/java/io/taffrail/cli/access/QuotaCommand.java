package io.taffrail.cli.access;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.command.Units;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** {@code taffrail quota list|set|delete}. */
@Command(name = "quota", description = "List, set and delete client quotas.")
public final class QuotaCommand {

    @Spec private CommandSpec spec = CommandSpec.create();

    /** The user, client id or address that a quota applies to. */
    static final class Entity {
        @Option(names = "--user", paramLabel = "NAME", description = "A user name, or '<default>'.")
        private @Nullable String user;

        @Option(
                names = "--client-id",
                paramLabel = "ID",
                description = "A client id, or '<default>'.")
        private @Nullable String clientId;

        @Option(
                names = "--ip",
                paramLabel = "ADDRESS",
                description = "An IP address, or '<default>'.")
        private @Nullable String ip;

        Map<String, @Nullable Object> fields() {
            if (user == null && clientId == null && ip == null) {
                throw new CommandFailure("Specify --user, --client-id or --ip.");
            }
            var fields = new LinkedHashMap<String, @Nullable Object>();
            fields.put("user", user);
            fields.put("client_id", clientId);
            fields.put("ip", ip);
            return fields;
        }
    }

    @Command(name = "list", description = "List quotas.", mixinStandardHelpOptions = true)
    int list(@Mixin TargetCluster cluster, @Mixin Output output) throws InterruptedException {
        List<JsonNode> entities = Listings.get(cluster.gateway(), "quotas");
        if (output.isJson()) {
            List<String> fields = List.of("user", "client_id", "ip", "quotas");
            Output.jsonLines(entities.stream().map(each -> Listings.fields(each, fields)).toList());
            return 0;
        }
        List<List<String>> rows = new ArrayList<>();
        for (JsonNode entity : entities) {
            for (var quota : entity.path("quotas").properties()) {
                rows.add(
                        List.of(
                                Listings.cell(entity, "user"),
                                Listings.cell(entity, "client_id"),
                                Listings.cell(entity, "ip"),
                                quota.getKey(),
                                quota.getValue()
                                        .decimalValue()
                                        .stripTrailingZeros()
                                        .toPlainString()));
            }
        }
        Output.table(List.of("USER", "CLIENT ID", "IP", "QUOTA", "VALUE"), rows);
        return 0;
    }

    @Command(
            name = "set",
            description =
                    "Set quotas of a user, client id or address. Its other quotas are unchanged.",
            mixinStandardHelpOptions = true)
    int set(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin DryRunOptions planned,
            @Mixin Entity entity,
            @Parameters(
                            arity = "1..*",
                            paramLabel = "QUOTA=VALUE",
                            description =
                                    "producer_byte_rate, consumer_byte_rate, request_percentage or controller_mutation_rate. With --ip, connection_creation_rate.")
                    Map<String, String> given)
            throws InterruptedException {
        Map<String, Double> quotas = new LinkedHashMap<>();
        Units.settings(given)
                .forEach((name, value) -> {
                    try {
                        quotas.put(name, Double.valueOf(value));
                    } catch (NumberFormatException e) {
                        throw new ParameterException(
                                spec.commandLine().getSubcommands().get("set"),
                                "Invalid %s: '%s' is not a number.".formatted(name, value));
                    }
                });
        alter(
                cluster.gateway(),
                output,
                planned,
                entity,
                quotas,
                planned.isDryRun() ? "would set" : "set");
        return 0;
    }

    @Command(
            name = "delete",
            description = "Delete quotas of a user, client id or address.",
            mixinStandardHelpOptions = true)
    int delete(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Mixin DeletionOptions planned,
            @Mixin Entity entity,
            @Parameters(
                            arity = "0..*",
                            paramLabel = "QUOTA",
                            description = "The quotas to delete (default: all).")
                    @Nullable List<String> names)
            throws InterruptedException {
        Map<String, @Nullable Object> fields = entity.fields();
        GatewayClient gateway = cluster.gateway();
        List<String> existing =
                Listings.get(gateway, "quotas").stream()
                        .filter(each -> matches(each, fields))
                        .flatMap(each -> each.path("quotas").propertyNames().stream())
                        .toList();
        List<String> deleted = names == null || names.isEmpty() ? existing : names;
        if (deleted.isEmpty() || !existing.containsAll(deleted)) {
            throw new CommandFailure(
                    "No such quota is set for "
                            + describe(fields)
                            + ". List the quotas with `taffrail quota list`.");
        }
        var quotas = new LinkedHashMap<String, @Nullable Double>();
        deleted.forEach(name -> quotas.put(name, null));
        alter(
                gateway,
                output,
                planned,
                entity,
                quotas,
                planned.isDryRun() ? "would delete" : "deleted");
        return 0;
    }

    private static boolean matches(JsonNode entity, Map<String, @Nullable Object> fields) {
        return fields.entrySet().stream()
                .allMatch(field ->
                        Objects.equals(
                                field.getValue(),
                                entity.hasNonNull(field.getKey())
                                        ? entity.path(field.getKey()).asString()
                                        : null));
    }

    private static void alter(
            GatewayClient gateway,
            Output output,
            DryRunOptions planned,
            Entity entity,
            Map<String, ? extends @Nullable Double> quotas,
            String verb)
            throws InterruptedException {
        Map<String, @Nullable Object> change = entity.fields();
        change.put("quotas", quotas);
        gateway.send(planned, "POST", "quotas:alter", change);
        change.put("dry_run", planned.isDryRun());
        output.print(
                planned.json(change),
                "%s %s for %s"
                        .formatted(
                                verb,
                                String.join(", ", quotas.keySet()),
                                describe(entity.fields())));
    }

    private static String describe(Map<String, @Nullable Object> fields) {
        return fields.entrySet().stream()
                .filter(field -> field.getValue() != null)
                .map(field -> field.getKey().replace('_', ' ') + " " + field.getValue())
                .collect(Collectors.joining(" and "));
    }
}
