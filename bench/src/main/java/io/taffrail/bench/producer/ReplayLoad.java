package io.taffrail.bench.producer;

import io.taffrail.bench.LoadOptions;
import io.taffrail.bench.Server;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Replays a wide topic from object storage and from local disk with one warm client, and measures a
 * live producer beside replays and uploads. It prints a measure, a case and a value per line.
 */
public final class ReplayLoad {
    private static final int PARTITIONS = 200;
    private static final int RECORD_BYTES = 1_000;
    private static final int WARM_UP_ROUNDS = 3;
    private static final int LIVE_SECONDS = 3;
    private static final long UPLOAD_NS_MAX = 300_000_000_000L;

    private final Properties settings = new Properties();
    private final Server server;
    private final Admin admin;
    private final int recordsPerPartition;

    private ReplayLoad(Server server, int megabytes) {
        this.server = server;
        settings.put("bootstrap.servers", server.bootstrap());
        this.admin = Admin.create(settings);
        this.recordsPerPartition = megabytes * (1_000_000 / RECORD_BYTES) / PARTITIONS;
    }

    public static void main(String[] args)
            throws IOException, InterruptedException, ExecutionException {
        var options = new LoadOptions(args, "server", "megabytes", "rounds", "live");
        var load =
                new ReplayLoad(
                        Server.parse(options.text("server")), options.count("megabytes", 1_000));
        try (var _ = load.admin) {
            int rounds = options.count("rounds", 3);
            load.fill("local");
            load.fill("tiered");
            load.enableTiering("tiered");
            load.awaitUploaded("tiered");
            load.measureReplays(rounds);
            if (Boolean.parseBoolean(options.text("live", "true"))) {
                load.measureLiveProducer(rounds);
            }
        }
    }

    private void measureReplays(int rounds) throws IOException, InterruptedException {
        Server.run("sync");
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            for (String topic :
                    round % 2 == 0 ? List.of("tiered", "local") : List.of("local", "tiered")) {
                long cpuUs = server.counters().cpuUs();
                long beganNs = System.nanoTime();
                double megabytes = replay(topic);
                if (round >= 0) {
                    print("replay (MB/s)", topic, megabytes / (System.nanoTime() - beganNs) * 1e9);
                    print(
                            "replay, broker CPU (ms/MB)",
                            topic,
                            (server.counters().cpuUs() - cpuUs) / 1e3 / megabytes);
                }
            }
        }
    }

    /** Returns the megabytes. */
    private double replay(String topic) {
        long records = (long) PARTITIONS * recordsPerPartition;
        try (var reader = new TopicReader(settings, topic)) {
            reader.stopAfter(records);
            reader.read();
        }
        return records * RECORD_BYTES / 1e6;
    }

    private void measureLiveProducer(int rounds)
            throws IOException, InterruptedException, ExecutionException {
        var live = new Clients(server, Traffic.parse("1000@10"), settings, 6, 1);
        live.round(WARM_UP_ROUNDS * LIVE_SECONDS);
        for (int round = 0; round < rounds; round++) {
            measure(live, "neither");
            for (String topic : List.of("tiered", "local")) {
                var isOver = new AtomicBoolean();
                var replays =
                        CompletableFuture.runAsync(
                                () -> {
                                    while (!isOver.get()) {
                                        replay(topic);
                                    }
                                },
                                task -> Thread.ofPlatform().start(task));
                measure(live, topic);
                isOver.set(true);
                replays.get();
            }
            String backlog = "backlog-" + round;
            fill(backlog);
            Server.run("sync");
            enableTiering(backlog);
            measure(live, "uploads");
            awaitUploaded(backlog);
        }
        live.deleteTopic();
    }

    private static void measure(Clients live, String beside)
            throws IOException, InterruptedException, ExecutionException {
        print(
                "live p99 (ms)",
                beside,
                Objects.requireNonNull(live.round(LIVE_SECONDS).get("produce p99 (ms)")));
    }

    private void fill(String topic) throws InterruptedException, ExecutionException {
        admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1))).all().get();
        byte[] value = new byte[RECORD_BYTES];
        // A reader takes the first eight bytes for the time of sending.
        byte[] random = new byte[RECORD_BYTES - Long.BYTES];
        new SplittableRandom(1).nextBytes(random);
        System.arraycopy(random, 0, value, Long.BYTES, random.length);
        try (var producer =
                new KafkaProducer<>(
                        settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < recordsPerPartition * PARTITIONS; i++) {
                var _ = producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, value));
            }
        }
    }

    private void enableTiering(String topic) throws InterruptedException, ExecutionException {
        List<AlterConfigOp> changes =
                Map.of(
                                "remote.storage.enable",
                                "true",
                                "local.retention.ms",
                                "1",
                                "file.delete.delay.ms",
                                "0")
                        .entrySet()
                        .stream()
                        .map(each ->
                                new AlterConfigOp(
                                        new ConfigEntry(each.getKey(), each.getValue()),
                                        AlterConfigOp.OpType.SET))
                        .toList();
        admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), changes))
                .all()
                .get();
    }

    private void awaitUploaded(String topic) throws InterruptedException, ExecutionException {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        for (int i = 0; i < PARTITIONS; i++) {
            request.put(new TopicPartition(topic, i), OffsetSpec.earliestLocal());
        }
        long beganNs = System.nanoTime();
        while (admin.listOffsets(request).all().get().values().stream()
                .anyMatch(each -> each.offset() < recordsPerPartition)) {
            if (System.nanoTime() - beganNs > UPLOAD_NS_MAX) {
                throw new IllegalStateException(topic + " was not uploaded");
            }
            TimeUnit.MILLISECONDS.sleep(200);
        }
    }

    private static void print(String measure, String kind, double value) {
        System.out.printf(Locale.ROOT, "%s\t%s\t%.2f%n", measure, kind, value);
    }
}
