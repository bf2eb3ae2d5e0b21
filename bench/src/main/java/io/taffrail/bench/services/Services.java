package io.taffrail.bench.services;

import io.taffrail.bench.Server;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.jspecify.annotations.Nullable;

/**
 * The clients of many services on one server, all with their default settings. Each service writes
 * keyed records to its own topics, and reads those of the next two services in its own group.
 */
final class Services {
    private static final int TOPICS_EACH = 5;
    private static final int PARTITIONS = 6;
    private static final int READERS_PER_TOPIC = 2;
    private static final int RECORD_BYTES = 500;
    private static final int DELIVERY_SECONDS_MAX = 120;

    private final Server server;
    private final List<KafkaProducer<Integer, byte[]>> producers = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private final Recorder latenciesUs = new Recorder(3);
    private final Semaphore deliveries = new Semaphore(0);
    private final List<String> topics;
    private volatile @Nullable Throwable failure;

    Services(Server server, int count) throws Exception {
        this.server = server;
        String run = "services-" + System.nanoTime();
        topics = IntStream.range(0, count * TOPICS_EACH).mapToObj(i -> run + "-" + i).toList();
        Map<String, Object> settings = Map.of("bootstrap.servers", server.bootstrap());
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(
                            topics.stream()
                                    .map(each -> new NewTopic(each, PARTITIONS, (short) 1))
                                    .toList())
                    .all()
                    .get();
        }
        for (int i = 0; i < count; i++) {
            producers.add(
                    new KafkaProducer<>(
                            settings, new IntegerSerializer(), new ByteArraySerializer()));
            var read = new ArrayList<>(topics);
            Collections.rotate(read, -(i + 1) * TOPICS_EACH);
            String group = run + "-" + i;
            Thread.ofPlatform()
                    .daemon()
                    .uncaughtExceptionHandler((_, error) -> failure = error)
                    .start(() -> consume(group, read.subList(0, READERS_PER_TOPIC * TOPICS_EACH)));
        }
        // The first record of each partition shows that it exists and that its groups have formed.
        for (int i = 0; i < topics.size() * PARTITIONS; i++) {
            send(i / PARTITIONS, i % PARTITIONS, System.nanoTime());
        }
        awaitDelivery(topics.size() * PARTITIONS);
    }

    Server server() {
        return server;
    }

    /** Runs until the process ends. */
    private void consume(String group, List<String> subscription) {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        server.bootstrap(),
                        "group.id",
                        group,
                        "auto.offset.reset",
                        "earliest");
        try (var consumer =
                new KafkaConsumer<>(
                        settings, new IntegerDeserializer(), new ByteBufferDeserializer())) {
            consumer.subscribe(subscription);
            while (failure == null) {
                var records = consumer.poll(Duration.ofSeconds(1));
                long nowNs = System.nanoTime();
                records.forEach(
                        each -> latenciesUs.recordValue((nowNs - each.value().getLong()) / 1000));
                deliveries.release(records.count());
            }
        }
    }

    /** Returns the microseconds from when each record was due until a consumer had it. */
    Histogram run(int recordsPerSecond, int seconds) throws InterruptedException {
        latenciesUs.reset();
        long beganNs = System.nanoTime();
        int records = Math.multiplyExact(recordsPerSecond, seconds);
        for (int i = 0; i < records; i++) {
            long dueNs = beganNs + TimeUnit.SECONDS.toNanos(i) / recordsPerSecond;
            parkUntil(dueNs);
            send(random.nextInt(topics.size()), null, dueNs);
        }
        parkUntil(beganNs + TimeUnit.SECONDS.toNanos(seconds));
        awaitDelivery(records);
        return latenciesUs.getIntervalHistogram();
    }

    private static void parkUntil(long dueNs) {
        for (long leftNs = dueNs - System.nanoTime();
                leftNs > 0;
                leftNs = dueNs - System.nanoTime()) {
            LockSupport.parkNanos(Math.max(leftNs, 1_000_000));
        }
    }

    private void send(int topic, @Nullable Integer partition, long dueNs) {
        byte[] value = new byte[RECORD_BYTES];
        random.nextBytes(value);
        ByteBuffer.wrap(value).putLong(dueNs);
        var _ =
                producers
                        .get(topic / TOPICS_EACH)
                        .send(
                                new ProducerRecord<>(
                                        topics.get(topic), partition, random.nextInt(), value),
                                (_, error) -> {
                                    if (error != null) {
                                        failure = error;
                                    }
                                });
    }

    private void awaitDelivery(int records) throws InterruptedException {
        if (!deliveries.tryAcquire(
                READERS_PER_TOPIC * records, DELIVERY_SECONDS_MAX, TimeUnit.SECONDS)) {
            throw new IllegalStateException(
                    "%s delivered %d of %d records"
                            .formatted(
                                    server.name(),
                                    deliveries.availablePermits(),
                                    READERS_PER_TOPIC * records),
                    failure);
        }
    }
}
