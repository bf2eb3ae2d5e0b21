package io.taffrail.systemtest.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.http.TopicReaders.Topic;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keyed POSTs, highly compressed backlogs, large records, searches and stalled clients together, on
 * the default heap. Every reader must get every record, and the live heap must level off.
 */
@Tag("system")
@Tag("swarm")
@Tag("load")
@Tag("alone")
class MixedLoadTest {

    private static final int MINUTES = Integer.getInteger("mixed.minutes", 10);
    private static final int SAMPLES = 30;
    private static final int MB = 1 << 20;
    private static final int GROWTH_MB_MAX = 16;
    private static final int WRITERS = 64;

    /** Longer than the gateway keeps a stalled client. */
    private static final int STALLED_S = 120;

    private static final String NDJSON = "application/x-ndjson";
    private static final String UPGRADE =
            "Upgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                    + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";

    private final CountDownLatch over = new CountDownLatch(1);
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final Map<String, Long> rounds = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private NodeProcess node;

    @FunctionalInterface
    private interface Round {
        void run(int number) throws Exception;
    }

    @Test
    void theNodeStaysUpAndItsLiveHeapLevelsOff(@TempDir Path directory) throws Exception {
        try (var started = new NodeProcess(directory)) {
            node = started;
            node.start();
            var http = new TopicReaders(node.httpUrl());
            startLoad(http, fill());
            List<Long> liveMb = new ArrayList<>();
            while (liveMb.size() < SAMPLES
                    && !over.await(60L * MINUTES / SAMPLES, TimeUnit.SECONDS)) {
                liveMb.add(liveHeapMb());
                System.out.printf(
                        "live heap %d MB, rounds %s%n", liveMb.getLast(), new TreeMap<>(rounds));
            }
            over.countDown();
            for (Thread thread : threads) {
                assertThat(thread.join(Duration.ofMinutes(5))).as(thread.getName()).isTrue();
            }
            System.out.printf("live heap %s MB, %d retries%n", liveMb, http.retries());
            assertThat(node.isAlive()).as(node.output()).isTrue();
            if (failure.get() != null) {
                throw new AssertionError(node.output(), failure.get());
            }
            assertThat(rounds.values()).allMatch(count -> count > 0);
            assertThat(median(liveMb.subList(2 * SAMPLES / 3, SAMPLES)))
                    .isLessThan(
                            median(liveMb.subList(SAMPLES / 3, 2 * SAMPLES / 3)) + GROWTH_MB_MAX);
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() ->
                            assertThat(http.get("/actuator/prometheus"))
                                    .containsPattern("taffrail_gateway_spool_bytes\\S* 0.0"));
        } finally {
            over.countDown();
        }
    }

    private List<Topic> fill() throws Exception {
        var random = new Random(1);
        IntFunction<byte[]> large =
                n -> {
                    byte[] value = new byte[n % 10 == 5 ? 9_500_000 : 900_000];
                    random.nextBytes(value);
                    return value;
                };
        IntFunction<byte[]> inflating =
                n ->
                        n % 2 == 0
                                ? new byte[15 * MB]
                                : "ok ".repeat(5 * MB).getBytes(StandardCharsets.UTF_8);
        create("live", 1, "none", MB, MixedLoadTest::reading);
        return List.of(
                create("compressed", 30_000, "zstd", MB, MixedLoadTest::reading),
                create("one-batch", 30_000, "zstd", 80 * MB, MixedLoadTest::reading),
                create("large", 20, "none", MB, large),
                create("large-compressed", 3, "gzip", MB, inflating));
    }

    /** About 2 kB of JSON that compresses more than a hundred times. */
    private static byte[] reading(int number) {
        String sensors = "{\"state\":\"ok\",\"alarm\":false},".repeat(70);
        return ("{\"sensors\":[" + sensors + number + "]}").getBytes(StandardCharsets.UTF_8);
    }

    private Topic create(
            String name, int count, String codec, int batchBytes, IntFunction<byte[]> value)
            throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", node.bootstrapServers()))) {
            var topic =
                    new NewTopic(name, 1, (short) 1)
                            .configs(Map.of("max.message.bytes", "10000000"));
            admin.createTopics(List.of(topic)).all().get();
        }
        produce(name, count, codec, batchBytes, value);
        return new Topic(name, count);
    }

    private void produce(
            String topic, int count, String codec, int batchBytes, IntFunction<byte[]> value)
            throws Exception {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        node.bootstrapServers(),
                        "compression.type",
                        codec,
                        "batch.size",
                        batchBytes,
                        "linger.ms",
                        60_000,
                        "max.request.size",
                        100 * MB,
                        "buffer.memory",
                        200 * MB);
        List<Future<?>> sent = new ArrayList<>();
        try (var producer =
                new KafkaProducer<>(
                        settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int n = 0; n < count; n++) {
                sent.add(
                        producer.send(
                                new ProducerRecord<>(topic, 0, new byte[] {'k'}, value.apply(n))));
            }
        }
        for (Future<?> each : sent) {
            each.get();
        }
    }

    private void startLoad(TopicReaders http, List<Topic> topics) {
        IntFunction<Topic> topic = n -> topics.get(n % topics.size());
        repeat(
                "keyed POSTs",
                WRITERS,
                _ ->
                        http.post(
                                "/topics/keyed/records",
                                "{}",
                                "Idempotency-Key",
                                UUID.randomUUID().toString()));
        repeat("NDJSON", 2, n -> http.stream(topic.apply(n), "records?", NDJSON));
        repeat("SSE", 2, n -> http.stream(topic.apply(n + 2), "sse?", "text/event-stream"));
        repeat(
                "searches",
                2,
                n -> http.stream(topic.apply(n + 2), "records?search=key=k&", NDJSON));
        repeat("sockets", 4, n -> http.socket(topic.apply(n)));
        repeat("pages", 2, n -> http.pages(topic.apply(n + 1)));
        repeat("polls", 2, n -> http.polls(topic.apply(n + 1)));
        repeat(
                "live bursts",
                1,
                _ -> {
                    produce("live", 10_000, "zstd", 30 * MB, MixedLoadTest::reading);
                    var _ = over.await(10, TimeUnit.SECONDS);
                });
        repeat(
                "stalled sockets",
                100,
                n -> stall(topic.apply(n).name() + "/ws?from=earliest", UPGRADE));
        repeat("stalled streams", 40, n -> stall(topic.apply(n).name() + "/sse?from=earliest", ""));
        repeat("stalled at the end", 20, _ -> stall("live/ws", UPGRADE));
        repeat("stalled pages", 2, n -> stall(topic.apply(n).name() + "/records?limit=10000", ""));
    }

    private void stall(String resource, String headers) throws IOException, InterruptedException {
        URI address = URI.create(node.httpUrl());
        try (var socket = new Socket()) {
            socket.setReceiveBufferSize(16 * 1024);
            socket.connect(new InetSocketAddress(address.getHost(), address.getPort()));
            String request =
                    "GET /topics/"
                            + resource
                            + " HTTP/1.1\r\nHost: "
                            + address.getAuthority()
                            + "\r\n"
                            + headers
                            + "\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            var _ = over.await(STALLED_S, TimeUnit.SECONDS);
        }
    }

    private void repeat(String name, int clients, Round round) {
        rounds.put(name, 0L);
        for (int client = 0; client < clients; client++) {
            int first = client;
            threads.add(
                    Thread.ofPlatform()
                            .daemon()
                            .name(name)
                            .start(() -> {
                                try {
                                    for (int number = first; over.getCount() > 0; number++) {
                                        round.run(number);
                                        rounds.merge(name, 1L, Long::sum);
                                    }
                                } catch (Exception | AssertionError e) {
                                    failure.compareAndSet(null, new AssertionError(name, e));
                                    over.countDown();
                                }
                            }));
        }
    }

    /** A class histogram begins with a full collection, and ends with the total of live bytes. */
    private long liveHeapMb() throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String output = Program.run(jcmd, Long.toString(node.pid()), "GC.class_histogram").output();
        assertThat(output).as(node.output()).contains("Total");
        String[] words = output.strip().split("\\s+");
        return Long.parseLong(words[words.length - 1]) / MB;
    }

    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
