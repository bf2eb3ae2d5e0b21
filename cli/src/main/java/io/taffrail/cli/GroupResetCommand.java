package io.taffrail.cli;

import io.taffrail.cli.command.Cluster;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code taffrail group reset GROUP --to …}: shows before and after, and does it when told to. */
@Command(
        name = "reset",
        description =
                "Reset a group's committed offsets. Without --execute, only shows the changes.",
        mixinStandardHelpOptions = true)
final class GroupResetCommand implements Callable<Integer> {

    @Mixin private Cluster on = new Cluster();
    @Mixin private Output as = new Output();

    @Parameters(paramLabel = "GROUP")
    private String group = "";

    @Option(
            names = "--to",
            required = true,
            paramLabel = "earliest|latest|N|+N|-N|@TIME|10m|group:NAME|TOKEN",
            description =
                    "The new position: an offset, a shift forward or backward, a time"
                            + " (ISO 8601 or epoch milliseconds), a duration before now, another"
                            + " group's offsets, or a resume token such as orders:0=42.")
    private String to = "";

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC[:P,..]",
            description =
                    "Only this topic, or these partitions of it (default: all"
                            + " partitions with a committed offset).")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--execute", description = "Apply the changes.")
    private boolean execute;

    @Option(
            names = "--dry-run",
            description = "Show the changes without applying them. This is the default.")
    private boolean dryRun;

    @Override
    public Integer call() throws ExecutionException, InterruptedException {
        if (execute && dryRun) {
            throw new CommandFailure("--execute and --dry-run are mutually exclusive.");
        }
        ResetTarget target = ResetTarget.parse(to, Clock.systemUTC().millis());
        try (Admin admin = on.admin()) {
            GroupCommand.refuseWhileActive(admin, group);
            target.requireCurrent(admin);
            var reset = new GroupReset(admin);
            Set<TopicPartition> ofTopics = new HashSet<>();
            Set<TopicPartition> chosen = new HashSet<>();
            choose(admin, ofTopics, chosen);
            Map<TopicPartition, GroupReset.Move> moves =
                    reset.moves(target, ofTopics, chosen, Committed.of(admin, group));
            if (execute) {
                reset.carryOut(group, moves);
            }
            show(moves);
        }
        return 0;
    }

    private void choose(Admin admin, Set<TopicPartition> ofTopics, Set<TopicPartition> chosen)
            throws ExecutionException, InterruptedException {
        for (String each : topics) {
            int colon = each.indexOf(':');
            String topic = colon < 0 ? each : each.substring(0, colon);
            Set<Integer> all = partitions(admin, topic);
            if (colon < 0) {
                all.forEach(partition -> ofTopics.add(new TopicPartition(topic, partition)));
                continue;
            }
            for (String number : each.substring(colon + 1).split(",", -1)) {
                chosen.add(new TopicPartition(topic, partition(topic, number, all)));
            }
        }
    }

    private static int partition(String topic, String number, Set<Integer> all) {
        boolean isNumber = number.matches("\\d{1,9}");
        if (!isNumber || !all.contains(Integer.parseInt(number))) {
            throw new CommandFailure(
                    "Topic "
                            + topic
                            + " has no partition "
                            + number
                            + ". Use a partition from 0 to "
                            + (all.size() - 1)
                            + ".");
        }
        return Integer.parseInt(number);
    }

    private static Set<Integer> partitions(Admin admin, String topic)
            throws ExecutionException, InterruptedException {
        TopicDescription described = MissingTopic.describe(admin, topic);
        Set<Integer> partitions = new HashSet<>();
        described.partitions().forEach(info -> partitions.add(info.partition()));
        return partitions;
    }

    private void show(Map<TopicPartition, GroupReset.Move> moves) {
        if (as.isJson()) {
            var rows = new ArrayList<Map<String, @Nullable Object>>();
            moves.forEach((partition, move) -> rows.add(json(partition, move)));
            Output.json(System.out, Map.of("executed", execute, "offsets", rows));
            return;
        }
        var rows = new ArrayList<List<String>>();
        moves.forEach((partition, move) -> rows.add(row(partition, move)));
        Output.table(
                System.out,
                List.of("TOPIC", "PARTITION", "BEFORE", "AFTER", "START", "END", "LAG", "NOTE"),
                rows);
        if (!execute) {
            System.out.println("nothing was changed: add --execute to apply the changes");
        }
    }

    private static List<String> row(TopicPartition partition, GroupReset.Move move) {
        return List.of(
                partition.topic(),
                Integer.toString(partition.partition()),
                move.before() == null ? "-" : move.before().toString(),
                Long.toString(move.after()),
                Long.toString(move.startOffset()),
                Long.toString(move.endOffset()),
                move.lagBefore() + " → " + move.lagAfter(),
                move.isClamped() ? move.wanted() + " is outside the log" : "");
    }

    private static Map<String, @Nullable Object> json(
            TopicPartition partition, GroupReset.Move move) {
        var row = new LinkedHashMap<String, @Nullable Object>();
        row.put("topic", partition.topic());
        row.put("partition", partition.partition());
        row.put("before", move.before());
        row.put("after", move.after());
        row.put("log_start_offset", move.startOffset());
        row.put("log_end_offset", move.endOffset());
        row.put("lag_before", move.lagBefore());
        row.put("lag_after", move.lagAfter());
        row.put("is_clamped", move.isClamped());
        return row;
    }
}
