package io.taffrail.cli;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.ExplainingConsumer;
import io.taffrail.cli.command.Interruption;
import io.taffrail.cli.command.MissingTopic;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.StandardOutput;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.schema.ClusterSchemas;
import io.taffrail.cli.schema.SchemaDecoder;
import io.taffrail.plan.OffsetToken;
import io.taffrail.plan.Position;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code taffrail consume TOPIC}: prints records until it is interrupted or reaches a stop
 * condition.
 */
@Command(
        name = "consume",
        description = "Print the records of a topic.",
        mixinStandardHelpOptions = true)
final class ConsumeCommand implements Callable<Integer> {

    /** A range as rpk writes it: {@code 10:20}, {@code 10:} or {@code :end}. */
    private static final Pattern RANGE = Pattern.compile("(\\d*|start):(\\d*|end)");

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(4);

    @Mixin private TargetCluster cluster = new TargetCluster();
    @Mixin private Output output = new Output();

    @Parameters(paramLabel = "TOPIC", description = "The topic name.")
    private String topic = "";

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            description = "Read only this partition.")
    private @Nullable Integer partition;

    @Option(
            names = {"-o", "--from", "--offset"},
            paramLabel = "start|end|N|+N|-N|@TIME|10m|TOKEN",
            description = "The start position (default: end, or start with --search or --to).")
    private @Nullable String offset;

    @Option(
            names = "--to",
            paramLabel = "end|N|+N|-N|@TIME",
            description = "Stop before this offset or time.")
    private @Nullable String to;

    @Option(
            names = "--search",
            paramLabel = "EXPRESSION",
            description =
                    "Search the topic up to its current end on a gateway. The"
                            + " expression is a text, key=K, key_prefix=P, header.NAME=V, or a"
                            + " /json/pointer with =, !=, <, <=, > or >= and a value. A list is"
                            + " written as '/status in (paid, shipped)'. If"
                            + " repeated, records must match all expressions.")
    private List<String> searched = List.of();

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description =
                    "Consume as a member of this group, starting at its committed"
                            + " offsets and committing progress. --from (start or end) applies"
                            + " to partitions without a committed offset.")
    private @Nullable String group;

    @Option(
            names = "--ack",
            paramLabel = "printed|none",
            description =
                    "What --group commits: the printed records, even if the reader of a pipe"
                            + " never processes them, or nothing. Required unless the output is a"
                            + " terminal (default there: printed).")
    private @Nullable String ack;

    @Option(
            names = {"-n", "--count"},
            paramLabel = "N",
            description = "Exit after this many records.")
    private long count = Long.MAX_VALUE;

    @Option(
            names = {"-e", "--exit"},
            description = "Exit at the current end of the log.")
    private boolean exitAtEnd;

    @Option(
            names = {"-f", "--print"},
            paramLabel = "FORMAT",
            defaultValue = "%v\\n",
            description =
                    "The output pattern, such as '%%t[%%p]@%%o %%k %%v\\n' (default: the value"
                            + " and a newline).")
    private String pattern = "%v\\n";

    @Option(
            names = "--isolation",
            paramLabel = "committed|uncommitted",
            defaultValue = "committed",
            description =
                    "The isolation level. committed skips the records of open and"
                            + " aborted transactions (default: committed).")
    private String isolation = "committed";

    @Option(
            names = "--stored",
            description =
                    "Print the stored bytes of records that have a schema (default:"
                            + " decode them to JSON with the registry's schemas).")
    private boolean isAsStored;

    private @Nullable SchemaDecoder shown;

    @Override
    public Integer call() throws InterruptedException {
        if (!isAsStored) {
            shown =
                    new SchemaDecoder(
                            new ClusterSchemas(cluster), !output.isJson(), output.isForTerminal());
        }
        var format = new RecordFormat(pattern);
        translateOffset();
        StartOffset start = StartOffset.parse(offset(), cluster);
        requireOfTopic(start);
        if (group != null && (to != null || !searched.isEmpty())) {
            throw new CommandFailure("--group cannot be combined with --search or --to.");
        }
        boolean commits = commits();
        if (!searched.isEmpty()) {
            search(start, format);
            return 0;
        }
        KafkaConsumer<byte[], byte[]> consumer = consumer();
        // Close the consumer first, so that it leaves its group.
        try (var _ = new Interruption(consumer::wakeup)) {
            try {
                read(consumer, start, format, commits);
            } catch (WakeupException interrupted) {
                return 0;
            } finally {
                consumer.close(CloseOptions.timeout(CLOSE_TIMEOUT));
            }
        }
        return 0;
    }

    /** Only on a terminal is a printed record known to have reached its reader. */
    private boolean commits() {
        if (group == null) {
            if (ack != null) {
                throw new CommandFailure("--ack requires --group.");
            }
            return false;
        }
        if (ack == null && !StandardOutput.isTerminal()) {
            throw new CommandFailure(
                    "--group requires --ack, because the output is not a terminal. Use --ack printed"
                            + " to commit each record that is printed, which loses those that the"
                            + " reader of a pipe has not processed when it stops, or --ack none to"
                            + " commit nothing.");
        }
        return switch (Objects.requireNonNullElse(ack, "printed")) {
            case "printed" -> true;
            case "none" -> false;
            default -> throw new CommandFailure("Unknown --ack " + ack + ". Use printed or none.");
        };
    }

    /** Translates the forms of kcat and rpk that are not a single position. */
    private void translateOffset() {
        String typed = Objects.requireNonNullElse(offset, "");
        Matcher range = RANGE.matcher(typed);
        if (typed.equals("stored") && group != null) {
            offset = null;
        } else if (typed.startsWith("e@") && to == null) {
            offset = null;
            to = typed.substring(1);
        } else if (range.matches() && to == null) {
            offset = range.group(1).isEmpty() ? "start" : range.group(1);
            to = range.group(2).isEmpty() ? null : range.group(2);
        }
    }

    private void requireOfTopic(StartOffset given) {
        if (given.position() instanceof OffsetToken token
                && token.offsets().keySet().stream()
                        .noneMatch(each -> each.topic().equals(topic))) {
            throw new CommandFailure(
                    "The position " + token + " has no offset in topic " + topic + ".");
        }
    }

    private String offset() {
        boolean hasEnd = to != null || !searched.isEmpty();
        return offset == null ? (hasEnd ? "start" : "end") : offset;
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        return new ExplainingConsumer(properties());
    }

    /** The gateway runs the search; the Kafka protocol only provides the start and end offsets. */
    private void search(StartOffset start, RecordFormat format) throws InterruptedException {
        Map<TopicPartition, Long> starts;
        Map<TopicPartition, Long> ends;
        try (KafkaConsumer<byte[], byte[]> consumer = consumer()) {
            Set<TopicPartition> partitions = partitions(consumer);
            consumer.assign(partitions);
            ends = endOffset().findEnds(consumer, partitions);
            starts = start.find(consumer, partitions);
        }
        new GatewaySearch(cluster.requireGateway(), topic, searched, partition, isolation)
                .run(
                        starts,
                        ends,
                        count,
                        record -> {
                            print(System.out, format, record);
                            // The reader of the output may have exited, as `head` does.
                            return !System.out.checkError();
                        });
    }

    private StartOffset endOffset() {
        StartOffset end = StartOffset.parse(to == null ? "end" : to, cluster);
        requireOfTopic(end);
        return end;
    }

    private void read(
            KafkaConsumer<byte[], byte[]> consumer,
            StartOffset start,
            RecordFormat format,
            boolean commits) {
        var loop =
                new RecordLoop(
                        cluster,
                        consumer,
                        group,
                        commits,
                        (out, record) -> print(out, format, record));
        Set<TopicPartition> partitions = partitions(consumer);
        Map<TopicPartition, Long> ends = exitAtEnd ? consumer.endOffsets(partitions) : Map.of();
        if (group == null) {
            consumer.assign(partitions);
            ends = to == null ? ends : endOffset().findEnds(consumer, partitions);
            start.seek(consumer, partitions);
        } else {
            consumer.subscribe(List.of(topic), loop);
        }
        String hint =
                offset == null && group == null
                        ? " To read existing records, add --from start."
                        : "";
        loop.run(
                ends,
                count,
                "Waiting for new records in " + topic + ". Press Ctrl-C to stop." + hint);
    }

    private Properties properties() {
        Properties properties = cluster.properties();
        properties.put("enable.auto.commit", false);
        properties.put("auto.offset.reset", "earliest");
        properties.put("isolation.level", isolationLevel());
        if (group != null) {
            properties.put("group.id", group);
            properties.put("group.protocol", "consumer");
            properties.put("auto.offset.reset", resetOfGroup());
        }
        properties.put("allow.auto.create.topics", false);
        properties.put("default.api.timeout.ms", 15_000);
        // LastRecords leaves a fetch waiting at the end of the log, and reading begins after it.
        properties.put("fetch.max.wait.ms", 100);
        return properties;
    }

    private String isolationLevel() {
        return switch (isolation) {
            case "committed", "uncommitted" -> "read_" + isolation;
            default ->
                    throw new CommandFailure(
                            "Unknown --isolation " + isolation + ". Use committed or uncommitted.");
        };
    }

    private String resetOfGroup() {
        if (partition != null) {
            throw new CommandFailure(
                    "--partition cannot be combined with --group, because the group"
                            + " assigns the partitions.");
        }
        return switch (StartOffset.parse(offset(), cluster).position()) {
            case Position.Earliest _ -> "earliest";
            case Position.Latest _ -> "latest";
            default ->
                    throw new CommandFailure(
                            "--offset "
                                    + offset()
                                    + " cannot be combined with --group. Use start or end, or"
                                    + " set the group's offsets with `taffrail group reset`.");
        };
    }

    private Set<TopicPartition> partitions(KafkaConsumer<?, ?> consumer) {
        Set<TopicPartition> all;
        try {
            all =
                    consumer.partitionsFor(topic).stream()
                            .map(info -> new TopicPartition(topic, info.partition()))
                            .collect(Collectors.toSet());
        } catch (UnknownTopicOrPartitionException e) {
            throw MissingTopic.failure(topic);
        }
        if (all.isEmpty()) {
            throw MissingTopic.failure(topic);
        }
        if (partition == null) {
            return all;
        }
        var only = new TopicPartition(topic, partition);
        if (!all.contains(only)) {
            throw new CommandFailure(
                    "Topic "
                            + topic
                            + " has no partition "
                            + partition
                            + ". Use a partition from 0 to "
                            + (all.size() - 1)
                            + ".");
        }
        return Set.of(only);
    }

    private void print(
            PrintStream out, RecordFormat format, ConsumerRecord<byte[], byte[]> stored) {
        if (output.isJson()) {
            Output.json(out, RecordJson.of(stored, shown));
        } else {
            out.writeBytes(format.print(shown == null ? stored : shown.decode(stored)));
        }
    }
}
