package io.taffrail.bench.tiers;

import io.taffrail.bench.LoadOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Fills and moves topics of one partition, and prints each result as {@code name=value} pairs. A
 * topic whose name starts with {@code tiered} is tiered.
 */
public final class TierLoad {

    private static final int VALUE_BYTES = 1_000;
    private static final int SAMPLE_STEP = 500;
    private static final Duration WAIT_MAX = Duration.ofMinutes(3);

    private final LoadOptions options;
    private final Admin admin;

    private TierLoad(LoadOptions options, Admin admin) {
        this.options = options;
        this.admin = admin;
    }

    public static void main(String[] args) throws Exception {
        var options =
                new LoadOptions(
                        args, "bootstrap", "action", "topics", "records", "local-bytes", "broker");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", options.text("bootstrap")))) {
            var load = new TierLoad(options, admin);
            for (String topic : options.text("topics").split(",", -1)) {
                var partition = new TopicPartition(topic, 0);
                switch (options.text("action")) {
                    case "produce" -> load.produce(partition);
                    case "batches" -> load.writeSingleRecordBatches(partition);
                    case "sample" -> load.sample(partition);
                    case "move" -> load.move(partition);
                    default ->
                            throw new IllegalArgumentException(
                                    "--action is unknown: use produce, batches, sample or move");
                }
            }
        }
    }

    /** Returns once the uploads have ended, so that they do not slow the next measurement. */
    private void produce(TopicPartition partition) throws Exception {
        int records = options.count("records", 1);
        int localBytes = options.count("local-bytes", 1);
        boolean isTiered = partition.topic().startsWith("tiered");
        create(
                partition,
                isTiered
                        ? Map.of(
                                "remote.storage.enable",
                                "true",
                                "local.retention.bytes",
                                "" + localBytes)
                        : Map.of());

        double seconds = send(partition, records, VALUE_BYTES, Map.of("batch.size", 256 << 10));
        long uploaded = isTiered ? offset(partition, OffsetSpec.latestTiered()) + 1 : 0;
        long sentNs = System.nanoTime();
        if (isTiered) {
            await(() ->
                    records - offset(partition, OffsetSpec.latestTiered())
                            <= 1 + localBytes / VALUE_BYTES);
        }
        System.out.printf(
                Locale.ROOT,
                "topic=%s mb_per_s=%.1f uploaded_percent=%.0f upload_lag_s=%.1f%n",
                partition.topic(),
                records / seconds * VALUE_BYTES / 1e6,
                100.0 * uploaded / records,
                secondsSince(sentNs));
        if (isTiered) {
            await(() ->
                    records - offset(partition, OffsetSpec.earliestLocal())
                            <= 3L * localBytes / VALUE_BYTES);
        }
    }

    /** Returns once no record is local. */
    private void writeSingleRecordBatches(TopicPartition partition) throws Exception {
        int records = options.count("records", 1);
        create(partition, Map.of("remote.storage.enable", "true", "local.retention.ms", "1"));
        send(
                partition,
                records,
                10,
                Map.of(
                        "batch.size",
                        0,
                        "linger.ms",
                        0,
                        "acks",
                        "1",
                        "enable.idempotence",
                        false,
                        "max.in.flight.requests.per.connection",
                        500));
        await(() -> offset(partition, OffsetSpec.earliestLocal()) >= records);
    }

    /** Reads a record from every page of the index. */
    private void sample(TopicPartition partition) {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        options.text("bootstrap"),
                        "auto.offset.reset",
                        "none",
                        "fetch.max.wait.ms",
                        10);
        try (var consumer =
                new KafkaConsumer<>(
                        settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            for (long offset = 0; offset < options.count("records", 1); offset += SAMPLE_STEP) {
                consumer.seek(partition, offset);
                List<ConsumerRecord<byte[], byte[]>> read =
                        consumer.poll(WAIT_MAX).records(partition);
                if (read.isEmpty() || read.getFirst().offset() != offset) {
                    throw new IllegalStateException("offset " + offset + " was not read");
                }
            }
        }
    }

    /** Moves the only replica to the other of two brokers. */
    private void move(TopicPartition partition) throws Exception {
        int target = 3 - leader(partition);
        long startedNs = System.nanoTime();
        admin.alterPartitionReassignments(
                        Map.of(
                                partition,
                                Optional.of(new NewPartitionReassignment(List.of(target)))))
                .all()
                .get();
        await(() -> leader(partition) == target);
        System.out.printf(
                Locale.ROOT, "topic=%s seconds=%.2f%n", partition.topic(), secondsSince(startedNs));
    }

    private void create(TopicPartition partition, Map<String, String> settings) throws Exception {
        var topic = new NewTopic(partition.topic(), Map.of(0, List.of(options.count("broker", 1))));
        admin.createTopics(List.of(topic.configs(settings))).all().get();
    }

    /** Returns the seconds until the last acknowledgement. */
    private double send(
            TopicPartition partition, int records, int valueBytes, Map<String, Object> own)
            throws Exception {
        var settings = new HashMap<>(own);
        settings.put("bootstrap.servers", options.text("bootstrap"));
        byte[] value = new byte[valueBytes];
        new SplittableRandom(1).nextBytes(value);
        var failure = new AtomicReference<@Nullable Exception>();
        try (var producer =
                new KafkaProducer<>(
                        settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            var record = new ProducerRecord<byte[], byte[]>(partition.topic(), value);
            // The first record waits for the metadata and the producer id.
            producer.send(record).get();
            long startedNs = System.nanoTime();
            for (int i = 1; i < records; i++) {
                var _ = producer.send(record, (_, error) -> failure.compareAndSet(null, error));
            }
            producer.flush();
            if (failure.get() != null) {
                throw new IllegalStateException("a record was not written", failure.get());
            }
            return secondsSince(startedNs);
        }
    }

    private int leader(TopicPartition partition) throws Exception {
        var leader =
                admin.describeTopics(List.of(partition.topic()))
                        .allTopicNames()
                        .get()
                        .values()
                        .iterator()
                        .next()
                        .partitions()
                        .getFirst()
                        .leader();
        return leader == null ? -1 : leader.id();
    }

    private long offset(TopicPartition partition, OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(partition, spec)).partitionResult(partition).get().offset();
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long startedNs = System.nanoTime();
        while (!condition.call()) {
            if (secondsSince(startedNs) > WAIT_MAX.toSeconds()) {
                throw new IllegalStateException(
                        "the uploads or the move did not end within " + WAIT_MAX);
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    private static double secondsSince(long startedNs) {
        return (System.nanoTime() - startedNs) / 1e9;
    }
}
