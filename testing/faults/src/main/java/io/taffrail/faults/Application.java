package io.taffrail.faults;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * An application that sends one request of each kind, with its own topics, groups and ids, and
 * reports those that fail. Under load, it retries retriable errors. Its Kafka clients follow the
 * leaders as the protocol requires. One thread at a time may use it.
 */
final class Application implements AutoCloseable {

    private static final Duration RESPONSE_WITHIN = Duration.ofSeconds(40);
    private static final Duration RETRY_FOR = Duration.ofSeconds(60);
    private static final long RETRY_NS = 500_000_000;
    private static final Pattern RETRIABLE =
            Pattern.compile("\"retryable\":true|\"error_code\":50003|returned 50[34]");
    private static final String JSON = "application/json";
    private static final String REST_PROXY = "application/vnd.kafka.v2+json";
    private static final String SCHEMA = FailoverHttpClient.json(Map.of("schema", "\"string\""));

    private final FaultCluster cluster;
    private final String name;
    private final String protocol;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private boolean retries = true;

    /** One or several requests, which throw if they fail. */
    private interface Requests {
        void send() throws Exception;
    }

    /**
     * @param name the name of its topic, and the prefix of its other names
     * @param protocol the group protocol of its Kafka consumer
     */
    Application(FaultCluster cluster, String name, String protocol) {
        this.cluster = cluster;
        this.name = name;
        this.protocol = protocol;
        this.producer = cluster.endpoints().producer(Map.of());
        this.consumer =
                cluster.endpoints()
                        .consumer(
                                Map.of(
                                        "group.id",
                                        name + "-" + protocol,
                                        "group.protocol",
                                        protocol,
                                        "auto.offset.reset",
                                        "earliest",
                                        "enable.auto.commit",
                                        false,
                                        // The default would outlast its session if two machines
                                        // vanish.
                                        "request.timeout.ms",
                                        5_000,
                                        "socket.connection.setup.timeout.ms",
                                        5_000,
                                        "max.poll.interval.ms",
                                        Integer.MAX_VALUE));
    }

    /** Sends the first request of each kind after a quiet period, without any retry. */
    void wakeUp() {
        retries = false;
        cluster.endpoints().gateways().forEach(this::useHttp);
        useKafka();
        retries = true;
    }

    /** The failures since the last call. */
    List<String> takeFailures() {
        List<String> taken = List.copyOf(failures);
        failures.clear();
        return taken;
    }

    private String topic() {
        return "/topics/" + name;
    }

    private String table() {
        return name + "-table";
    }

    private String queue() {
        return topic() + "/queues/" + name + "-queue";
    }

    /** The run's shortened session would end while the client looks for a node that has moved. */
    void useDefaultSession() throws IOException, InterruptedException {
        cluster.topics()
                .withLongTimeouts()
                .configureGroup(name + "-" + protocol, "consumer.session.timeout.ms", "45000");
    }

    /** Creates its topics and its queue. */
    void install(String gateway) throws IOException, InterruptedException {
        FaultTopicAdmin topics = cluster.topics().withLongTimeouts();
        topics.createOwn(
                List.of(
                        new NewTopic(name, 1, (short) 3)
                                .configs(
                                        Map.of(
                                                "remote.storage.enable",
                                                "true",
                                                "local.retention.bytes",
                                                "1")),
                        new NewTopic(table(), 1, (short) 3)
                                .configs(Map.of("cleanup.policy", "compact"))));
        topics.awaitInSync(name);
        topics.awaitInSync(table());
        try (var http = new Session(gateway)) {
            attempt("a new queue", () -> http.send("PUT", queue(), "{}"));
        }
        consumer.subscribe(List.of(name));
    }

    /** Deletes its topics and its schema. Its groups and ids are left to expire. */
    void uninstall(String gateway) throws IOException, InterruptedException {
        try (var http = new Session(gateway)) {
            attempt(
                    "the deletion of a subject",
                    () -> {
                        http.send("DELETE", subject(), "");
                        http.send("DELETE", subject() + "?permanent=true", "");
                    });
        }
        cluster.topics().withLongTimeouts().deleteOwn(List.of(name, table()));
    }

    private String subject() {
        return "/subjects/" + name + "-other-value";
    }

    void useKafka() {
        attempt("an idempotent write", () -> producer.send(record()).get());
        attempt("a Kafka transaction", this::transact);
        attempt("a fetch with the " + protocol + " protocol", this::consume);
        attempt("an offset commit", consumer::commitSync);
    }

    /** Has the cluster's time, because retention would delete an older record immediately. */
    private ProducerRecord<String, String> record() throws IOException {
        return new ProducerRecord<>(name, 0, Clocks.nowMs(cluster.nodes().getFirst()), null, "1");
    }

    /** A new producer, because the expiry of its id is fatal to a running one, as in Kafka. */
    private void transact() throws IOException {
        try (var writer = cluster.endpoints().producer(Map.of("transactional.id", name))) {
            writer.initTransactions();
            writer.beginTransaction();
            var _ = writer.send(record());
            writer.commitTransaction();
        }
    }

    private void consume() throws IOException {
        long deadlineNs = System.nanoTime() + RESPONSE_WITHIN.toNanos();
        while (consumer.poll(KafkaReader.POLL).isEmpty()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IOException("no record arrived");
            }
        }
    }

    void useHttp(String gateway) {
        try (var http = new Session(gateway)) {
            write(http);
            attempt("a page", () -> http.send("GET", topic() + "/records?from=earliest", ""));
            attempt(
                    "a table read",
                    () -> http.send("GET", "/topics/" + table() + "/table/key", ""));
            attempt("an event stream", () -> http.awaitEvent(topic() + "/sse?from=earliest"));
            subscribe(http);
            attempt("a scheduled record", () -> schedule(http));
            attempt("a queue job", () -> work(http));
            attempt("a REST consumer", () -> poll(http));
            attempt("a schema", () -> http.send("POST", subject() + "/versions", SCHEMA));
            for (String page : List.of("/v3/clusters/local/consumer-groups", "/ui/v1/overview")) {
                attempt("a list", () -> http.send("GET", page, ""));
            }
        }
    }

    /** Each subscription rebalances the group of its sockets at least once. */
    void rebalance(String gateway, int times) {
        try (var http = new Session(gateway)) {
            for (int i = 0; i < times; i++) {
                attempt("a POST", () -> http.send("POST", topic() + "/records", "1"));
                subscribe(http);
            }
        }
    }

    /** Writes from many connections at once, so that the gateway fills its pools. */
    void rush(String gateway, int connections, int rounds) {
        try (var http = new Session(gateway);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < connections; i++) {
                threads.execute(() -> IntStream.range(0, rounds).forEach(_ -> write(http)));
            }
        }
    }

    private void subscribe(Session http) {
        attempt("a WebSocket group", () -> http.awaitFrame(name, name + "-socket"));
    }

    private void write(Session http) {
        String records = topic() + "/records";
        String transaction = "{\"records\":[{\"topic\":\"%s\",\"value\":1}]}".formatted(name);
        String key = UUID.randomUUID().toString();
        attempt("an HTTP transaction", () -> http.send("POST", "/transactions", transaction));
        attempt("a POST", () -> http.send("POST", records, "1"));
        attempt("a keyed POST", () -> http.send("POST", records, "1", "Idempotency-Key", key));
        attempt("a table write", () -> http.send("PUT", "/topics/" + table() + "/table/key", "1"));
    }

    /** Cancels one record, and waits until another is delivered. */
    private void schedule(Session http) throws IOException, InterruptedException {
        http.send("POST", topic() + "/records?deliver_id=cancelled&deliver_after=1d", "1");
        http.send("DELETE", topic() + "/scheduled/cancelled", "");
        http.send("POST", topic() + "/records?deliver_after=10ms", "1");
        long deadlineNs = System.nanoTime() + RESPONSE_WITHIN.toNanos();
        while (FailoverHttpClient.parse(http.send("GET", topic() + "/scheduled?limit=0", ""))
                        .path("pending")
                        .asLong(-1)
                != 0) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IOException("the record was not delivered");
            }
            Clients.sleep(RETRY_NS / 10);
        }
    }

    /** Finishes all jobs, because a queue's backlog is kept beyond the retention. */
    private void work(Session http) throws IOException, InterruptedException {
        List<String> receipts = receive(http, "&wait=30s");
        if (receipts.isEmpty()) {
            throw new IOException("no job arrived");
        }
        while (!receipts.isEmpty()) {
            http.send(
                    "POST",
                    queue() + "/ack",
                    FailoverHttpClient.json(Map.of("receipts", receipts)));
            receipts = receive(http, "");
        }
    }

    private List<String> receive(Session http, String query)
            throws IOException, InterruptedException {
        return FailoverHttpClient.parse(
                        http.send("POST", queue() + "/receive?limit=200" + query, ""))
                .findValuesAsString("receipt");
    }

    /** The instance is left to expire. */
    private void poll(Session http) throws IOException, InterruptedException {
        String instance = UUID.randomUUID().toString();
        String group = "/consumers/" + name + "-rest";
        String path = group + "/instances/" + instance;
        String settings =
                FailoverHttpClient.json(Map.of("name", instance, "auto.offset.reset", "earliest"));
        String partitions = "{\"partitions\":[{\"topic\":\"%s\",\"partition\":0}]}".formatted(name);
        http.send("POST", group, settings, "Content-Type", REST_PROXY);
        http.send("POST", path + "/assignments", partitions, "Content-Type", REST_PROXY);
        http.send("GET", path + "/records?timeout=100", "");
    }

    private void attempt(String what, Requests requests) {
        long deadlineNs = System.nanoTime() + RETRY_FOR.toNanos();
        while (true) {
            try {
                requests.send();
                return;
            } catch (Exception e) {
                if (!retries
                        || !RETRIABLE.matcher(e.toString()).find()
                        || System.nanoTime() - deadlineNs > 0) {
                    failures.add("%s of %s: %s".formatted(what, name, e));
                    return;
                }
                Clients.sleep(RETRY_NS);
            }
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(5)));
    }

    /** New connections to one gateway, which end without a goodbye. */
    private static final class Session implements AutoCloseable {

        private final HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        private final String gateway;

        Session(String gateway) {
            this.gateway = gateway;
        }

        private HttpRequest.Builder request(String path) {
            return HttpRequest.newBuilder(URI.create(gateway + path)).timeout(RESPONSE_WITHIN);
        }

        /**
         * @param header nothing, or a name and a value
         */
        String send(String method, String path, String body, String... header)
                throws IOException, InterruptedException {
            var request =
                    request(path)
                            .header("Content-Type", JSON)
                            .method(method, HttpRequest.BodyPublishers.ofString(body));
            if (header.length > 0) {
                request.setHeader(header[0], header[1]);
            }
            var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() / 100 != 2) {
                throw new IOException(
                        "%s %s%s returned %d: %s"
                                .formatted(
                                        method,
                                        gateway,
                                        path,
                                        response.statusCode(),
                                        response.body()));
            }
            return response.body();
        }

        void awaitEvent(String path) throws Exception {
            http.sendAsync(request(path).build(), HttpResponse.BodyHandlers.ofLines())
                    .thenAcceptAsync(
                            response -> {
                                try (Stream<String> lines = response.body()) {
                                    String event =
                                            lines.filter(each ->
                                                            each.matches("event: (record|error)"))
                                                    .findFirst()
                                                    .orElse("no event");
                                    if (!event.endsWith("record")) {
                                        throw new IllegalStateException(
                                                "status " + response.statusCode() + ", " + event);
                                    }
                                }
                            },
                            Thread::startVirtualThread)
                    .get(RESPONSE_WITHIN.toSeconds(), TimeUnit.SECONDS);
        }

        /** Joins the group, and waits for a record. */
        void awaitFrame(String topic, String group) throws Exception {
            var received = new CompletableFuture<Boolean>();
            var listener =
                    new WebSocket.Listener() {
                        private final StringBuilder text = new StringBuilder();

                        @Override
                        public @Nullable CompletionStage<?> onText(
                                WebSocket socket, CharSequence part, boolean isLast) {
                            text.append(part);
                            if (text.indexOf("\"type\":\"error\"") >= 0) {
                                received.completeExceptionally(new IOException(text.toString()));
                            } else if (text.indexOf("\"records\":[{") >= 0) {
                                received.complete(true);
                            }
                            socket.request(1);
                            return null;
                        }
                    };
            WebSocket socket =
                    http.newWebSocketBuilder()
                            .connectTimeout(RESPONSE_WITHIN)
                            .buildAsync(
                                    URI.create(gateway.replaceFirst("http", "ws") + "/ws"),
                                    listener)
                            .get();
            try {
                Map<String, ?> frame =
                        Map.of(
                                "type",
                                "subscribe",
                                "id",
                                "s",
                                "topics",
                                List.of(topic),
                                "group",
                                group,
                                "ack",
                                "auto",
                                "from",
                                "earliest");
                socket.sendText(FailoverHttpClient.json(frame), true).get();
                received.get(RESPONSE_WITHIN.toSeconds(), TimeUnit.SECONDS);
            } finally {
                socket.abort();
            }
        }

        @Override
        public void close() {
            http.shutdownNow();
        }
    }
}
