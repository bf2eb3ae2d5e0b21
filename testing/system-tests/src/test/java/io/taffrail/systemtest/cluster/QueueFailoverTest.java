package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.faults.WorkerFleet;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Java, HTTP and WebSocket workers share a queue while they or the nodes are killed. */
@Tag("swarm")
@Tag("failover")
@ExtendWith(SharedCluster.class)
class QueueFailoverTest {

    private static final int JOBS = 100_000;
    private static final int FAILING = JOBS / 100;
    private static final String TOPIC = "shared-jobs";
    private static final String DEAD_LETTERS = "dlq." + TOPIC;
    private static final String QUEUE = "/topics/" + TOPIC + "/queues/workers";
    private static final Duration WAIT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(200);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Set<Integer> processed = ConcurrentHashMap.newKeySet();
    private final Set<Integer> confirmed = ConcurrentHashMap.newKeySet();
    private final Set<Integer> deliveredAfterConfirmation = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> confirmedByKind = new ConcurrentHashMap<>();
    private final AtomicInteger turn = new AtomicInteger();
    private final CountDownLatch finished = new CountDownLatch(1);

    private LocalCluster cluster;

    @Test
    @Timeout(600)
    void everyJobIsAcceptedOrDeadLettered(LocalCluster shared) throws Exception {
        cluster = shared;
        createQueue();
        produce(0, JOBS / 4);
        Process doomed = startWorkerThatHoldsJobs();
        try (var threads = Executors.newCachedThreadPool()) {
            List<Future<?>> workers = new ArrayList<>();
            try {
                for (int i = 0; i < 2; i++) {
                    workers.add(threads.submit(this::workInJava));
                    workers.add(threads.submit(() -> reconnecting(this::workOverHttp)));
                    workers.add(threads.submit(() -> reconnecting(this::workOverWebSocket)));
                }
                await().atMost(WAIT).until(() -> !confirmed.isEmpty());
                doomed.destroyForcibly();

                String leader = "broker-" + cluster.partition(TOPIC, 0).leader().id();
                // Jobs keep arriving, so that each process is killed while some are in flight.
                workers.add(threads.submit(() -> produce(JOBS / 4, JOBS / 2)));
                await().pollInterval(Duration.ofMillis(5))
                        .atMost(WAIT)
                        .until(() -> confirmed.size() > JOBS * 0.3);
                cluster.run("kill", leader);
                workers.add(threads.submit(() -> produce(JOBS / 2, JOBS)));
                await().pollInterval(Duration.ofMillis(5))
                        .atMost(WAIT)
                        .until(() -> confirmed.size() > JOBS * 0.6);
                cluster.run("kill", "gateway-1");

                await().atMost(WAIT)
                        .pollInterval(POLL)
                        .ignoreExceptions()
                        .untilAsserted(() -> {
                            JsonNode queue = call(cluster.httpUrl(2), "GET", "", "");
                            assertThat(
                                            List.of(
                                                    queue.path("accepted").asInt(-1),
                                                    queue.path("dead_lettered").asInt(-1)))
                                    .as("%s", queue)
                                    .containsExactly(JOBS - FAILING, FAILING);
                        });
            } finally {
                finished.countDown();
                doomed.destroyForcibly();
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
        }
        System.out.println("confirmed acknowledgements: " + confirmedByKind);
        assertThat(processed).hasSize(JOBS - FAILING);
        assertThat(deliveredAfterConfirmation).isEmpty();
        assertThat(confirmedByKind).containsOnlyKeys("Java", "HTTP", "WebSocket");
        assertThat(deadLetters())
                .isEqualTo(Set.copyOf(IntStream.range(0, FAILING).mapToObj(i -> i * 100).toList()));
    }

    @Test
    @Timeout(600)
    void replacingAllWorkersTwentyTimesLosesNoJob(LocalCluster shared) throws Exception {
        cluster = shared;
        String topic = "deployed-jobs";
        cluster.createTopic(topic, 3);
        List<String> urls =
                IntStream.of(1, 2)
                        .mapToObj(i -> cluster.httpUrl(i) + "/topics/" + topic + "/queues/deployed")
                        .toList();
        var deliveries = new AtomicInteger();
        Consumer<JsonNode> work =
                job -> {
                    deliveries.incrementAndGet();
                    processed.add(job.get("value").asInt());
                };
        int step = JOBS / 20;
        for (int round = 0; round < 20; round++) {
            produce(topic, round * step, (round + 1) * step);
            // Workers are stopped alternately while they are busy and when they run out of jobs.
            int target = round * step + (round % 2 == 0 ? step / 2 : step * 9 / 10);
            try (var _ = new WorkerFleet(urls, 50, work)) {
                await().pollInterval(Duration.ofMillis(round % 2 == 0 ? 5 : 500))
                        .atMost(WAIT)
                        .until(() -> processed.size() >= target);
            }
        }
        var describe = HttpRequest.newBuilder(URI.create(urls.getFirst())).build();
        try (var _ = new WorkerFleet(urls, 50, work)) {
            JsonNode queue =
                    await().atMost(WAIT)
                            .pollInterval(POLL)
                            .until(
                                    () ->
                                            JsonMapper.shared()
                                                    .readTree(
                                                            http.send(
                                                                            describe,
                                                                            BodyHandlers.ofString())
                                                                    .body()),
                                    each ->
                                            each.path("accepted").asInt(0)
                                                            + each.path("dead_lettered").asInt(0)
                                                    == JOBS);
            System.out.println(
                    deliveries + " deliveries, " + queue.get("dead_lettered") + " dead letters");
        }
        assertThat(processed).hasSize(JOBS);
    }

    private void createQueue() throws Exception {
        cluster.createTopic(TOPIC, 1);
        var topic = new NewTopic(DEAD_LETTERS, 1, (short) 3);
        topic.configs(Map.of("errors.deadletterqueue.group.enable", "true"));
        cluster.admin().createTopics(List.of(topic)).all().get();
        String settings =
                "{\"configs\":{\"share.record.lock.duration.ms\":15000,\"errors.deadletterqueue.topic.name\":\"%s\"}}"
                        .formatted(DEAD_LETTERS);
        await().atMost(WAIT)
                .until(() -> call(cluster.httpUrl(1), "PUT", "", settings).has("ready"));
    }

    private void produce(int from, int to) {
        produce(TOPIC, from, to);
    }

    private void produce(String topic, int from, int to) {
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
        try (var producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int job = from; job < to; job++) {
                var _ = producer.send(new ProducerRecord<>(topic, Integer.toString(job)));
            }
        }
    }

    /** Whether the job succeeds. */
    private boolean process(int job) {
        if (confirmed.contains(job)) {
            deliveredAfterConfirmation.add(job);
        }
        if (job % 100 != 0) {
            processed.add(job);
        }
        return job % 100 != 0;
    }

    private void confirm(String kind, int job) {
        confirmed.add(job);
        confirmedByKind.merge(kind, 1, Integer::sum);
    }

    private static KafkaShareConsumer<String, String> shareConsumer(String servers) {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers", servers,
                        "group.id", "workers",
                        "max.poll.records", 50,
                        "share.acquire.mode", "record_limit",
                        "share.acknowledgement.mode", "explicit");
        var consumer =
                new KafkaShareConsumer<>(
                        settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(TOPIC));
        return consumer;
    }

    private void workInJava() {
        try (var consumer = shareConsumer(cluster.bootstrapServers())) {
            while (finished.getCount() > 0) {
                List<Integer> accepted = new ArrayList<>();
                for (var record : consumer.poll(POLL)) {
                    int job = Integer.parseInt(record.value());
                    boolean isDone = process(job);
                    consumer.acknowledge(
                            record, isDone ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                    if (isDone) {
                        accepted.add(job);
                    }
                }
                var results = consumer.commitSync(Duration.ofSeconds(20)).values();
                if (!results.isEmpty() && results.stream().allMatch(each -> each.isEmpty())) {
                    accepted.forEach(job -> confirm("Java", job));
                }
            }
        }
    }

    private interface Session {
        void run(String gateway) throws IOException, InterruptedException;
    }

    private boolean reconnecting(Session session) throws InterruptedException {
        do {
            try {
                session.run(cluster.httpUrl(1 + turn.getAndIncrement() / 2 % 2));
            } catch (IOException | CompletionException disconnected) {
                // The next session may use the other gateway.
            }
        } while (!finished.await(100, TimeUnit.MILLISECONDS));
        return true;
    }

    private void workOverHttp(String gateway) throws IOException, InterruptedException {
        while (finished.getCount() > 0) {
            JsonNode response = call(gateway, "POST", "/receive?limit=50&wait=1s", "");
            if (!response.has("records")) {
                return;
            }
            var jobs = new ConcurrentHashMap<String, Integer>();
            for (var each : outcomes(response, jobs).entrySet()) {
                String body =
                        JsonMapper.shared().writeValueAsString(Map.of("receipts", each.getValue()));
                confirmResults("HTTP", call(gateway, "POST", "/" + each.getKey(), body), jobs);
            }
        }
    }

    private void workOverWebSocket(String gateway) throws InterruptedException {
        var frames = new Frames();
        URI address = URI.create(gateway.replace("http", "ws") + QUEUE + "/ws?limit=50");
        WebSocket socket = http.newWebSocketBuilder().buildAsync(address, frames).join();
        var jobs = new ConcurrentHashMap<String, Integer>();
        try {
            while (finished.getCount() > 0 && !socket.isInputClosed()) {
                JsonNode frame = frames.received.poll(POLL.toMillis(), TimeUnit.MILLISECONDS);
                if (frame != null) {
                    confirmResults("WebSocket", frame, jobs);
                    outcomes(frame, jobs)
                            .forEach((type, receipts) ->
                                    socket.sendText(
                                                    JsonMapper.shared()
                                                            .writeValueAsString(
                                                                    Map.of(
                                                                            "type",
                                                                            type,
                                                                            "receipts",
                                                                            receipts)),
                                                    true)
                                            .join());
                }
            }
        } finally {
            socket.abort();
        }
    }

    /** Processes a delivery, and returns its receipts under "ack" and "nack". */
    private Map<String, List<String>> outcomes(JsonNode delivery, Map<String, Integer> accepted) {
        var receipts = new ConcurrentHashMap<String, List<String>>();
        for (JsonNode record : delivery.path("records")) {
            int job = Integer.parseInt(record.get("value").asString());
            String receipt = record.get("receipt").asString();
            boolean isDone = process(job);
            receipts.computeIfAbsent(isDone ? "ack" : "nack", _ -> new ArrayList<>()).add(receipt);
            if (isDone) {
                accepted.put(receipt, job);
            }
        }
        return receipts;
    }

    private void confirmResults(String kind, JsonNode response, Map<String, Integer> accepted) {
        for (JsonNode result : response.path("results")) {
            Integer job = accepted.remove(result.get("receipt").asString());
            if (job != null && result.get("status").asString().equals("ok")) {
                confirm(kind, job);
            }
        }
    }

    private JsonNode call(String gateway, String method, String path, String body)
            throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(URI.create(gateway + QUEUE + path))
                        .timeout(Duration.ofSeconds(40))
                        .method(method, BodyPublishers.ofString(body));
        return JsonMapper.shared()
                .readTree(http.send(request.build(), BodyHandlers.ofString()).body());
    }

    private Set<Integer> deadLetters() {
        Set<Integer> jobs = new HashSet<>();
        var partition = new TopicPartition(DEAD_LETTERS, 0);
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrapServers());
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(POLL).forEach(record -> jobs.add(Integer.parseInt(record.value())));
            }
        }
        return jobs;
    }

    private Process startWorkerThatHoldsJobs() throws IOException {
        Process worker =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                HoldingWorker.class.getName(),
                                cluster.bootstrapServers())
                        .redirectErrorStream(true)
                        .start();
        assertThat(worker.inputReader().lines().anyMatch("holding"::equals)).isTrue();
        return worker;
    }

    /** Locks some jobs, and never settles them. */
    static final class HoldingWorker {
        public static void main(String[] args) throws IOException {
            var consumer = shareConsumer(args[0]);
            await().pollInSameThread().atMost(WAIT).until(() -> !consumer.poll(POLL).isEmpty());
            System.out.println("holding");
            System.exit(System.in.read());
        }
    }

    private static final class Frames implements WebSocket.Listener {
        final LinkedBlockingQueue<JsonNode> received = new LinkedBlockingQueue<>();
        private final StringBuilder partial = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
            partial.append(part);
            if (isLast) {
                received.add(JsonMapper.shared().readTree(partial.toString()));
                partial.setLength(0);
            }
            from.request(1);
            return null;
        }
    }
}
