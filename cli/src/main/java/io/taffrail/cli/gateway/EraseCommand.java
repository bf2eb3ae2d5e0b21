package io.taffrail.cli.gateway;

import static io.taffrail.cli.command.Output.column;
import static io.taffrail.cli.command.Output.text;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.InputFile;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.ScanningRequest;
import io.taffrail.cli.command.StatusLine;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.plan.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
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
import tools.jackson.databind.node.ObjectNode;

/** {@code taffrail erase --key KEY TOPIC…}. */
@Command(
        name = "erase",
        description = "Erase all records of some keys from topics, and from the brokers' disks.",
        mixinStandardHelpOptions = true)
public final class EraseCommand implements Callable<Integer> {
    private static final int PENDING = 3;
    private static final String PATH = "/v3/clusters/local/erasures";
    private static final int KEYS_SHOWN_MAX = 10;
    private static final long POLL_NS = 250_000_000;

    @Spec private CommandSpec command = CommandSpec.create();
    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private Output output = new Output();

    @Parameters(paramLabel = "TOPIC", description = "The topics.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = {"-k", "--key"},
            paramLabel = "KEY",
            description = "A key to erase. Repeatable.")
    private List<String> keys = new ArrayList<>();

    @Option(
            names = "--keys-file",
            paramLabel = "FILE|-",
            description = "A file with one key on each line, or - for standard input.")
    private @Nullable String keysFile;

    @Option(
            names = "--key-format",
            paramLabel = "FORMAT",
            description =
                    "Erase only this form of the keys: string, int, long or base64 (default: every form).")
    private @Nullable String keyFormat;

    @Option(names = "--no-wait", description = "Do not wait until the brokers have finished.")
    private boolean isDetached;

    @Option(names = "--list", description = "List the erasures of the last seven days.")
    private boolean isListing;

    @Option(
            names = "--status",
            paramLabel = "ID",
            description = "Wait for an earlier erasure, and show its result.")
    private @Nullable String earlierId;

    @Mixin private DeletionOptions planned = new DeletionOptions();

    @Override
    public Integer call() throws InterruptedException {
        requireOneAction();
        GatewayClient gateway = cluster.gateway();
        if (isListing) {
            list(gateway);
            return 0;
        }
        if (earlierId != null) {
            return follow(gateway, gateway.get(PATH + "/" + GatewayClient.encoded(earlierId)));
        }
        if (keysFile != null) {
            keys.addAll(
                    KeysFile.parse(
                            InputFile.read(keysFile, "Specify a file with one key on each line."),
                            InputFile.name(keysFile)));
        }
        JsonNode result =
                ScanningRequest.post(
                        gateway,
                        planned,
                        PATH,
                        Output.object("keys", keys, "key_format", keyFormat, "topic_names", topics),
                        this::effects);
        if (!planned.isDryRun()) {
            return follow(gateway, result);
        }
        if (output.isJson()) {
            Output.json(
                    planned.json(
                            Output.object(
                                    "counts",
                                    result.path("counts"),
                                    "keys_without_records",
                                    missing(result))));
        } else {
            Output.tableOf(
                    result.path("counts").valueStream().toList(),
                    Output.fields(
                            "topic_name",
                            "records",
                            "scheduled_records",
                            "webhook_targets",
                            "webhook_events"));
        }
        return 0;
    }

    private void requireOneAction() {
        boolean hasKeys = !keys.isEmpty() || keysFile != null;
        boolean isErasing = hasKeys || !topics.isEmpty() || keyFormat != null || planned.isDryRun();
        if (isListing || earlierId != null
                ? isErasing || (isListing && earlierId != null)
                : !hasKeys || topics.isEmpty()) {
            throw new ParameterException(
                    command.commandLine(),
                    "Specify topics with --key or --keys-file, or only --list, or only --status.");
        }
    }

    private List<String> missing(JsonNode plan) {
        return plan.path("keys_without_records")
                .valueStream()
                .map(index -> keys.get(index.asInt()))
                .toList();
    }

    private List<String> effects(JsonNode plan) {
        List<String> lines = new ArrayList<>();
        plan.path("effects").forEach(each -> lines.add(text(each.path("text"))));
        List<String> missing = missing(plan);
        if (!missing.isEmpty() && keys.size() > 1) {
            int shown = Math.min(missing.size(), KEYS_SHOWN_MAX);
            lines.add(
                    "Keys without records: "
                            + String.join(", ", missing.subList(0, shown))
                            + (shown < missing.size()
                                    ? " and " + (missing.size() - shown) + " more"
                                    : ""));
        }
        return lines;
    }

    private int follow(GatewayClient gateway, JsonNode started) throws InterruptedException {
        String id = text(started.path("erasure_id"));
        JsonNode erasure = started;
        try (var status = new StatusLine()) {
            while (!isDetached && state(erasure).equals("erasing")) {
                status.show("erasing: " + String.join(", ", brokers(erasure)));
                LockSupport.parkNanos(POLL_NS);
                erasure = gateway.get(PATH + "/" + id);
            }
        } catch (CommandFailure e) {
            throw new CommandFailure(
                    "%s The erasure continues: run `taffrail erase --status %s`."
                            .formatted(e.getMessage(), id));
        }
        output.print(json(erasure), String.join("\n", sentences(erasure, id)));
        return state(erasure).equals("pending") ? PENDING : 0;
    }

    private static List<String> sentences(JsonNode erasure, String id) {
        String subject =
                "Erasure %s of %s from %s"
                        .formatted(
                                id,
                                Effect.count(erasure.path("key_count").asLong(0), "key"),
                                topicNames(erasure));
        List<String> lines = new ArrayList<>();
        lines.add(
                subject
                        + switch (state(erasure)) {
                            case "complete" -> " is complete.";
                            case "pending" ->
                                    " is pending. No read returns the records, but these brokers still have them:";
                            default -> " is in progress:";
                        });
        brokers(erasure).forEach(each -> lines.add("  " + each));
        if (!state(erasure).equals("complete")) {
            lines.add("To check it, run `taffrail erase --status %s`.".formatted(id));
        }
        erasure.path("remaining_copies").forEach(each -> lines.add(text(each)));
        return lines;
    }

    private static List<String> brokers(JsonNode erasure) {
        return erasure.path("brokers")
                .valueStream()
                .map(each ->
                        "broker "
                                + text(each.path("broker_id"))
                                + (each.hasNonNull("reason")
                                        ? ": " + text(each.path("reason"))
                                        : " at " + text(each.path("percent")) + " %"))
                .toList();
    }

    private void list(GatewayClient gateway) throws InterruptedException {
        output.list(
                gateway.get(PATH).path("data").valueStream().toList(),
                EraseCommand::json,
                List.of(
                        column("ID", each -> text(each.path("erasure_id"))),
                        column("REQUESTED", each -> text(each.path("requested_at"))),
                        column("BY", each -> text(each.path("principal"))),
                        column("STATE", EraseCommand::state),
                        column("KEYS", each -> text(each.path("key_count"))),
                        column("TOPICS", EraseCommand::topicNames)));
    }

    private static String state(JsonNode erasure) {
        return text(erasure.path("state"));
    }

    private static String topicNames(JsonNode erasure) {
        return erasure.path("topic_names")
                .valueStream()
                .map(Output::text)
                .collect(Collectors.joining(", "));
    }

    private static JsonNode json(JsonNode erasure) {
        return ((ObjectNode) erasure.deepCopy()).remove(List.of("kind", "metadata", "cluster_id"));
    }
}
