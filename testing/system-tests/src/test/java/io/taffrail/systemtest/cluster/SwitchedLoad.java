package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The clients of one application, which move from cluster to cluster with the same credentials: a
 * producer, keyed POSTs, a group, a queue's worker and a webhook's endpoint.
 */
final class SwitchedLoad implements AutoCloseable {

    static final String TOPIC = "orders";
    static final String USER = "shop";
    static final String QUEUE = "/topics/orders/queues/workers";

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Pattern VALUE = Pattern.compile("(produced|posted)-\\d+");

    /** When each acknowledged record was acknowledged. */
    final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

    /** How often each consumer has processed each record. */
    final Map<String, Integer> consumed = new ConcurrentHashMap<>();

    final Map<String, Integer> worked = new ConcurrentHashMap<>();
    final Map<String, Integer> delivered = new ConcurrentHashMap<>();

    volatile String password;

    /** Whether the worker leaves some jobs unfinished among the finished ones. */
    volatile boolean leavesJobs;

    private final String apiKey;
    private final HttpServer endpoint;
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private ScheduledExecutorService threads;
    private KafkaProducer<String, String> producer;
    private volatile SecuredCluster cluster;
    private volatile boolean isWriting;
    private volatile boolean isReading;
    private volatile int produced;
    private volatile int posted;

    SwitchedLoad(String password, String apiKey) throws IOException {
        this.password = password;
        this.apiKey = "Bearer " + apiKey;
        endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endpoint.createContext(
                "/",
                exchange -> {
                    count(
                            delivered,
                            new String(
                                    exchange.getRequestBody().readAllBytes(),
                                    StandardCharsets.UTF_8));
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        endpoint.start();
    }

    String endpointUrl() {
        return "http://127.0.0.1:" + endpoint.getAddress().getPort();
    }

    private static void count(Map<String, Integer> counts, String text) {
        VALUE.matcher(text).results().forEach(each -> counts.merge(each.group(), 1, Integer::sum));
    }

    void start(SecuredCluster at) {
        cluster = at;
        isWriting = true;
        isReading = true;
        producer =
                new KafkaProducer<>(
                        at.kafka(USER, password), new StringSerializer(), new StringSerializer());
        threads = Executors.newScheduledThreadPool(4);
        threads.scheduleWithFixedDelay(this::produce, 0, 20, TimeUnit.MILLISECONDS);
        threads.scheduleWithFixedDelay(() -> attempt(this::post), 0, 50, TimeUnit.MILLISECONDS);
        threads.scheduleWithFixedDelay(() -> attempt(this::work), 0, 50, TimeUnit.MILLISECONDS);
        threads.execute(this::consume);
    }

    private void attempt(Callable<?> request) {
        try {
            request.call();
        } catch (IOException | InterruptedException unavailable) {
            // It is sent again, possibly to the next cluster.
        } catch (Exception e) {
            failures.add(e);
        }
    }

    private void produce() {
        if (isWriting) {
            String value = "produced-" + ++produced;
            producer.send(
                    new ProducerRecord<>(TOPIC, "key-" + produced, value),
                    (_, error) -> {
                        if (error == null) {
                            acknowledged.put(value, System.currentTimeMillis());
                        }
                    });
        }
    }

    private boolean post() throws Exception {
        boolean isPosted = isWriting && post(posted + 1);
        posted += isPosted ? 1 : 0;
        return isPosted;
    }

    private boolean post(int number) throws Exception {
        String value = "posted-" + number;
        int status =
                cluster.send(
                                apiKey,
                                "POST",
                                "/topics/orders/records",
                                value,
                                "Idempotency-Key",
                                value)
                        .statusCode();
        if (status < 300) {
            acknowledged.putIfAbsent(value, System.currentTimeMillis());
        }
        return status < 300;
    }

    int postCount() {
        return posted;
    }

    /** As if the responses to these requests had been lost. */
    void repeatPosts(int first, int last) {
        for (int number = first; number <= last; number++) {
            int repeated = number;
            await().pollDelay(Duration.ZERO)
                    .pollInSameThread()
                    .atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> post(repeated));
        }
    }

    private boolean work() throws Exception {
        if (!isReading) {
            return false;
        }
        HttpResponse<String> response =
                cluster.send(apiKey, "POST", QUEUE + "/receive?limit=100&wait=1s", "");
        List<String> receipts = new ArrayList<>();
        for (JsonNode job : JsonMapper.shared().readTree(response.body()).path("records")) {
            if (!(leavesJobs && job.path("value").asString().endsWith("77"))) {
                count(worked, job.path("value").asString());
                receipts.add(job.path("receipt").toString());
            }
        }
        return receipts.isEmpty()
                || cluster.send(apiKey, "POST", QUEUE + "/ack", "{\"receipts\":" + receipts + "}")
                                .statusCode()
                        < 300;
    }

    private KafkaConsumer<String, String> consumer(SecuredCluster at) {
        Properties settings = at.kafka(USER, password);
        settings.putAll(
                Map.of(
                        "group.id", "billing",
                        "enable.auto.commit", "false",
                        "auto.offset.reset", "earliest",
                        "isolation.level", "read_committed",
                        "default.api.timeout.ms", "20000"));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    private void consume() {
        try (var consumer = consumer(cluster)) {
            consumer.subscribe(List.of(TOPIC));
            while (isReading) {
                var records = consumer.poll(Duration.ofMillis(200));
                records.forEach(each -> count(consumed, each.value()));
                if (!records.isEmpty()) {
                    consumer.commitSync();
                }
            }
        } catch (RuntimeException e) {
            if (isReading) {
                failures.add(e);
            }
        }
    }

    /** Waits until every client has done more work. */
    void awaitProgress(int records) {
        List<Map<String, ?>> all = List.of(acknowledged, consumed, worked, delivered);
        List<Integer> before = all.stream().map(Map::size).toList();
        int postedBefore = posted;
        await().atMost(PATIENCE)
                .failFast(() -> assertThat(failures).isEmpty())
                .untilAsserted(() -> {
                    for (int i = 0; i < all.size(); i++) {
                        assertThat(all.get(i).size())
                                .as("client %d", i)
                                .isGreaterThan(before.get(i) + records);
                    }
                    assertThat(posted).isGreaterThan(postedBefore + records / 20);
                });
    }

    /** Lets the requests in flight end, as a shutdown does. */
    void stop() throws InterruptedException {
        isWriting = false;
        isReading = false;
        threads.shutdown();
        assertThat(threads.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        producer.close();
    }

    /** The cluster is killed in the middle of their requests. */
    void lose() throws InterruptedException {
        cluster.close();
        isWriting = false;
        isReading = false;
        threads.shutdownNow();
        producer.close(Duration.ZERO);
        assertThat(threads.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    /**
     * Stops writing, and waits until no consumer has skipped a record.
     *
     * @return how often the topic has each record
     */
    Map<String, Integer> drain() throws InterruptedException {
        isWriting = false;
        producer.flush();
        await().pollInSameThread()
                .atMost(PATIENCE)
                .untilAsserted(() -> {
                    Set<String> stored = stored().keySet();
                    for (var processed : List.of(consumed, worked, delivered)) {
                        assertThat(stored.stream().filter(each -> !processed.containsKey(each)))
                                .isEmpty();
                    }
                });
        stop();
        return stored();
    }

    private Map<String, Integer> stored() {
        Map<String, Integer> stored = new HashMap<>();
        try (var consumer = consumer(cluster)) {
            List<TopicPartition> all =
                    consumer.partitionsFor(TOPIC).stream()
                            .map(each -> new TopicPartition(TOPIC, each.partition()))
                            .toList();
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            while (all.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> count(stored, each.value()));
            }
        }
        return stored;
    }

    @Override
    public void close() {
        isWriting = false;
        isReading = false;
        if (threads != null) {
            threads.shutdownNow();
            producer.close(Duration.ZERO);
        }
        endpoint.stop(0);
    }
}
