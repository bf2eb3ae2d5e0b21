package io.taffrail.cli;

import io.taffrail.cli.command.Cluster;
import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.gateway.GatewayClient;
import io.taffrail.cli.schema.ClusterSchemas;
import io.taffrail.cli.schema.TopicRecords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code taffrail produce TOPIC [VALUE…]}: one record per argument, whole file, or line of standard
 * input.
 */
@Command(
        name = "produce",
        description = {
            "Produce one record for each argument, or for each line of standard input.",
            "@FILE sends a file as one record, and @- sends all of standard input as"
                    + " one record. Use @@ for a value that starts with @."
        },
        mixinStandardHelpOptions = true)
final class ProduceCommand implements Callable<Integer> {

    @Mixin private Cluster cluster = new Cluster();
    @Mixin private Output output = new Output();
    @Mixin private GatewayClient gateway = new GatewayClient();

    @Parameters(index = "0", paramLabel = "TOPIC")
    private String topic = "";

    @Parameters(index = "1..*", paramLabel = "VALUE", arity = "0..*")
    private List<String> values = List.of();

    @Option(
            names = {"-k", "--key"},
            description = "The key of every record.")
    private @Nullable String key;

    @Option(
            names = {"-K", "--key-separator"},
            paramLabel = "TEXT",
            description = "Split each line into a key and a value at this separator.")
    private @Nullable String keySeparator;

    @Option(
            names = {"-p", "--partition"},
            description = "The target partition (default: chosen by key).")
    private @Nullable Integer partition;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME=VALUE",
            description = "A header to add to every record. Repeatable.")
    private Map<String, String> headers = Map.of();

    @Option(
            names = {"-z", "--compression"},
            paramLabel = "none|gzip|snappy|lz4|zstd",
            defaultValue = "none",
            description = "The compression codec (default: ${DEFAULT-VALUE}).")
    private String compression = "none";

    @Option(
            names = "--acks",
            paramLabel = "all|1|0",
            defaultValue = "all",
            description = "The producer's acks setting (default: ${DEFAULT-VALUE}).")
    private String acks = "all";

    @Option(
            names = "--stored",
            description =
                    "Send the bytes unchanged, even if the topic has a schema"
                            + " (default: serialize with the topic's latest schema from the"
                            + " registry).")
    private boolean isAsStored;

    @Option(names = "--dry-run", description = "Validate the records without producing them.")
    private boolean dryRun;

    private TopicRecords records = TopicRecords.PLAIN;
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private volatile @Nullable RecordMetadata last;

    @Override
    public Integer call() throws Exception {
        if (!isAsStored) {
            records = TopicRecords.of(new ClusterSchemas(gateway, cluster::id), topic);
        }
        if (dryRun) {
            return onlySay();
        }
        try (var producer =
                new KafkaProducer<byte[], byte[]>(
                        properties(), new ByteArraySerializer(), new ByteArraySerializer())) {
            try {
                readAll((key, value) -> send(producer, key, value));
            } catch (CommandFailure unreadable) {
                producer.flush();
                throw new CommandFailure(unreadable.getMessage() + appendedBefore());
            }
            producer.flush();
        }
        Exception failed = failure.get();
        if (failed != null) {
            throw isMissing(failed) ? MissingTopic.failure(topic) : failed;
        }
        report();
        return 0;
    }

    private String appendedBefore() {
        long records = acknowledged.get();
        return records == 0 ? "" : " (" + records + " earlier records were appended)";
    }

    /**
     * Without this check the producer would wait for the missing topic, and then only report a
     * timeout.
     */
    private boolean isMissing(Exception failed) throws InterruptedException {
        if (!(failed instanceof TimeoutException
                || failed instanceof UnknownTopicOrPartitionException)) {
            return false;
        }
        try (Admin admin = cluster.admin()) {
            MissingTopic.describe(admin, topic);
            return false;
        } catch (CommandFailure missing) {
            return true;
        } catch (ExecutionException e) {
            return false;
        }
    }

    /** Reads what would be appended, and asks whether there is a topic for it. */
    private int onlySay() throws ExecutionException, InterruptedException, IOException {
        try (Admin admin = cluster.admin()) {
            int partitions = MissingTopic.describe(admin, topic).partitions().size();
            if (partition != null && (partition < 0 || partition >= partitions)) {
                throw new CommandFailure(
                        "Topic "
                                + topic
                                + " has no partition "
                                + partition
                                + ". Use a partition from 0 to "
                                + (partitions - 1)
                                + ".");
            }
        }
        var count = new AtomicLong();
        readAll((_, _) -> count.incrementAndGet());
        if (output.isJson()) {
            Output.json(
                    System.out, Map.of("topic", topic, "records", count.get(), "dry_run", true));
        } else {
            System.err.printf("would append %d records to %s%n", count.get(), topic);
        }
        return 0;
    }

    private void readAll(Sink sink) throws IOException {
        if (values.isEmpty()) {
            readLines(sink);
        }
        for (String value : values) {
            if (value.startsWith("@@")) {
                read(bytes(value.substring(1)), "the argument", sink);
            } else if (value.startsWith("@") && value.length() > 1) {
                accept(utf8(key), contents(value.substring(1)), value.substring(1), sink);
            } else {
                read(bytes(value), "the argument", sink);
            }
        }
    }

    private static byte[] contents(String file) throws IOException {
        if (file.equals("-")) {
            return System.in.readAllBytes();
        }
        try {
            return Files.readAllBytes(Path.of(file));
        } catch (NoSuchFileException e) {
            throw new CommandFailure(
                    "File "
                            + file
                            + " does not exist. To send the text @"
                            + file
                            + ", use @@"
                            + file
                            + ".");
        }
    }

    private Properties properties() {
        Properties properties = cluster.properties();
        properties.put("acks", acks);
        properties.put("enable.idempotence", acks.equals("all"));
        properties.put("compression.type", compression);
        properties.put("linger.ms", 5);
        properties.put("batch.size", 128 * 1024);
        properties.put("max.block.ms", 15_000);
        properties.put("delivery.timeout.ms", 60_000);
        return properties;
    }

    private void readLines(Sink sink) throws IOException {
        var lines = new TextLines(System.in);
        boolean isWatched = System.console() != null && System.console().isTerminal();
        try (ProgressBar progress = isWatched ? progress() : null) {
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                if (failure.get() != null) {
                    return;
                }
                read(line, "line " + lines.number(), sink);
                if (progress != null) {
                    progress.step();
                }
            }
        }
    }

    private static ProgressBar progress() {
        return new ProgressBarBuilder()
                .setTaskName("produce")
                .setInitialMax(-1)
                .setStyle(ProgressBarStyle.ASCII)
                .showSpeed()
                .build();
    }

    /** Where records go, each as it is read. */
    private interface Sink {
        void accept(byte @Nullable [] key, byte @Nullable [] value);
    }

    /**
     * @param place its place in the input, for an error message
     */
    private void read(byte[] text, String place, Sink sink) {
        if (keySeparator == null) {
            accept(utf8(key), text, place, sink);
            return;
        }
        String line = new String(text, StandardCharsets.UTF_8);
        int at = line.indexOf(keySeparator);
        if (at < 0) {
            throw new CommandFailure(
                    place
                            + " ('"
                            + line
                            + "') does not contain the key separator '"
                            + keySeparator
                            + "'.");
        }
        accept(
                bytes(line.substring(0, at)),
                bytes(line.substring(at + keySeparator.length())),
                place,
                sink);
    }

    /** Passes a record on as it is to be stored. */
    private void accept(
            byte @Nullable [] recordKey, byte @Nullable [] value, String place, Sink sink) {
        sink.accept(records.key(recordKey, place), records.value(value, place));
    }

    private void send(
            KafkaProducer<byte[], byte[]> producer,
            byte @Nullable [] recordKey,
            byte @Nullable [] value) {
        var record = new ProducerRecord<>(topic, partition, recordKey, value);
        headers.forEach((name, text) -> record.headers().add(name, bytes(text)));
        producer.send(record, this::onAcknowledged);
    }

    private void onAcknowledged(@Nullable RecordMetadata metadata, @Nullable Exception failed) {
        if (failed != null) {
            failure.compareAndSet(null, failed);
        } else {
            acknowledged.incrementAndGet();
            last = metadata;
        }
    }

    private void report() {
        RecordMetadata metadata = last;
        if (metadata == null) {
            return;
        }
        if (output.isJson()) {
            Output.json(
                    System.out,
                    Map.of(
                            "topic", metadata.topic(),
                            "partition", metadata.partition(),
                            "offset", metadata.offset(),
                            "records", acknowledged.get()));
        } else if (acknowledged.get() == 1) {
            System.err.printf(
                    "appended to %s[%d]@%d%n",
                    metadata.topic(), metadata.partition(), metadata.offset());
        } else {
            System.err.printf(
                    "appended %d records, the last at %s[%d]@%d%n",
                    acknowledged.get(), metadata.topic(), metadata.partition(), metadata.offset());
        }
    }

    private static byte @Nullable [] utf8(@Nullable String text) {
        return text == null ? null : bytes(text);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
