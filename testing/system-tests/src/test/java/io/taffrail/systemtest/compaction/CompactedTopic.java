package io.taffrail.systemtest.compaction;

import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import java.util.zip.CRC32;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * A compacted topic with seeded records. They are written in periods, each with its own
 * compression, and their timestamps make each period end a segment. Nothing is compacted during
 * writing, so that the result does not depend on when compaction starts.
 */
final class CompactedTopic implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long FIRST_MS = 1_767_225_600_000L;
    private static final long PERIOD_MS = 3_600_000;
    private static final long SEGMENT_MS = 600_000;
    private static final int RECORDS = 60;

    /** The keys per period. The next period replaces some of them. */
    private static final int KEYS = 25;

    private static final int NEW_KEYS = 10;
    private static final List<String> COMPRESSIONS =
            List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final String NEVER = "1.0";
    private static final String AT_ONCE = "0.0001";

    private final String address;
    private final TopicPartition partition;
    private final Admin admin;
    private final boolean areTombstonesKept;
    private int periods;

    /**
     * The number of periods that have been compacted once, so that the next compaction removes
     * their tombstones.
     */
    private int compactedPeriods;

    CompactedTopic(String address, String name, long deleteRetentionMs) throws Exception {
        this.address = address;
        this.partition = new TopicPartition(name, 0);
        this.admin = Admin.create(Map.of("bootstrap.servers", address));
        this.areTombstonesKept = deleteRetentionMs > 0;
        set(new ConfigResource(ConfigResource.Type.BROKER, ""), "log.cleaner.backoff.ms", "100");
        admin.createTopics(
                        List.of(
                                new NewTopic(name, 1, (short) 1)
                                        .configs(
                                                Map.of(
                                                        "cleanup.policy",
                                                        "compact",
                                                        "segment.ms",
                                                        Long.toString(SEGMENT_MS),
                                                        "delete.retention.ms",
                                                        Long.toString(deleteRetentionMs),
                                                        "min.cleanable.dirty.ratio",
                                                        NEVER))))
                .all()
                .get();
    }

    private void set(ConfigResource resource, String name, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    private void setRatio(String value) throws Exception {
        set(
                new ConfigResource(ConfigResource.Type.TOPIC, partition.topic()),
                "min.cleanable.dirty.ratio",
                value);
    }

    /**
     * @param seed the seed of the first period, which is incremented for each period
     */
    void write(int seed, int count) {
        for (int i = 0; i < count; i++) {
            writePeriod(new Random(seed + i));
        }
    }

    /** Uses its own idempotent producer, with batches of a few records. */
    private void writePeriod(Random random) {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        address,
                        "enable.idempotence",
                        true,
                        "batch.size",
                        1_000,
                        "linger.ms",
                        20,
                        "compression.type",
                        COMPRESSIONS.get(periods % COMPRESSIONS.size()));
        var toBytes = new ByteArraySerializer();
        try (var producer = new KafkaProducer<>(settings, toBytes, toBytes)) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(record(random, FIRST_MS + periods * PERIOD_MS + i));
            }
        }
        periods++;
    }

    private ProducerRecord<byte[], byte[]> record(Random random, long timestampMs) {
        int key = periods * NEW_KEYS + random.nextInt(KEYS);
        byte @Nullable [] value = null;
        if (random.nextInt(5) > 0) {
            value = new byte[random.nextInt(120)];
            random.nextBytes(value);
        }
        List<Header> headers = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            byte[] text = ("" + random.nextInt(99)).getBytes(StandardCharsets.UTF_8);
            headers.add(new RecordHeader("h" + i, random.nextInt(4) == 0 ? null : text));
        }
        return new ProducerRecord<>(
                partition.topic(),
                0,
                timestampMs,
                ("key-" + key).getBytes(StandardCharsets.UTF_8),
                value,
                headers);
    }

    /** Enables compaction, and waits until each key occurs only once in the closed segments. */
    void compact() throws Exception {
        setRatio(AT_ONCE);
        await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(this::isCompacted);
        setRatio(NEVER);
        compactedPeriods = periods - 1;
    }

    private boolean isCompacted() {
        Set<String> keys = new HashSet<>();
        for (ConsumerRecord<byte[], byte[]> record : read()) {
            if (record.offset() >= (long) (periods - 1) * RECORDS) {
                return true;
            }
            boolean isOldTombstone =
                    record.value() == null
                            && !areTombstonesKept
                            && record.offset() < (long) compactedPeriods * RECORDS;
            if (isOldTombstone || !keys.add(text(record.key()))) {
                return false;
            }
        }
        return true;
    }

    private List<ConsumerRecord<byte[], byte[]>> read() {
        return WholeLog.read(address, partition).records();
    }

    /** Everything that a consumer reads, one line per record. */
    List<String> lines() {
        return read().stream()
                .map(record ->
                        "%s %d %s %d %s %s %s"
                                .formatted(
                                        partition.topic(),
                                        record.offset(),
                                        record.timestampType(),
                                        record.timestamp(),
                                        text(record.key()),
                                        sum(record.value()),
                                        headers(record)))
                .toList();
    }

    private static String headers(ConsumerRecord<?, ?> record) {
        return StreamSupport.stream(record.headers().spliterator(), false)
                .map(header ->
                        header.key() + "=" + (header.value() == null ? "-" : text(header.value())))
                .collect(Collectors.joining(",", "[", "]"));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static String sum(byte @Nullable [] value) {
        if (value == null) {
            return "-";
        }
        var sum = new CRC32();
        sum.update(value);
        return value.length + ":" + Long.toHexString(sum.getValue());
    }

    @Override
    public void close() throws Exception {
        admin.deleteTopics(List.of(partition.topic())).all().get();
        admin.close();
    }
}
