package io.taffrail.cli.gateway;

import static io.taffrail.cli.command.Output.text;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.DryRunOptions;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.command.Units;
import io.taffrail.plan.Effect;
import java.util.ArrayList;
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

/** {@code taffrail queue} and its subcommands. */
@Command(name = "queue", description = "Inspect and manage work queues (share groups).")
public final class QueueAdminCommand {

    private static final String PAUSED = "share.paused";
    private static final int REDRIVE_STEP = 1_000;
    private static final List<String> COUNTS =
            List.of("ready", "in_flight", "delayed", "blocked", "dead_lettered", "oldest_age_ms");

    /** The arguments and options of a command for one queue. */
    static class Target extends Recipient {
        @Parameters(index = "1", paramLabel = "GROUP", description = "The share group.")
        String group = "";

        @Override
        String subpath() {
            return "/queues/" + GatewayClient.encoded(group);
        }

        @Override
        String title() {
            return "queue " + group;
        }

        @Override
        Map<String, @Nullable Object> identity() {
            return Output.object("topic", topic, "group", group);
        }

        JsonNode describe() throws InterruptedException {
            return send("GET", "");
        }
    }

    /** The arguments and options of a command for one record. */
    static final class OneRecord extends Target {
        @Parameters(index = "2", paramLabel = "PARTITION", description = "The record's partition.")
        int partition;

        @Parameters(index = "3", paramLabel = "OFFSET", description = "The record's offset.")
        long offset;
    }

    @Command(
            name = "list",
            description = "List queues with their record counts.",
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
        String path = "/topics/" + (topic == null ? "*" : GatewayClient.encoded(topic)) + "/queues";
        List<JsonNode> queues =
                cluster.gateway().send("GET", path, null).path("queues").valueStream().toList();
        DeliveryFields.table(output, queues, columns("topic", "group", "paused"));
        return 0;
    }

    @Command(
            name = "describe",
            description = "Show a queue's totals, settings and partitions.",
            mixinStandardHelpOptions = true)
    int describe(@Mixin Target target) throws InterruptedException {
        JsonNode queue = target.describe();
        if (target.output.isJson()) {
            Output.json(queue);
            return 0;
        }
        System.out.println(DeliveryFields.lines(queue, queue.path("configs")));
        List<JsonNode> partitions = queue.path("partitions").valueStream().toList();
        Output.tableOf(partitions, columns("partition", "start_offset"));
        for (JsonNode each : partitions) {
            if (each.hasNonNull("problem")) {
                System.out.printf(
                        "partition %s: %s%n",
                        text(each.path("partition")), text(each.path("problem")));
            }
        }
        return 0;
    }

    @Command(
            name = "create",
            description =
                    "Create a queue, unless it exists. By default, it starts at the earliest record.",
            mixinStandardHelpOptions = true)
    int create(@Mixin Target target, @Mixin QueueSettings settings, @Mixin DryRunOptions planned)
            throws InterruptedException {
        Object body = settings.body();
        if (!target.cluster.gateway().isReadable(target.path())) {
            return change(target, planned, "PUT", body, "create", "created");
        }
        return settings.isEmpty()
                ? change(target, planned, "PUT", body, "keep the existing", "kept the existing")
                : change(
                        target, planned, "PUT", body, "alter the existing", "altered the existing");
    }

    @Command(
            name = "alter",
            description = "Change the settings of a queue's group.",
            mixinStandardHelpOptions = true)
    int alter(
            @Mixin Target target,
            @Option(
                            names = {"-c", "--config"},
                            paramLabel = "NAME=VALUE",
                            description = "A setting of the group, for all its topics. Repeatable.")
                    @Nullable Map<String, String> configs,
            @Option(
                            names = "--unset",
                            paramLabel = "NAME",
                            description = "Restore the default of a setting. Repeatable.")
                    @Nullable List<String> unset,
            @Mixin FilterOptions filter,
            @Mixin DryRunOptions planned)
            throws InterruptedException {
        var changes = new LinkedHashMap<String, @Nullable Object>(Units.settings(configs));
        for (String name : unset == null ? List.<String>of() : unset) {
            if (changes.put(name, null) != null) {
                throw new CommandFailure(name + " is both set and unset. Specify it once.");
            }
        }
        Map<String, Object> body = filter.body();
        if (changes.isEmpty() && body.isEmpty()) {
            throw new CommandFailure(
                    "Nothing to change. Specify --config, --unset, --filter, --no-filter or --rate-limit.");
        }
        body.put("configs", changes);
        return configure(target, planned, body, "alter", "altered");
    }

    @Command(
            name = "pause",
            description = "Stop deliveries to the group, from all its topics.",
            mixinStandardHelpOptions = true)
    int pause(@Mixin Target target, @Mixin DryRunOptions planned) throws InterruptedException {
        return configure(
                target, planned, Map.of("configs", Map.of(PAUSED, true)), "pause", "paused");
    }

    @Command(
            name = "resume",
            description = "Resume deliveries to the group, from all its topics.",
            mixinStandardHelpOptions = true)
    int resume(@Mixin Target target, @Mixin DryRunOptions planned) throws InterruptedException {
        return configure(
                target, planned, Map.of("configs", Map.of(PAUSED, false)), "resume", "resumed");
    }

    @Command(
            name = "delete",
            description = "Delete a group's progress in a topic. The records and settings remain.",
            mixinStandardHelpOptions = true)
    int delete(@Mixin Target target, @Mixin DeletionOptions planned) throws InterruptedException {
        return change(target, planned, "DELETE", null, "delete", "deleted");
    }

    @Command(
            name = "redrive",
            description = "Deliver the records of dead letters again, to this group only.",
            mixinStandardHelpOptions = true)
    int redrive(
            @Mixin Target target,
            @Option(
                            names = {"-n", "--limit"},
                            paramLabel = "N",
                            defaultValue = "1000",
                            description =
                                    "The maximum number of dead letters to read (default: ${DEFAULT-VALUE}).")
                    int limit)
            throws InterruptedException {
        if (limit < 1) {
            throw new CommandFailure("--limit is " + limit + ". Use at least 1.");
        }
        // Reports a misspelled name as such.
        var _ = target.describe();
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("list_deleted", true);
        Map<String, Integer> totals = new LinkedHashMap<>();
        List<JsonNode> deleted = new ArrayList<>();
        int left = limit;
        JsonNode step;
        do {
            request.put("limit", Math.min(left, REDRIVE_STEP));
            step = target.cluster.gateway().send("POST", target.path() + "/redrive", request);
            for (String name : List.of("examined", "redriven", "deleted", "postponed")) {
                totals.merge(name, step.path(name).asInt(), Integer::sum);
            }
            step.path("deleted_records").forEach(deleted::add);
            left -= step.path("examined").asInt();
        } while (left > 0
                && step.path("examined").asInt() > 0
                && step.path("postponed").asInt() == 0);
        Long remaining = step.hasNonNull("remaining") ? step.path("remaining").asLong() : null;
        if (target.output.isJson()) {
            var json = new LinkedHashMap<String, @Nullable Object>(totals);
            json.put("remaining", remaining);
            json.put("deleted_records", deleted);
            Output.json(json);
            return 0;
        }
        Output.lines(totals);
        System.out.println(
                "remaining: "
                        + (remaining == null
                                ? "unknown"
                                : (remaining > 0 ? "at most " : "") + remaining));
        for (JsonNode each : deleted) {
            System.out.printf(
                    "offset %s of partition %s was deleted; its dead letter is offset %s of partition %s%n",
                    each.path("offset"),
                    each.path("partition"),
                    each.path("dead_letter_offset"),
                    each.path("dead_letter_partition"));
        }
        return 0;
    }

    @Command(
            name = "dismiss",
            description =
                    "Give up a queue's dead letters, so that retention can delete them and their records.",
            mixinStandardHelpOptions = true)
    int dismiss(@Mixin Target target, @Mixin DeletionOptions planned) throws InterruptedException {
        String path = target.path() + "/dismiss";
        Map<String, Object> request = Map.of("limit", REDRIVE_STEP);
        GatewayClient gateway = target.cluster.gateway();
        JsonNode step = gateway.send(planned, "POST", path, request);
        long dismissed = step.path("dismissed").asLong();
        // The limit leaves the letters that are written meanwhile.
        for (long left = step.path("remaining").asLong(Long.MAX_VALUE);
                left > 0 && step.path("examined").asInt() > 0;
                left -= step.path("examined").asInt()) {
            step = gateway.send("POST", path, Map.of("limit", Math.min(left, REDRIVE_STEP)));
            dismissed += step.path("dismissed").asLong();
        }
        Map<String, @Nullable Object> json = target.identity();
        json.put("dry_run", planned.isDryRun());
        if (!planned.isDryRun()) {
            json.put("dismissed", dismissed);
        }
        target.output.print(
                planned.json(json),
                "%s of queue %s on topic %s"
                        .formatted(
                                planned.isDryRun()
                                        ? "would dismiss the dead letters"
                                        : "dismissed " + Effect.count(dismissed, "dead letter"),
                                target.group,
                                target.topic));
        target.noteEffects(step);
        return 0;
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
    int retry(@Mixin Target target) throws InterruptedException {
        return target.retry();
    }

    @Command(
            name = "replay",
            description = "Deliver all records since a time again. It skips no unfinished record.",
            mixinStandardHelpOptions = true)
    int replay(@Mixin Target target, @Mixin ReplayStart since, @Mixin DryRunOptions planned)
            throws InterruptedException {
        return target.replay(since.time, planned);
    }

    private static int configure(
            Target target, DryRunOptions planned, Object body, String verb, String pastTense)
            throws InterruptedException {
        // PUT would create a queue whose name is misspelled.
        var _ = target.describe();
        return change(target, planned, "PUT", body, verb, pastTense);
    }

    private static int change(
            Target target,
            DryRunOptions planned,
            String method,
            @Nullable Object body,
            String verb,
            String pastTense)
            throws InterruptedException {
        return target.report(planned, target.send(planned, method, "", body), verb, pastTense);
    }

    /** A setting in a plan, with its old and new values. */
    static String change(JsonNode setting) {
        String name = text(setting.path("name"));
        return "%s: %s -> %s"
                .formatted(
                        name,
                        DeliveryFields.valueText(name, setting.path("before")),
                        DeliveryFields.valueText(name, setting.path("after")));
    }

    private static List<Output.Column<JsonNode>> columns(String... firstFields) {
        return Output.fields(
                Stream.concat(Stream.of(firstFields), COUNTS.stream()).toArray(String[]::new));
    }
}
