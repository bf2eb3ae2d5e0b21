package io.taffrail.bench.load;

import io.taffrail.bench.LoadOptions;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Observes a copy from outside, whichever program makes it.
 *
 * <ul>
 *   <li>{@code await} prints {@code ready}, and then the time from there, and from the first
 *       record, until the target had all records: {@code total_ms=… copy_ms=…}.
 *   <li>{@code steady} writes to the source at a fixed rate, and measures from the time at which a
 *       record was due until a consumer of the target has it: {@code p50_ms=… p99_ms=… max_ms=…}.
 *   <li>{@code write} sends one record to each partition of the target, and fails unless it gets
 *       the source's end offset.
 * </ul>
 */
public final class MirrorLoad {

    private static final long CHECK_INTERVAL_NS = 50_000_000;
    private static final long STALL_NS_MAX = 90_000_000_000L;
    private static final int VALUE_BYTES = 100;

    private final LoadOptions options;
    private final String topic;
    private final List<TopicPartition> partitions;

    private MirrorLoad(LoadOptions options) {
        this.options = options;
        this.topic = options.text("topic");
        this.partitions =
                IntStream.range(0, options.count("partitions", 1))
                        .mapToObj(number -> new TopicPartition(topic, number))
                        .toList();
    }

    public static void main(String[] args) throws ExecutionException, InterruptedException {
        var options =
                new LoadOptions(
                        args,
                        "action",
                        "source",
                        "target",
                        "topic",
                        "partitions",
                        "records",
                        "rate",
                        "warm-up-seconds",
                        "seconds");
        var load = new MirrorLoad(options);
        switch (options.text("action")) {
            case "await" -> load.awaitCopy();
            case "steady" -> load.measureLag();
            case "write" -> load.write();
            default ->
                    throw new IllegalArgumentException(
                            "--action is unknown: use await, steady or write");
        }
    }

    private Map<String, Object> connection(String side) {
        return Map.of("bootstrap.servers", options.text(side));
    }

    private void awaitCopy() throws ExecutionException, InterruptedException {
        long records = options.count("records", 1);
        try (Admin admin = Admin.create(connection("target"))) {
            admin.describeCluster().clusterId().get();
            System.out.println("ready");
            long readyNs = System.nanoTime();
            awaitTopic(admin);
            long firstNs = readyNs;
            long progressNs = System.nanoTime();
            for (long copied = 0; copied < records; LockSupport.parkNanos(CHECK_INTERVAL_NS)) {
                long now = ends(admin).values().stream().mapToLong(Long::longValue).sum();
                firstNs = copied == 0 ? System.nanoTime() : firstNs;
                progressNs = now > copied ? System.nanoTime() : progressNs;
                requireProgress(progressNs, now + " of " + records + " records were copied");
                copied = now;
            }
            System.out.printf(
                    "total_ms=%d copy_ms=%d%n",
                    (progressNs - readyNs) / 1_000_000, (progressNs - firstNs) / 1_000_000);
        }
    }

    private void awaitTopic(Admin admin) throws ExecutionException, InterruptedException {
        long startedNs = System.nanoTime();
        while (!admin.listTopics().names().get().contains(topic)) {
            requireProgress(startedNs, "the target has no topic " + topic);
            LockSupport.parkNanos(CHECK_INTERVAL_NS);
        }
    }

    private static void requireProgress(long sinceNs, String state) {
        if (System.nanoTime() - sinceNs > STALL_NS_MAX) {
            throw new IllegalStateException("the copy has stalled: " + state);
        }
    }

    private Map<TopicPartition, Long> ends(Admin admin)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> latest =
                partitions.stream()
                        .collect(Collectors.toMap(each -> each, _ -> OffsetSpec.latest()));
        return admin.listOffsets(latest).all().get().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().offset()));
    }

    private void measureLag() throws ExecutionException, InterruptedException {
        // A producer's first batches can overtake each other while a partition is being created.
        for (String side : List.of("source", "target")) {
            try (Admin admin = Admin.create(connection(side))) {
                awaitTopic(admin);
                ends(admin);
            }
        }
        int rate = options.count("rate", 2_000);
        long warmUpRecords = (long) options.count("warm-up-seconds", 10) * rate;
        long records = warmUpRecords + (long) options.count("seconds", 20) * rate;
        var lagsMs = new Histogram(3);
        long[] sourceOffsets = new long[Math.toIntExact(records)];
        long[] targetOffsets = new long[sourceOffsets.length];
        try (var consumer =
                new KafkaConsumer<>(
                        connection("target"),
                        new ByteArrayDeserializer(),
                        new ByteArrayDeserializer())) {
            consumer.assign(partitions);
            partitions.forEach(each -> consumer.seek(each, 0));
            var sending =
                    CompletableFuture.runAsync(
                            () -> send(sourceOffsets, rate),
                            task -> Thread.ofPlatform().daemon().start(task));
            long progressNs = System.nanoTime();
            for (long received = 0; received < records; ) {
                for (ConsumerRecord<byte[], byte[]> record :
                        consumer.poll(Duration.ofMillis(100))) {
                    progressNs = System.nanoTime();
                    ByteBuffer value = ByteBuffer.wrap(record.value());
                    long number = value.getLong();
                    targetOffsets[(int) number] = record.offset();
                    if (number >= warmUpRecords) {
                        lagsMs.recordValue((progressNs - value.getLong()) / 1_000_000);
                    }
                    received++;
                }
                requireProgress(progressNs, received + " of " + records + " records were copied");
            }
            sending.get();
        }
        int differing = Arrays.mismatch(sourceOffsets, targetOffsets);
        if (differing >= 0) {
            throw new IllegalStateException(
                    "record " + differing + " has another offset in the target");
        }
        System.out.printf(
                "p50_ms=%d p99_ms=%d max_ms=%d%n",
                lagsMs.getValueAtPercentile(50),
                lagsMs.getValueAtPercentile(99),
                lagsMs.getMaxValue());
    }

    /** Stores the offset of each record. A failed write shows as a missing record. */
    private void send(long[] offsets, int rate) {
        try (var producer = producer("source")) {
            producer.partitionsFor(topic);
            long startedNs = System.nanoTime();
            for (int number = 0; number < offsets.length; number++) {
                long dueNs = startedNs + number * 1_000_000_000L / rate;
                for (long nowNs = System.nanoTime(); nowNs < dueNs; nowNs = System.nanoTime()) {
                    LockSupport.parkNanos(dueNs - nowNs);
                }
                byte[] value =
                        ByteBuffer.allocate(VALUE_BYTES).putLong(number).putLong(dueNs).array();
                int sent = number;
                var _ =
                        producer.send(
                                new ProducerRecord<>(
                                        topic, number % partitions.size(), null, value),
                                (written, _) -> offsets[sent] = written.offset());
            }
        }
    }

    private void write() throws ExecutionException, InterruptedException {
        try (Admin source = Admin.create(connection("source"));
                var producer = producer("target")) {
            Map<TopicPartition, Long> ends = ends(source);
            for (var sent :
                    partitions.stream()
                            .map(each ->
                                    producer.send(
                                            new ProducerRecord<>(
                                                    topic, each.partition(), null, new byte[0])))
                            .toList()) {
                var partition = new TopicPartition(topic, sent.get().partition());
                if (!Long.valueOf(sent.get().offset()).equals(ends.get(partition))) {
                    throw new IllegalStateException(
                            partition + " does not continue at the source's end");
                }
            }
        }
    }

    private KafkaProducer<byte[], byte[]> producer(String side) {
        return new KafkaProducer<>(
                connection(side), new ByteArraySerializer(), new ByteArraySerializer());
    }
}
