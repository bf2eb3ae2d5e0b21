package io.taffrail.systemtest.queues;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.TaffrailCommand;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Filters and rate limits of queues. Each test has a topic and a group of the same name. */
@Tag("system")
class QueueFilterTest {

    private static final String PAID = "{'filter':'/status in (paid, shipped)'}";

    @TempDir private static Path data;
    private static Standalone node;
    private static HttpClient client;

    @BeforeAll
    static void start() throws Exception {
        node = Standalone.start(Node.options(data));
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    @AfterAll
    static void stop() {
        client.shutdownNow();
        node.close();
    }

    /** In the body, ' stands for ". */
    private static JsonNode call(int status, String method, String path, String body) {
        HttpResponse<String> response = send(method, path, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return JsonMapper.shared().readTree(response.body());
    }

    private static HttpResponse<String> send(String method, String path, String body) {
        return client.sendAsync(
                        HttpRequest.newBuilder(URI.create(node.httpUrl() + path))
                                .header("Content-Type", "application/json")
                                .method(method, BodyPublishers.ofString(body.replace('\'', '"')))
                                .build(),
                        BodyHandlers.ofString())
                .join();
    }

    private static JsonNode call(
            int status, String method, QueueFixture queue, String suffix, String body) {
        return call(status, method, path(queue) + suffix, body);
    }

    private static String path(QueueFixture queue) {
        return "/topics/%s/queues/%s".formatted(queue.name, queue.name);
    }

    private static QueueFixture queue(String name, int partitions, String settings)
            throws Exception {
        var queue = new QueueFixture(node, name).create(partitions);
        await().untilAsserted(() -> call(200, "GET", "/topics/" + name + "/queues", ""));
        call(201, "PUT", queue, "", settings);
        return queue;
    }

    /** The field n counts from 0. */
    private static void produce(QueueFixture queue, int records, IntPredicate isPaid) {
        try (var producer = queue.producer(Map.of())) {
            for (int n = 0; n < records; n++) {
                String value =
                        "{\"n\":%d,\"status\":\"%s\"}"
                                .formatted(n, isPaid.test(n) ? "paid" : "new");
                var _ = producer.send(new ProducerRecord<>(queue.name, "k" + n % 50, value));
            }
        }
    }

    private static List<JsonNode> receive(QueueFixture queue, String query) {
        return call(200, "POST", queue, "/receive?" + query, "")
                .get("records")
                .valueStream()
                .toList();
    }

    private static String receipts(List<JsonNode> records) {
        return "'receipts':" + records.stream().map(each -> each.get("receipt")).toList();
    }

    private static List<Integer> numbers(List<JsonNode> records) {
        return records.stream().map(each -> each.at("/value/n").asInt()).toList();
    }

    /** Acknowledges that many records with four workers, and returns them. */
    private static List<JsonNode> drain(QueueFixture queue, int count) throws Exception {
        Queue<JsonNode> received = new ConcurrentLinkedQueue<>();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        Callable<Void> worker =
                () -> {
                    while (received.size() < count && System.nanoTime() < deadline) {
                        List<JsonNode> records = receive(queue, "limit=7&wait=200ms");
                        assertThat(records).hasSizeLessThanOrEqualTo(7);
                        call(200, "POST", queue, "/ack", "{" + receipts(records) + "}");
                        received.addAll(records);
                    }
                    return null;
                };
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var each : threads.invokeAll(List.of(worker, worker, worker, worker))) {
                each.get();
            }
        }
        return List.copyOf(received);
    }

    private static String command(String... words) {
        return TaffrailCommand.run(
                        Stream.concat(Stream.of(words), Stream.of("--http", node.httpUrl()))
                                .toArray(String[]::new))
                .output();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "key"})
    void workersReceiveEachMatchOnceAndNothingElse(String ordering) throws Exception {
        try (var queue = queue("matches-" + ordering, 3, PAID).set("share.ordering=" + ordering)) {
            IntPredicate isPaid = n -> n % 100 == 0 || (n > 2_000 && n < 2_300);
            produce(queue, 5_000, isPaid);
            List<Integer> expected = IntStream.range(0, 5_000).filter(isPaid).boxed().toList();

            List<JsonNode> received = drain(queue, expected.size());

            assertThat(numbers(received)).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(received).allMatch(each -> each.get("delivery_count").asInt() == 1);
            assertThat(receive(queue, "")).isEmpty();
            JsonNode counts = call(200, "GET", queue, "", "");
            assertThat(counts.get("accepted").asInt()).isEqualTo(expected.size());
            assertThat(Stream.of("ready", "blocked", "in_flight", "delayed", "dead_lettered"))
                    .allMatch(name -> counts.get(name).asInt() == 0);
        }
    }

    @Test
    void aReceiveWithoutWaitFindsAMatchBehindALongBacklog() throws Exception {
        try (var queue = queue("backlog", 1, PAID)) {
            produce(queue, 100_003, n -> n >= 100_000);

            // A slow machine reaches the time limit, which must not look like an empty queue.
            HttpResponse<String> first =
                    await().atMost(Duration.ofSeconds(40))
                            .until(
                                    () -> send("POST", path(queue) + "/receive?limit=1", ""),
                                    response -> response.statusCode() != 503);

            assertThat(first.body()).containsOnlyOnce("\"offset\":").contains("\"offset\":100000,");
            assertThat(numbers(receive(queue, "limit=5"))).containsExactly(100_001, 100_002);
        }
    }

    @Test
    void aReceiveWithoutWaitEndsWhileExcludedRecordsKeepArriving() throws Exception {
        var isDone = new AtomicBoolean();
        try (var queue = queue("busy", 1, PAID);
                var producer = queue.producer(Map.of("linger.ms", 0));
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<Void> writer =
                    () -> {
                        while (!isDone.get()) {
                            producer.send(new ProducerRecord<>(queue.name, "{}")).get();
                        }
                        return null;
                    };
            var writers = Stream.generate(() -> threads.submit(writer)).limit(4).toList();
            try {
                await().until(() -> call(200, "GET", queue, "", "").get("ready").asInt() > 20);

                assertThat(receive(queue, "")).isEmpty();
            } finally {
                isDone.set(true);
            }
            for (var each : writers) {
                each.get();
            }
        }
    }

    @Test
    void aSubscriptionCountsOnlyMatchesAndFollowsTheFilter() throws Exception {
        try (var queue = queue("socket", 1, PAID)) {
            produce(queue, 20_000, n -> n >= 19_995);
            var frames = new Frames(path(queue) + "/ws?limit=2");
            List<JsonNode> first = frames.records(2);
            assertThat(numbers(first)).containsExactly(19_995, 19_996);

            frames.send("{'type':'ack'," + receipts(first.subList(0, 1)) + "}");
            List<JsonNode> second = frames.records(1);
            assertThat(numbers(second)).containsExactly(19_997);

            call(200, "PUT", queue, "", "{'filter':['/status=new','/n>2']}");
            produce(queue, 4, _ -> false);
            frames.send(
                    "{'type':'ack'," + receipts(List.of(first.get(1), second.getFirst())) + "}");
            assertThat(numbers(frames.records(1))).containsExactly(3);
            frames.socket.abort();
        }
    }

    @Test
    void theFieldsAreValidatedPlannedAndRemoved() throws Exception {
        try (var queue = queue("fields", 1, "{'filter':'key=a','rate_limit':0.5}")) {
            assertThat(call(200, "PUT", queue, "?dry_run=true", PAID).toString())
                    .contains("share.filter", "paid, shipped", "without delivering them");
            assertThat(call(200, "PUT", queue, "", "{}").toString())
                    .contains("\"filter\":[\"key=a\"]", "\"rate_limit\":0.5");
            Map.of(
                            "{'filter':'status=paid'}", "use /status=paid",
                            "{'filter':[1]}", "use a condition",
                            "{'rate_limit':-1}", "0 for no limit",
                            "{'configs':{'share.filter':'/a=1'}}", "use a JSON array",
                            "{'configs':{'share.filter':['a=1']}}", "use /a=1",
                            "{'filter':[],'configs':{'share.filter':null}}", "specify it once")
                    .forEach((body, remedy) ->
                            assertThat(call(400, "PUT", queue, "", body).get("detail").asString())
                                    .contains(remedy));

            assertThat(
                            call(
                                            200,
                                            "PUT",
                                            queue,
                                            "",
                                            "{'configs':{'share.filter':'[]'},'rate_limit':0}")
                                    .toString())
                    .contains("\"filter\":[]", "\"rate_limit\":null", "\"share.filter\":\"\"");
        }
    }

    @Test
    void anInvalidStoredFilterIsAnErrorAndExcludesNothing() throws Exception {
        try (var queue = queue("invalid", 1, "{}").set("share.filter=[oops")) {
            await().until(() -> call(200, "GET", queue, "", "").get("filter").isNull());
            produce(queue, 1, _ -> false);

            assertThat(call(400, "POST", queue, "/receive", "").get("detail").asString())
                    .contains("set the filter again");
            assertThat(call(200, "GET", queue, "", "").get("problem").asString())
                    .contains("share.filter");
            call(200, "PUT", queue, "", "{'filter':[]}");
            assertThat(receive(queue, "").getFirst().get("delivery_count").asInt()).isOne();
        }
    }

    @Test
    void aRecordWithAnUnknownSchemaIsDelivered() throws Exception {
        try (var queue = queue("undecodable", 1, PAID);
                var producer = queue.producer(Map.of())) {
            producer.send(new ProducerRecord<>(queue.name, "plain text")).get();
            producer.send(
                            new ProducerRecord<>(
                                    queue.name, new String(new byte[] {0, 0, 0, 0, 99, 2}, UTF_8)))
                    .get();

            assertThat(receive(queue, "wait=20s"))
                    .singleElement()
                    .returns(1, each -> each.get("offset").asInt());
        }
    }

    @Test
    void filtersAndKafkaMembersExcludeEachOther() throws Exception {
        try (var queue = queue("members", 1, "{}")) {
            produce(queue, 1, _ -> false);
            try (var consumer = queue.consumer()) {
                List<String> values = new ArrayList<>();
                QueueFixture.work(
                        consumer,
                        record -> {
                            values.add(record.value());
                            consumer.acknowledge(record);
                        },
                        () -> !values.isEmpty());
                assertThat(call(409, "PUT", queue, "", PAID).get("detail").asString())
                        .contains("has Kafka members");
            }

            await().untilAsserted(() -> call(200, "PUT", queue, "", PAID));
            try (var consumer = queue.consumer()) {
                assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(30)))
                        .hasMessageContaining("share group members has a filter");
            }
        }
    }

    /** Of 200 records, one second's may come at once, so the others take three seconds. */
    @Test
    void httpWorkersShareTheRateAndExcludedRecordsSpendNone() throws Exception {
        try (var queue = queue("rate", 2, "{'filter':'/status=paid','rate_limit':50}")) {
            produce(queue, 4_000, n -> n % 20 == 0);
            long start = System.nanoTime();

            assertThat(drain(queue, 200)).hasSize(200);

            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .isBetween(Duration.ofMillis(2_900), Duration.ofSeconds(40));
        }
    }

    @Test
    void aKafkaConsumerKeepsToTheRate() throws Exception {
        try (var queue = queue("kafka-rate", 2, "{'rate_limit':50}")) {
            produce(queue, 200, _ -> true);
            List<Long> times = new ArrayList<>();
            try (var consumer = queue.consumer()) {
                QueueFixture.work(
                        consumer,
                        record -> {
                            times.add(System.nanoTime());
                            consumer.acknowledge(record);
                        },
                        () -> times.size() == 200);
            }

            // The first records may have waited in the client.
            assertThat(Duration.ofNanos(times.getLast() - times.getFirst()))
                    .isGreaterThan(Duration.ofSeconds(2));
        }
    }

    @Test
    void theLastReasonOfANackIsInTheDeadLetter() throws Exception {
        try (var queue = queue("reasons", 1, "{'configs':{'share.delivery.count.limit':2}}")) {
            produce(queue, 1, _ -> true);
            String held = receipts(receive(queue, ""));
            call(400, "POST", queue, "/nack", "{" + held + ",'reason':'" + "x".repeat(501) + "'}");
            call(200, "POST", queue, "/nack", "{" + held + ",'delay_ms':0,'reason':'SMTP 421'}");
            var frames = new Frames(path(queue) + "/ws");
            frames.send("{'type':'nack'," + receipts(frames.records(1)) + ",'reason':'SMTP 451'}");

            await().untilAsserted(() ->
                    assertThat(
                                    call(200, "POST", queue, "/redrive", "{'only':[]}")
                                            .at("/waiting_records/0/message")
                                            .asString(""))
                            .isEqualTo("the record reached the delivery count limit: SMTP 451"));
            frames.socket.abort();
        }
    }

    @Test
    void commandsSetShowAndRemoveTheOptions() throws Exception {
        try (var queue = new QueueFixture(node, "commands").create(1)) {
            await().untilAsserted(() -> call(200, "GET", "/topics/commands/queues", ""));
            assertThat(
                            command(
                                    "queue",
                                    "create",
                                    queue.name,
                                    "g",
                                    "--filter",
                                    "/a in (x, y)",
                                    "--filter",
                                    "key=k",
                                    "--rate-limit",
                                    "0.5"))
                    .contains("created queue g");
            assertThat(command("queue", "describe", queue.name, "g"))
                    .contains("\nfilter: /a in (x, y) and key=k\nrate_limit: 0.5\n");
            assertThat(command("queue", "list", queue.name))
                    .containsPattern("RATE LIMIT +FILTER\n.* 0.5 +/a in");
            assertThat(command("queue", "alter", queue.name, "g", "--filter", "key=j", "--dry-run"))
                    .contains("-> [\"key=j\"]", "without delivering them");

            command("queue", "alter", queue.name, "g", "--no-filter", "--rate-limit", "0");
            assertThat(command("queue", "describe", queue.name, "g"))
                    .contains("\nfilter: -\nrate_limit: -\n");
        }
    }

    private static final class Frames implements WebSocket.Listener {
        final WebSocket socket;
        private final BlockingQueue<JsonNode> deliveries = new LinkedBlockingQueue<>();
        private final StringBuilder partial = new StringBuilder();

        Frames(String path) {
            socket =
                    client.newWebSocketBuilder()
                            .buildAsync(
                                    URI.create(node.httpUrl().replace("http", "ws") + path), this)
                            .join();
        }

        void send(String frame) {
            socket.sendText(frame.replace('\'', '"'), true).join();
        }

        /** The next frames' records, until there are at least that many. */
        List<JsonNode> records(int count) throws InterruptedException {
            List<JsonNode> records = new ArrayList<>();
            while (records.size() < count) {
                JsonNode frame = deliveries.poll(30, TimeUnit.SECONDS);
                assertThat(frame).isNotNull();
                frame.forEach(records::add);
            }
            return records;
        }

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
            partial.append(part);
            if (isLast) {
                JsonMapper.shared()
                        .readTree(partial.toString())
                        .optional("records")
                        .ifPresent(deliveries::add);
                partial.setLength(0);
            }
            from.request(1);
            return null;
        }
    }
}
