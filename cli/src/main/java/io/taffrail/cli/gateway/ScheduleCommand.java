package io.taffrail.cli.gateway;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail schedule list|describe|cancel}. */
@Command(
        name = "schedule",
        description = "List and cancel the records that `produce --deliver-after` delivers later.")
public final class ScheduleCommand {

    private static final int PAGE_RECORDS = 1_000;

    /** The arguments and options of a command for one topic. */
    static final class Target {
        @Mixin TargetCluster cluster = new TargetCluster();
        @Mixin Output output = new Output();

        @Parameters(index = "0", paramLabel = "TOPIC", description = "The topic.")
        String topic = "";

        String path() {
            return "/topics/" + GatewayClient.encoded(topic) + "/scheduled";
        }
    }

    @Command(
            name = "list",
            description = "List a topic's pending records: failed ones first, and then by time.",
            mixinStandardHelpOptions = true)
    int list(
            @Mixin Target target,
            @Option(
                            names = {"-n", "--limit"},
                            paramLabel = "N",
                            defaultValue = "100",
                            description =
                                    "The maximum number of records (default: ${DEFAULT-VALUE}).")
                    int limit)
            throws InterruptedException {
        if (limit < 1) {
            throw new CommandFailure("Invalid --limit " + limit + ". Use 1 or more.");
        }
        List<JsonNode> records = new ArrayList<>();
        JsonNode page = null;
        while (page == null || (page.hasNonNull("next") && records.size() < limit)) {
            String from =
                    page == null
                            ? ""
                            : "&from=" + GatewayClient.encoded(page.path("next").asString());
            page =
                    target.cluster
                            .gateway()
                            .send(
                                    "GET",
                                    target.path()
                                            + "?limit="
                                            + Math.min(PAGE_RECORDS, limit - records.size())
                                            + from,
                                    null);
            page.path("records").forEach(records::add);
        }
        target.output.list(
                records, row -> row, Output.fields("id", "deliver_at", "state", "key", "error"));
        if (page.hasNonNull("next")) {
            System.err.printf(
                    "listed %d of %d pending records; see --limit%n",
                    records.size(), page.path("pending").asLong());
        }
        if (page.hasNonNull("problem")) {
            System.err.println("warning: " + Output.text(page.path("problem")));
        }
        return 0;
    }

    @Command(
            name = "describe",
            description =
                    "Show a topic's numbers of pending, overdue and failed records, or one pending record.",
            mixinStandardHelpOptions = true)
    int describe(
            @Mixin Target target,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "ID",
                            description = "The record's id.")
                    @Nullable String id)
            throws InterruptedException {
        JsonNode found =
                target.cluster
                        .gateway()
                        .send(
                                "GET",
                                target.path()
                                        + (id == null
                                                ? "?limit=0"
                                                : "/" + GatewayClient.encoded(id)),
                                null);
        Map<String, JsonNode> fields = new LinkedHashMap<>();
        found.forEachEntry(fields::put);
        fields.keySet().removeAll(List.of("records", "next"));
        Map<String, String> lines = new LinkedHashMap<>();
        fields.forEach((name, value) ->
                lines.put(
                        name,
                        value.isContainer()
                                ? Output.printable(value.toString())
                                : Output.text(value)));
        target.output.print(fields, Output.linesOf(lines));
        return 0;
    }

    @Command(
            name = "cancel",
            description = "Cancel a pending record. Fails if it has been delivered.",
            mixinStandardHelpOptions = true)
    int cancel(
            @Mixin Target target,
            @Parameters(index = "1", paramLabel = "ID", description = "The record's id.") String id,
            @Mixin DeletionOptions planned)
            throws InterruptedException {
        target.cluster
                .gateway()
                .send(planned, "DELETE", target.path() + "/" + GatewayClient.encoded(id), null);
        target.output.print(
                planned.json(
                        Output.object(
                                "topic", target.topic, "id", id, "dry_run", planned.isDryRun())),
                "%s record %s of topic %s"
                        .formatted(
                                planned.isDryRun() ? "would cancel" : "cancelled",
                                Output.printable(id),
                                target.topic));
        return 0;
    }
}
