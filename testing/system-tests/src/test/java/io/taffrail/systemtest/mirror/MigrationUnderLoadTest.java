package io.taffrail.systemtest.mirror;

import static io.taffrail.systemtest.mirror.Clients.TIMEOUT;
import static io.taffrail.systemtest.mirror.Clients.fails;
import static io.taffrail.systemtest.mirror.Clients.succeeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.cluster.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Migrates three Kafka nodes to three brokers while applications run, and kills the mirror and a
 * broker on each side meanwhile.
 */
@Tag("swarm")
@Tag("copies")
class MigrationUnderLoadTest {

    private static final int KEYS = 10;
    private static final String CHANGELOG = "counter-counts-changelog";

    @TempDir Path directory;

    private final AtomicInteger written = new AtomicInteger();
    private final AtomicLong restored = new AtomicLong();

    @Test
    void applicationsContinueWithoutRepeatingOrSkipping() throws Exception {
        try (var kafka = new StockKafka(directory.resolve("kafka"), 3, false);
                var cluster =
                        LocalCluster.withEnvironment(
                                directory.resolve("taffrail"),
                                List.of("TAFFRAIL_JAVA_OPTS=-XX:TieredStopAtLevel=1"),
                                "--controllers",
                                "1",
                                "--gateways",
                                "1");
                var source = new Clients(kafka.bootstrapServers());
                var target = new Clients(cluster.bootstrapServers())) {
            kafka.awaitNodes();
            source.registerSchema();
            source.create("payments", 3);
            source.create("totals", 3);
            source.create(
                    "balances",
                    2,
                    "cleanup.policy",
                    "compact",
                    "segment.ms",
                    "1000",
                    "min.cleanable.dirty.ratio",
                    "0.01");
            List<String> consumed = new ArrayList<>();

            try (var _ = mirrorUnderLoad(kafka, cluster, source, target, consumed)) {
                // The application stays in its group until its session expires.
                await().pollInSameThread()
                        .atMost(TIMEOUT)
                        .untilAsserted(() ->
                                succeeds(target.mirror("promote", "--source", source.servers)));
            }

            for (String topic : List.of("payments", "totals")) {
                assertThat(target.describe(topic)).isNotEmpty().isEqualTo(source.describe(topic));
            }
            assertThat(source.read("balances"))
                    .as("the source has been compacted")
                    .hasSizeLessThan(written.get());
            for (String topic : List.of("balances", CHANGELOG)) {
                assertThat(target.table(topic)).isNotEmpty().isEqualTo(source.table(topic));
                assertThat(target.ends(topic)).isEqualTo(source.ends(topic));
            }
            for (String group : List.of("billing", "counter")) {
                assertThat(target.committed(group)).isNotEmpty().isEqualTo(source.committed(group));
            }
            succeeds(target.mirror("verify", "--source", source.servers));

            restored.set(0);
            try (var _ = counter(target)) {
                writeWhile(target, written.get() + 200, new AtomicBoolean(true));
                Map<String, String> counts = new HashMap<>();
                IntStream.range(0, written.get())
                        .forEach(i ->
                                counts.merge(
                                        "cents-" + i % KEYS,
                                        "1",
                                        (sum, _) -> "" + (Integer.parseInt(sum) + 1)));
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(target.table("totals")).isEqualTo(counts));
            }
            assertThat(restored)
                    .as("records that the application restored from its changelog")
                    .hasValue(0);
            consume(target, written.get(), consumed);
            assertThat(consumed).doesNotHaveDuplicates().hasSize(written.get());
            assertThat(
                            succeeds(
                                    TaffrailCommand.run(
                                            "consume",
                                            "payments",
                                            "-o",
                                            "start",
                                            "-e",
                                            "--http",
                                            cluster.httpUrl(1))))
                    .contains("{\"cents\":7}");
        }
    }

    /** Returns the last mirror, when the applications have stopped. */
    private MirrorProcess mirrorUnderLoad(
            StockKafka kafka,
            LocalCluster cluster,
            Clients source,
            Clients target,
            List<String> consumed)
            throws Exception {
        String[] options = {"--source", source.servers, "-b", target.servers};
        var isWriting = new AtomicBoolean(true);
        var writer =
                CompletableFuture.runAsync(
                        () -> writeWhile(source, Integer.MAX_VALUE, isWriting),
                        task -> new Thread(task).start());
        MirrorProcess mirror = null;
        try (var _ = counter(source)) {
            consume(source, 100, consumed);
            try (var _ = new MirrorProcess(directory, options)) {
                awaitAdvance(target);
                kafka.kill(1);
                awaitAdvance(target);
            }
            kafka.start(1);
            mirror = new MirrorProcess(directory, options);
            awaitAdvance(target);
            cluster.run("kill", "broker-2");
            awaitAdvance(target);
            cluster.run("start", "broker-2");
            kafka.awaitNodes();
            consume(source, 300, consumed);
            assertThat(fails(target.mirror("promote", "--source", source.servers)))
                    .contains("counter");
        } catch (Exception | AssertionError e) {
            if (mirror != null) {
                mirror.close();
            }
            throw e;
        } finally {
            // The application has stopped first, so it has a backlog.
            isWriting.set(false);
            writer.join();
        }
        return mirror;
    }

    /** Waits until every partition of the input has grown, and the output too. */
    private static void awaitAdvance(Clients target) throws Exception {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() ->
                        target.ends("totals").size() == 3 && target.ends("payments").size() == 3);
        Map<TopicPartition, Long> input = target.ends("payments");
        Map<TopicPartition, Long> output = target.ends("totals");
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() ->
                        target.ends("payments").entrySet().stream()
                                        .allMatch(each ->
                                                each.getValue() > input.get(each.getKey()) + 50)
                                && !target.ends("totals").equals(output));
    }

    private void writeWhile(Clients cluster, int total, AtomicBoolean isWriting) {
        List<Future<?>> results = new ArrayList<>();
        try (var producer = cluster.producer("linger.ms", "50")) {
            while (isWriting.get() && written.get() < total) {
                int i = written.getAndIncrement();
                results.add(
                        producer.send(
                                new ProducerRecord<>(
                                        "payments",
                                        i % 3,
                                        "payment-" + i,
                                        Clients.payment(i % KEYS))));
                results.add(
                        producer.send(
                                new ProducerRecord<>(
                                        "balances",
                                        "account-" + i % 37,
                                        i % 5 == 0 ? null : "" + i)));
                LockSupport.parkNanos(5_000_000);
            }
        }
        assertThat(results).allMatch(each -> each.state() == Future.State.SUCCESS);
    }

    /** Consumes in the group {@code billing} until it has seen that many records in all. */
    private static void consume(Clients cluster, int total, List<String> keys) {
        try (var consumer = cluster.consumer("group.id", "billing", "max.poll.records", "50")) {
            consumer.subscribe(List.of("payments"));
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .atMost(TIMEOUT)
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(100)).forEach(each -> keys.add(each.key()));
                        return keys.size() >= total;
                    });
            consumer.commitSync();
        }
    }

    /** Counts the payments of each amount, exactly once, in a store on disk. */
    private KafkaStreams counter(Clients cluster) {
        var builder = new StreamsBuilder();
        builder.stream("payments", Consumed.with(Serdes.String(), Serdes.ByteArray()))
                .groupBy(
                        (_, payment) -> "cents-" + payment[payment.length - 1] / 2,
                        Grouped.with("by-cents", Serdes.String(), Serdes.ByteArray()))
                .count(Materialized.<String, Long>as(new FileStores("counts")))
                .toStream()
                .mapValues(count -> Long.toString(count))
                .to("totals", Produced.with(Serdes.String(), Serdes.String()));
        var settings = new Properties();
        settings.put("application.id", "counter");
        settings.put("bootstrap.servers", cluster.servers);
        settings.put("state.dir", directory.resolve("state").toString());
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("commit.interval.ms", "500");
        settings.put("transaction.timeout.ms", "60000");
        settings.put("repartition.purge.interval.ms", "2000");
        settings.put("session.timeout.ms", "6000");
        var streams = new KafkaStreams(builder.build(), settings);
        streams.setGlobalStateRestoreListener(
                new StateRestoreListener() {
                    @Override
                    public void onRestoreStart(
                            TopicPartition partition, String store, long from, long to) {}

                    @Override
                    public void onBatchRestored(
                            TopicPartition partition, String store, long offset, long records) {
                        restored.addAndGet(records);
                    }

                    @Override
                    public void onRestoreEnd(
                            TopicPartition partition, String store, long records) {}
                });
        streams.start();
        return streams;
    }
}
