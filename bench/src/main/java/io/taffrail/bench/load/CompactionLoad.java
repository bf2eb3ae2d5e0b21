package io.taffrail.bench.load;

import io.taffrail.bench.LoadOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Fills a compacted topic, and compacts it on request. {@code --action fill} writes the given
 * number of records, evenly distributed over the given number of keys. {@code --action compact}
 * starts compaction, waits until all closed segments are compacted, and prints {@code records=…
 * seconds=… records_per_s=…}.
 *
 * <p>Kafka writes its progress to {@code cleaner-offset-checkpoint}, and Taffrail reports it over
 * HTTP. {@code --clean} names the file or the URL.
 */
public final class CompactionLoad {

    private static final String DIRTY_RATIO = "min.cleanable.dirty.ratio";
    private static final int VALUES_BYTES = 1 << 20;
    private static final long POLL_NS = 100_000_000;
    private static final long TIMEOUT_NS = 1_800_000_000_000L;

    private final String bootstrap;
    private final String topic;

    private CompactionLoad(LoadOptions options) {
        this.bootstrap = options.text("bootstrap");
        this.topic = options.text("topic");
    }

    public static void main(String[] args) throws Exception {
        var options =
                new LoadOptions(
                        args,
                        "bootstrap",
                        "topic",
                        "action",
                        "records",
                        "keys",
                        "bytes",
                        "segment-bytes",
                        "memory",
                        "directory",
                        "clean");
        var load = new CompactionLoad(options);
        switch (options.text("action")) {
            case "fill" -> {
                load.create(options.count("segment-bytes", 64 << 20), options.text("memory"));
                load.fill(
                        options.count("records", 1_000_000),
                        options.count("keys", 100_000),
                        options.count("bytes", 100));
            }
            case "compact" -> {
                long closed = activeSegment(Path.of(options.text("directory")));
                if (closed == 0) {
                    throw new IllegalStateException(
                            "the log has no closed segment yet: write more records, or lower --segment-bytes");
                }
                double seconds = load.compact(closed, options.text("clean"));
                System.out.printf(
                        "records=%d seconds=%.2f records_per_s=%.0f%n",
                        closed, seconds, closed / seconds);
            }
            default -> throw new IllegalArgumentException("--action is fill or compact");
        }
    }

    /**
     * Defers compaction until the topic is filled, and gives each server the same deduplication
     * buffer size.
     */
    private void create(int segmentBytes, String memoryBytes)
            throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            var allBrokers = new ConfigResource(ConfigResource.Type.BROKER, "");
            admin.incrementalAlterConfigs(
                            Map.of(
                                    allBrokers,
                                    List.of(
                                            set("log.cleaner.dedupe.buffer.size", memoryBytes),
                                            set("log.cleaner.backoff.ms", "100"))))
                    .all()
                    .get();
            admin.createTopics(
                            List.of(
                                    new NewTopic(topic, 1, (short) 1)
                                            .configs(
                                                    Map.of(
                                                            "cleanup.policy",
                                                            "compact",
                                                            "segment.bytes",
                                                            Integer.toString(segmentBytes),
                                                            DIRTY_RATIO,
                                                            "1.0"))))
                    .all()
                    .get();
        }
    }

    private void fill(int records, int keys, int valueBytes) {
        byte[] values = new byte[VALUES_BYTES + valueBytes];
        new Random(1).nextBytes(values);
        var failure = new AtomicReference<@Nullable Exception>();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", bootstrap, "linger.ms", 5, "batch.size", 64 << 10);
        var toBytes = new ByteArraySerializer();
        try (var producer = new KafkaProducer<>(settings, toBytes, toBytes)) {
            for (int i = 0; i < records; i++) {
                byte[] value = new byte[valueBytes];
                System.arraycopy(values, i % VALUES_BYTES, value, 0, valueBytes);
                producer.send(
                        new ProducerRecord<>(topic, 0, key(i % keys), value),
                        (_, e) -> {
                            if (e != null) {
                                failure.compareAndSet(null, e);
                            }
                        });
            }
        }
        if (failure.get() != null) {
            throw new IllegalStateException("a record was not accepted", failure.get());
        }
    }

    /** Keys are scattered, like those of real records. */
    private static byte[] key(int number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number * 0x9E3779B97F4A7C15L).array();
    }

    private double compact(long closed, String clean) throws Exception {
        try (Admin admin = admin()) {
            admin.incrementalAlterConfigs(
                            Map.of(
                                    new ConfigResource(ConfigResource.Type.TOPIC, topic),
                                    List.of(set(DIRTY_RATIO, "0.0001"))))
                    .all()
                    .get();
        }
        long beganNs = System.nanoTime();
        while (cleanOffset(clean) < closed) {
            long tookNs = System.nanoTime() - beganNs;
            if (tookNs > TIMEOUT_NS) {
                throw new IllegalStateException(
                        "only %d of %d offsets of %s are compacted after %d s"
                                .formatted(
                                        cleanOffset(clean), closed, topic, tookNs / 1_000_000_000));
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return (System.nanoTime() - beganNs) / 1e9;
    }

    /** Returns -1 until the first compaction has finished. */
    private long cleanOffset(String where) throws Exception {
        Matcher found =
                where.startsWith("http")
                        ? Pattern.compile("\"clean_offset\":(\\d+)").matcher(get(where))
                        : Pattern.compile("(?m)^" + Pattern.quote(topic) + " 0 (\\d+)$")
                                .matcher(Files.readString(Path.of(where)));
        return found.find() ? Long.parseLong(found.group(1)) : -1;
    }

    private static String get(String url) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create(url)).build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    private static long activeSegment(Path partition) throws Exception {
        try (Stream<Path> files = Files.list(partition)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".log"))
                    .mapToLong(name -> Long.parseLong(name.substring(0, name.indexOf('.'))))
                    .max()
                    .orElseThrow();
        }
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", bootstrap));
    }
}
