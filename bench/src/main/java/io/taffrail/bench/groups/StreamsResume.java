package io.taffrail.bench.groups;

import io.taffrail.bench.LoadOptions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/**
 * Measures how soon the tasks of a streams group are processed again after a second instance joins
 * or leaves. A member learns of a change at its next heartbeat, so the rounds spread the change
 * evenly over the first instance's heartbeat interval.
 */
public final class StreamsResume {
    private static final int PARTITIONS = 4;
    private static final long HEARTBEAT_NS = 5_000_000_000L;
    private static final long TIMEOUT_NS = 90_000_000_000L;
    private static final long POLL_NS = 10_000_000;

    private final String name = "resume-" + UUID.randomUUID();
    private final String bootstrap;
    private final String directory;

    /** The instance that last processed each partition. */
    private final Map<String, String> processors = new ConcurrentHashMap<>();

    private StreamsResume(String bootstrap, String directory) {
        this.bootstrap = bootstrap;
        this.directory = directory;
    }

    public static void main(String[] args) throws Exception {
        var options = new LoadOptions(args, "bootstrap", "directory", "rounds");
        new StreamsResume(options.text("bootstrap"), options.text("directory"))
                .run(options.count("rounds", 5));
    }

    private void run(int rounds) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap);
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(
                            List.of(new NewTopic(name, Optional.of(PARTITIONS), Optional.empty())))
                    .all()
                    .get();
        }
        try (var producer =
                        new KafkaProducer<>(
                                settings, new StringSerializer(), new StringSerializer());
                var timer = Executors.newSingleThreadScheduledExecutor();
                KafkaStreams first = start("first")) {
            var _ =
                    timer.scheduleAtFixedRate(
                            () -> produce(producer), 0, 50, TimeUnit.MILLISECONDS);
            long startMs = msUntil(System.nanoTime(), () -> processedBy("first") == PARTITIONS);
            long joinMs = 0;
            long leaveMs = 0;
            for (int round = 0; round < rounds; round++) {
                long phaseNs = HEARTBEAT_NS * (2L * round + 1) / (2L * rounds);
                long joinedNs = afterHeartbeat(first, phaseNs);
                try (KafkaStreams second = start("second")) {
                    joinMs += msUntil(joinedNs, () -> processedBy("second") == PARTITIONS / 2);
                    long leftNs = afterHeartbeat(first, phaseNs);
                    second.close(
                            CloseOptions.groupMembershipOperation(
                                    CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
                    leaveMs += msUntil(leftNs, () -> processedBy("first") == PARTITIONS);
                }
            }
            System.out.printf(
                    "start_ms=%d join_ms=%d leave_ms=%d%n",
                    startMs, joinMs / rounds, leaveMs / rounds);
        }
    }

    private void produce(KafkaProducer<String, String> producer) {
        for (int p = 0; p < PARTITIONS; p++) {
            var _ = producer.send(new ProducerRecord<>(name, p, "p" + p, ""));
        }
    }

    private KafkaStreams start(String instance) {
        var builder = new StreamsBuilder();
        builder.stream(name, Consumed.with(Serdes.String(), Serdes.String()))
                .peek((partition, _) -> processors.put(partition, instance))
                .groupByKey()
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")));
        var streams =
                new KafkaStreams(
                        builder.build(),
                        new StreamsConfig(
                                Map.of(
                                        "bootstrap.servers",
                                        bootstrap,
                                        "application.id",
                                        name,
                                        "group.protocol",
                                        "streams",
                                        "state.dir",
                                        directory + "/" + instance)));
        streams.start();
        return streams;
    }

    private int processedBy(String instance) {
        return Collections.frequency(processors.values(), instance);
    }

    /** Returns that long after the instance's next heartbeat, with the current time. */
    private static long afterHeartbeat(KafkaStreams instance, long delayNs) {
        var heartbeats =
                instance.metrics().values().stream()
                        .filter(each -> each.metricName().name().equals("heartbeat-total"))
                        .findFirst()
                        .orElseThrow();
        Object before = heartbeats.metricValue();
        msUntil(System.nanoTime(), () -> !heartbeats.metricValue().equals(before));
        long seenNs = System.nanoTime();
        msUntil(seenNs, () -> System.nanoTime() - seenNs >= delayNs);
        return System.nanoTime();
    }

    private static long msUntil(long startNs, BooleanSupplier isDone) {
        while (!isDone.getAsBoolean()) {
            if (System.nanoTime() - startNs > TIMEOUT_NS) {
                throw new IllegalStateException("the application made no progress for 90 s");
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return (System.nanoTime() - startNs) / 1_000_000;
    }
}
