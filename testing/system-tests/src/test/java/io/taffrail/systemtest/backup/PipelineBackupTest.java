package io.taffrail.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.compaction.ConnectWorker;
import io.taffrail.systemtest.compaction.CountingConnector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka Connect writes 0, 1, 2 … to a compacted topic, and Kafka Streams repartitions the numbers
 * and counts them in a store. Both run during a slow backup, and continue in the restored cluster.
 */
@Tag("system")
class PipelineBackupTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String NUMBERS = "numbers";
    private static final String REPARTITION = "counts-by-remainder-repartition";
    private static final int KEYS = 4;

    @TempDir Path directory;

    @Test
    void aRestoredPipelineSkipsNothing() throws Exception {
        backUpAndRestore("at_least_once");
    }

    @Test
    @Tag("swarm")
    @Tag("copies")
    void aRestoredExactlyOncePipelineSkipsNothing() throws Exception {
        backUpAndRestore("exactly_once_v2", "--position-topics", "connect-offset");
    }

    private void backUpAndRestore(String guarantee, String... options) throws Exception {
        String target = "file://" + directory.resolve("backups");
        long written;
        try (Standalone node = start("original");
                Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrapServers()));
                var worker = new ConnectWorker(node.bootstrapServers())) {
            run(
                    node,
                    "topic",
                    "create",
                    NUMBERS,
                    "-p",
                    "1",
                    "-c",
                    "cleanup.policy=compact",
                    "-c",
                    "segment.ms=1000");
            writeArchive(node);
            worker.create(
                    "counting",
                    Map.of(
                            "connector.class",
                            CountingConnector.class.getName(),
                            CountingConnector.TOPIC,
                            NUMBERS));
            try (var counts = new Counts(node, guarantee, Duration.ofMillis(8))) {
                await().atMost(TIMEOUT)
                        .until(() ->
                                counts.complete() > 0
                                        && offset(admin, REPARTITION, OffsetSpec.earliest()) > 0);
                long purged = offset(admin, REPARTITION, OffsetSpec.earliest());

                run(
                        node,
                        Stream.concat(
                                        Stream.of(
                                                "backup",
                                                "create",
                                                target,
                                                "--parallel",
                                                "1",
                                                "--rate",
                                                "500KB"),
                                        Stream.of(options))
                                .toArray(String[]::new));

                written = offset(admin, NUMBERS, OffsetSpec.latest());
                assertThat(counts.complete()).as("the application lags").isLessThan(written);
                await().atMost(TIMEOUT)
                        .until(() -> offset(admin, REPARTITION, OffsetSpec.earliest()) > purged);
            }
        }
        try (Standalone node = start("restored")) {
            run(node, "restore", target);
            try (var _ = new ConnectWorker(node.bootstrapServers());
                    var counts = new Counts(node, guarantee, Duration.ZERO)) {
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(counts.complete()).isGreaterThan(written));
            }
        }
    }

    private Standalone start(String name) throws Exception {
        return Standalone.start(
                new UpOptions(
                        directory.resolve(name),
                        0,
                        0,
                        "127.0.0.1",
                        Map.of(
                                "log.cleaner.backoff.ms",
                                "100",
                                "offsets.topic.num.partitions",
                                "2",
                                "transaction.state.log.num.partitions",
                                "1",
                                "group.initial.rebalance.delay.ms",
                                "0")));
    }

    private static void run(Standalone node, String... words) {
        Program program =
                TaffrailCommand.run(
                        Stream.concat(Stream.of(words), Stream.of("-b", node.bootstrapServers()))
                                .toArray(String[]::new));
        assertThat(program.exitCode()).as(program.output()).isZero();
    }

    /** It is copied before the repartition topic, and takes six seconds. */
    private static void writeArchive(Standalone node) {
        run(node, "topic", "create", "archive", "-p", "1");
        var bytes = new ByteArraySerializer();
        try (var producer =
                new KafkaProducer<>(
                        Map.of("bootstrap.servers", node.bootstrapServers()), bytes, bytes)) {
            for (int i = 0; i < 6; i++) {
                producer.send(new ProducerRecord<>("archive", new byte[500_000]));
            }
        }
    }

    private static long offset(Admin admin, String topic, OffsetSpec which) throws Exception {
        var partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, which))
                .partitionResult(partition)
                .get()
                .offset();
    }

    /** Counts only the number that each key expects next, so a lost number stops its count. */
    private final class Counts implements AutoCloseable {
        private final Map<Long, Long> counts = new ConcurrentHashMap<>();
        private final KafkaStreams streams;

        Counts(Standalone node, String guarantee, Duration perRecord) throws IOException {
            var builder = new StreamsBuilder();
            builder.stream(NUMBERS, Consumed.with(Serdes.Long(), Serdes.Long()))
                    .groupBy(
                            (_, number) -> number % KEYS,
                            Grouped.with("by-remainder", Serdes.Long(), Serdes.Long()))
                    .aggregate(
                            () -> 0L,
                            (key, number, count) -> {
                                LockSupport.parkNanos(perRecord.toNanos());
                                return number == count * KEYS + key ? count + 1 : count;
                            },
                            Materialized.<Long, Long>as(Stores.inMemoryKeyValueStore("counts"))
                                    .withKeySerde(Serdes.Long())
                                    .withValueSerde(Serdes.Long()))
                    .toStream()
                    .foreach(counts::put);
            var settings = new Properties();
            settings.put("application.id", "counts");
            settings.put("bootstrap.servers", node.bootstrapServers());
            settings.put("state.dir", Files.createTempDirectory(directory, "streams").toString());
            settings.put("processing.guarantee", guarantee);
            settings.put("commit.interval.ms", "200");
            settings.put("repartition.purge.interval.ms", "3000");
            settings.put("max.poll.records", "20");
            settings.put("num.stream.threads", "2");
            streams = new KafkaStreams(builder.build(), settings);
            streams.start();
        }

        /** Every number below this one has been counted. */
        long complete() {
            return counts.size() < KEYS ? 0 : KEYS * Collections.min(counts.values());
        }

        @Override
        public void close() {
            streams.close(Duration.ofSeconds(20));
        }
    }
}
