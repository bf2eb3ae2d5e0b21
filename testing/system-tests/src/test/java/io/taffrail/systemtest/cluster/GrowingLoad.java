package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.cli.command.CommandConfig;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes numbered records over Kafka and HTTP, and reads them with a consumer group, on whichever
 * nodes are up.
 */
final class GrowingLoad implements AutoCloseable {

    static final String TOPIC = "orders";

    private final Properties kafka;
    private final List<String> gateways;
    private final HttpClient http;
    private final KafkaProducer<String, String> producer;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<String> consumed = ConcurrentHashMap.newKeySet();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger kafkaAcks = new AtomicInteger();
    private final AtomicInteger httpAcks = new AtomicInteger();
    private final String authorization = CommandConfig.current().authorization().orElse("");
    private volatile boolean isOver;
    private int sent;
    private int gateway;

    /** Authenticates as the last command of {@code taffrail} did. */
    GrowingLoad(List<GrowingNode> nodes) {
        kafka = CommandConfig.current().settings();
        kafka.put(
                "bootstrap.servers",
                nodes.stream().map(each -> each.kafka).collect(Collectors.joining(",")));
        kafka.put("delivery.timeout.ms", "300000");
        gateways = nodes.stream().map(each -> each.http).toList();
        HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        CommandConfig.current().configureTls(client);
        http = client.build();
        producer = new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer());
        threads.scheduleWithFixedDelay(this::produce, 0, 20, TimeUnit.MILLISECONDS);
        threads.scheduleWithFixedDelay(this::post, 0, 100, TimeUnit.MILLISECONDS);
        threads.execute(this::consume);
    }

    Properties kafka() {
        return (Properties) kafka.clone();
    }

    private void produce() {
        String key = "kafka-" + sent++;
        producer.send(
                new ProducerRecord<>(TOPIC, key, "x".repeat(1_000)),
                (_, failure) -> {
                    if (failure == null) {
                        acknowledged.add(key);
                        kafkaAcks.incrementAndGet();
                    } else {
                        failures.add(failure);
                    }
                });
    }

    /** Retries a record with its idempotency key, on the next gateway, until it is acknowledged. */
    private void post() {
        String key = "http-" + httpAcks.get();
        var request =
                HttpRequest.newBuilder(
                                URI.create(
                                        gateways.get(gateway++ % gateways.size())
                                                + "/topics/"
                                                + TOPIC
                                                + "/records?key="
                                                + key))
                        .timeout(Duration.ofSeconds(15))
                        .header("Content-Type", "application/json")
                        .header("Idempotency-Key", key)
                        .POST(BodyPublishers.ofString("1"));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        if (http.sendAsync(request.build(), BodyHandlers.discarding())
                .handle((response, _) -> response != null && response.statusCode() / 100 == 2)
                .join()) {
            acknowledged.add(key);
            httpAcks.incrementAndGet();
        }
    }

    private void consume() {
        Properties settings = kafka();
        settings.putAll(
                Map.of(
                        "group.id",
                        "live",
                        "auto.offset.reset",
                        "earliest",
                        "auto.commit.interval.ms",
                        "500"));
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            while (!isOver) {
                consumer.poll(Duration.ofMillis(200)).forEach(each -> consumed.add(each.key()));
            }
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    /** Waits until both writers and the group have advanced. */
    void awaitProgress() {
        int kafkaTarget = kafkaAcks.get() + 100;
        int httpTarget = httpAcks.get() + 4;
        int consumedTarget = consumed.size() + 100;
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> {
                    assertThat(kafkaAcks)
                            .as("Kafka, after %s", failures)
                            .hasValueGreaterThan(kafkaTarget);
                    assertThat(httpAcks).as("HTTP").hasValueGreaterThan(httpTarget);
                    assertThat(consumed.size())
                            .as("consumed, after %s", failures)
                            .isGreaterThan(consumedTarget);
                });
    }

    /** Every acknowledged record is stored exactly once, and has reached the group. */
    String stopAndCheck() {
        threads.shutdown();
        producer.flush();
        await().atMost(Duration.ofMinutes(1)).until(() -> consumed.containsAll(acknowledged));
        isOver = true;
        threads.close();
        Properties settings = kafka();
        settings.put("isolation.level", "read_committed");
        var stored = new ArrayList<String>();
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(
                    consumer.partitionsFor(TOPIC).stream()
                            .map(each -> new TopicPartition(TOPIC, each.partition()))
                            .toList());
            consumer.seekToBeginning(consumer.assignment());
            await().pollInSameThread()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(200))
                                .forEach(each -> stored.add(each.key()));
                        return new HashSet<>(stored).containsAll(acknowledged)
                                && consumer.endOffsets(consumer.assignment()).entrySet().stream()
                                        .allMatch(end ->
                                                consumer.position(end.getKey()) >= end.getValue());
                    });
        }
        assertThat(failures).isEmpty();
        assertThat(stored).doesNotHaveDuplicates();
        return "%s Kafka and %s HTTP records acknowledged, %d stored"
                .formatted(kafkaAcks, httpAcks, stored.size());
    }

    @Override
    public void close() {
        isOver = true;
        threads.shutdownNow();
        producer.close(Duration.ZERO);
        http.shutdownNow();
    }
}
