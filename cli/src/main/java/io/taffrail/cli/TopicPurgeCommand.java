package io.taffrail.cli;

import io.taffrail.cli.command.Cluster;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code taffrail topic purge TOPIC --before …}: deletes the oldest records (KIP-107). */
@Command(
        name = "purge",
        description = "Delete a topic's oldest records, keeping the topic and its settings.",
        mixinStandardHelpOptions = true)
final class TopicPurgeCommand implements Callable<Integer> {

    @Mixin private Cluster on = new Cluster();
    @Mixin private Output as = new Output();

    @Parameters(paramLabel = "TOPIC")
    private String topic = "";

    @Option(
            names = "--before",
            required = true,
            paramLabel = "end|N|@TIME|10m|TOKEN",
            description =
                    "Delete the records before this position: end (all records), an"
                            + " offset, a time (ISO 8601 or epoch milliseconds), a duration"
                            + " before now, or an offset per partition such as orders:0=42.")
    private String before = "";

    @Option(
            names = {"-p", "--partition"},
            split = ",",
            paramLabel = "P",
            description = "Only these partitions, separated by commas.")
    private @Nullable Set<Integer> partitions;

    @Option(
            names = "--dry-run",
            description = "Show how many records would be deleted without deleting them.")
    private boolean dryRun;

    /** Compaction has removed some of the records between two offsets. */
    private boolean mayBeFewer;

    /** One partition's log, and the first offset that stays. */
    private record Shortened(long start, long end, long firstKept) {
        long records() {
            return firstKept - start;
        }
    }

    @Override
    public Integer call() throws ExecutionException, InterruptedException {
        try (Admin admin = on.admin()) {
            Map<TopicPartition, Shortened> plan = plan(admin);
            if (!dryRun) {
                delete(admin, plan);
            }
            show(plan);
        }
        return 0;
    }

    private Map<TopicPartition, Shortened> plan(Admin admin)
            throws ExecutionException, InterruptedException {
        ResetTarget target = target();
        target.requireCurrent(admin);
        Set<TopicPartition> chosen = chosen(admin, target);
        refuseIfCompacted(admin);
        Map<TopicPartition, Long> starts = GroupLag.offsets(admin, chosen, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = GroupLag.offsets(admin, chosen, OffsetSpec.latest());
        Map<TopicPartition, Long> byTime =
                target instanceof ResetTarget.Since since
                        ? GroupLag.offsets(
                                admin, chosen, OffsetSpec.forTimestamp(since.timestampMs()))
                        : Map.of();
        var plan = new TreeMap<TopicPartition, Shortened>(GroupLag::inOrder);
        for (TopicPartition partition : chosen) {
            long start = starts.getOrDefault(partition, 0L);
            long end = ends.getOrDefault(partition, start);
            long wanted =
                    switch (target) {
                        case ResetTarget.Offset to -> to.offset();
                        case ResetTarget.Given given ->
                                given.nextOffsets().getOrDefault(partition, start);
                        // When all records are older, none stays.
                        case ResetTarget.Since _ -> {
                            long since = byTime.getOrDefault(partition, -1L);
                            yield since < 0 ? end : since;
                        }
                        default -> end;
                    };
            if (wanted > end) {
                throw new CommandFailure(
                        ("Offset %d is beyond the end of %s, which is %d. Use a lower"
                                        + " offset, or latest to delete all records.")
                                .formatted(wanted, partition, end));
            }
            plan.put(partition, new Shortened(start, end, Math.max(start, wanted)));
        }
        return plan;
    }

    private ResetTarget target() {
        ResetTarget target;
        try {
            target = ResetTarget.parse(before, Clock.systemUTC().millis());
        } catch (CommandFailure e) {
            throw notUnderstood();
        }
        return switch (target) {
            case ResetTarget.Earliest _, ResetTarget.Shift _, ResetTarget.LikeGroup _ ->
                    throw notUnderstood();
            default -> target;
        };
    }

    private CommandFailure notUnderstood() {
        return new CommandFailure(
                "'"
                        + before
                        + "' is not a valid position for a deletion. Use latest for all records,"
                        + " an offset, @TIME (ISO 8601 or epoch milliseconds), a duration before"
                        + " now such as 10m or PT1H, or an offset per partition such as"
                        + " orders:0=42,1=17.");
    }

    private Set<TopicPartition> chosen(Admin admin, ResetTarget target)
            throws ExecutionException, InterruptedException {
        var all = new TreeSet<Integer>();
        for (TopicPartitionInfo info : MissingTopic.describe(admin, topic).partitions()) {
            all.add(info.partition());
        }
        Set<TopicPartition> chosen = new TreeSet<>(GroupLag::inOrder);
        if (partitions != null) {
            partitions.forEach(number -> chosen.add(new TopicPartition(topic, number)));
        } else if (target instanceof ResetTarget.Given given) {
            chosen.addAll(given.nextOffsets().keySet());
        } else {
            all.forEach(number -> chosen.add(new TopicPartition(topic, number)));
        }
        for (TopicPartition partition : chosen) {
            if (!partition.topic().equals(topic) || !all.contains(partition.partition())) {
                throw new CommandFailure(
                        "Topic %s has no partition %s. Use a partition from 0 to %d."
                                .formatted(topic, partition, all.size() - 1));
            }
        }
        return chosen;
    }

    private void delete(Admin admin, Map<TopicPartition, Shortened> plan)
            throws ExecutionException, InterruptedException {
        var deleted = new LinkedHashMap<TopicPartition, RecordsToDelete>();
        plan.forEach((partition, log) ->
                deleted.put(partition, RecordsToDelete.beforeOffset(log.firstKept())));
        admin.deleteRecords(deleted).all().get();
    }

    /** Brokers refuse it too, with an error that does not say what to do instead. */
    private void refuseIfCompacted(Admin admin) throws ExecutionException, InterruptedException {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Config settings =
                Objects.requireNonNull(
                        admin.describeConfigs(List.of(resource)).all().get().get(resource));
        ConfigEntry policy = settings.get("cleanup.policy");
        mayBeFewer = policy != null && policy.value().contains("compact");
        if (policy != null && policy.value().strip().equals("compact")) {
            throw new CommandFailure(
                    "Records of "
                            + topic
                            + " cannot be deleted by offset or time, because its cleanup.policy"
                            + " is compact. Write a tombstone for each key, or set the policy to"
                            + " compact,delete.");
        }
    }

    private void show(Map<TopicPartition, Shortened> plan) {
        if (as.isJson()) {
            Output.jsonLines(
                    System.out,
                    plan.entrySet().stream()
                            .map(each -> json(each.getKey().partition(), each.getValue()))
                            .toList());
            return;
        }
        var rows = new ArrayList<List<String>>();
        plan.forEach((partition, log) ->
                rows.add(
                        List.of(
                                Integer.toString(partition.partition()),
                                Long.toString(log.start()),
                                Long.toString(log.firstKept()),
                                Long.toString(log.end()),
                                Long.toString(log.records()))));
        Output.table(
                System.out, List.of("PARTITION", "START", "NEW START", "END", "RECORDS"), rows);
        long records = plan.values().stream().mapToLong(Shortened::records).sum();
        System.out.println(
                (dryRun ? "would delete " : "deleted ")
                        + (mayBeFewer ? "up to " : "")
                        + records
                        + (records == 1 ? " record of " : " records of ")
                        + topic);
    }

    private Map<String, Object> json(int partition, Shortened log) {
        var row = new LinkedHashMap<String, Object>();
        row.put("topic", topic);
        row.put("partition", partition);
        row.put("start_offset", log.start());
        row.put("new_start_offset", log.firstKept());
        row.put("end_offset", log.end());
        row.put("records", log.records());
        row.put("dry_run", dryRun);
        return row;
    }
}
