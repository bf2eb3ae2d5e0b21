package io.taffrail.systemtest.compaction;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.mirror.MirrorProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Searches every file of three nodes, a standby and a new backup for an erased key's values. */
@Tag("system")
@Tag("alone")
class ErasureOnClusterTest {

    private static final Duration WAIT = Duration.ofSeconds(90);
    private static final Pattern MARKER = Pattern.compile("Secret\\d");
    private static final String KEY = "customer-1";

    @TempDir private Path directory;

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, NodeProcess> nodes = new HashMap<>();
    private NodeProcess first;

    private NodeProcess up(String name, String... options) throws Exception {
        var node = new NodeProcess(Files.createDirectory(directory.resolve(name)));
        nodes.put(name, node);
        node.options().addAll(List.of(options));
        node.options().add("--controller-port=" + FreePorts.nextPair());
        node.start();
        return node;
    }

    @AfterEach
    void stop() {
        http.close();
        nodes.values().forEach(NodeProcess::close);
    }

    @Test
    @Timeout(400)
    void noFileHasAnErasedRecord() throws Exception {
        first = up("a", "--cluster");
        up("b", "--join", first.httpUrl());
        up("c", "--join", first.httpUrl());
        NodeProcess standby = up("standby", "--cluster");
        try (var admin = Admin.create(Map.of("bootstrap.servers", first.bootstrapServers()));
                var idempotent = producer("compression.type", "lz4");
                var transactional = producer("transactional.id", "checkout");
                var _ =
                        new MirrorProcess(
                                directory,
                                "--source=" + first.bootstrapServers(),
                                "-b",
                                standby.bootstrapServers())) {
            admin.createTopics(
                            List.of(
                                    new NewTopic("orders", 1, (short) 3),
                                    new NewTopic("profiles", 2, (short) 3)))
                    .all()
                    .get();
            transactional.initTransactions();
            writeOrders(admin, idempotent, transactional);
            writeProfiles();
            // The worker holds a job of the key during the erasure.
            assertThat(receive(1).findValuesAsString("key")).containsExactly(KEY);
            // A mirror omits the aborted record.
            await().atMost(WAIT).untilAsserted(() -> assertThat(markers("standby")).hasSize(7));
            assertThat(markers("c")).hasSize(8);
            String backups = directory.resolve("backups").toUri().toString();
            run(0, "backup", "create", backups);
            nodes.get("c").kill();

            // It fails until the killed node's partitions have new leaders.
            await().atMost(WAIT)
                    .untilAsserted(() ->
                            assertThat(
                                            run(
                                                    0,
                                                    "erase",
                                                    "--key",
                                                    KEY,
                                                    "orders",
                                                    "profiles",
                                                    "--dry-run"))
                                    .containsPattern("orders +5 +1 ")
                                    .containsPattern("profiles +2 "));
            String pending = run(3, "erase", "--key", KEY, "orders", "profiles", "--format=json");

            assertThat(get("/topics/orders/records?from=earliest")).doesNotContain("Secret");
            assertThat(markers("c")).isNotEmpty();
            nodes.get("c").start();
            String id = JsonMapper.shared().readTree(pending).path("erasure_id").asString();
            await().atMost(WAIT)
                    .until(() -> get("/v3/clusters/local/erasures/" + id).contains("\"complete\""));
            for (String node : List.of("a", "b", "c")) {

                assertThat(markers(node)).as(node).isEmpty();
            }
            await().atMost(WAIT).untilAsserted(() -> assertThat(markers("standby")).isEmpty());
            run(0, "backup", "create", backups, "--keep=1");
            assertThat(markers("backups")).isEmpty();

            idempotent.send(new ProducerRecord<>("orders", 0, KEY, "later")).get();
            commit(transactional, 0, "customer-2", "kept-4");
            await().atMost(WAIT)
                    .untilAsserted(() ->
                            assertThat(values(get("/topics/orders/records?from=earliest")))
                                    .containsExactlyInAnyOrder(
                                            "kept-1", "kept-2", "kept-3", "kept-4", "later"));
            assertThat(values(get("/topics/profiles/records?from=earliest")))
                    .containsExactly("kept");
            assertThat(get("/topics/orders/scheduled")).contains("theirs").doesNotContain("mine");
            Set<String> jobs = new TreeSet<>();
            await().atMost(WAIT)
                    .untilAsserted(() -> {
                        receive(10).forEach(each -> jobs.add(each.path("value").asString()));
                        assertThat(jobs)
                                .containsExactly("kept-1", "kept-2", "kept-3", "kept-4", "later");
                    });
        }
    }

    private KafkaProducer<String, String> producer(String name, String value) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", first.bootstrapServers(), name, value),
                new StringSerializer(),
                new StringSerializer());
    }

    private void writeOrders(
            Admin admin,
            KafkaProducer<String, String> idempotent,
            KafkaProducer<String, String> transactional)
            throws Exception {
        // LZ4 stores the first occurrence of a text unchanged.
        var _ = idempotent.send(new ProducerRecord<>("orders", KEY, "Secret1"));
        idempotent.send(new ProducerRecord<>("orders", "customer-2", "kept-1")).get();
        commit(transactional, 0, KEY, "Secret2");
        transactional.beginTransaction();
        var _ = transactional.send(new ProducerRecord<>("orders", KEY, "Secret3"));
        transactional.send(new ProducerRecord<>("orders", "customer-2", "aborted")).get();
        transactional.abortTransaction();
        commit(transactional, 0, "customer-2", "kept-2");
        admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2))).all().get();
        idempotent.send(new ProducerRecord<>("orders", 1, KEY, "Secret4")).get();
        idempotent.send(new ProducerRecord<>("orders", 1, "customer-2", "kept-3")).get();
        idempotent.send(new ProducerRecord<>("orders", 1, KEY, "Secret5")).get();
        String scheduled =
                "{\"key\":\"%s\",\"value\":\"%s\",\"deliver_after\":\"30d\",\"deliver_id\":\"%s\"}";
        post("/topics/orders/records?mode=record", scheduled.formatted(KEY, "Secret6", "mine"));
        post(
                "/topics/orders/records?mode=record",
                scheduled.formatted("customer-2", "x", "theirs"));
    }

    private static void commit(
            KafkaProducer<String, String> producer, int partition, String key, String value) {
        producer.beginTransaction();
        var _ = producer.send(new ProducerRecord<>("orders", partition, key, value));
        producer.commitTransaction();
    }

    /** Each version of the schema has its own id, which is part of the stored key. */
    private void writeProfiles() throws Exception {
        for (int version = 7; version <= 8; version++) {
            String schema = "{\"type\":\"string\",\"title\":\"v%d\"}".formatted(version);
            post(
                    "/subjects/profiles-key/versions",
                    JsonMapper.shared()
                            .writeValueAsString(Map.of("schemaType", "JSON", "schema", schema)));
            post("/topics/profiles/records?key=" + KEY, "\"Secret%d\"".formatted(version));
        }
        post("/topics/profiles/records?key=customer-2", "\"kept\"");
    }

    private JsonNode receive(int limit) throws Exception {
        String path = "/topics/orders/queues/mailers/receive?wait=5s&limit=" + limit;
        return JsonMapper.shared().readTree(post(path, "")).path("records");
    }

    private static List<String> values(String page) {
        return JsonMapper.shared()
                .readTree(page)
                .path("records")
                .valueStream()
                .map(each -> each.path("value").asString())
                .toList();
    }

    private String run(int exitCode, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--http", first.httpUrl(), "-b", first.bootstrapServers()));
        Program result = TaffrailCommand.run(all.toArray(String[]::new));
        assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
        return result.output();
    }

    private String get(String path) throws Exception {
        return send(HttpRequest.newBuilder(URI.create(first.httpUrl() + path)));
    }

    private String post(String path, String body) throws Exception {
        return send(
                HttpRequest.newBuilder(URI.create(first.httpUrl() + path))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private String send(HttpRequest.Builder request) throws Exception {
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        return response.body();
    }

    /** The markers in any file of that directory. A file that is deleted meanwhile has none. */
    private Set<String> markers(String name) throws IOException {
        Set<String> found = new TreeSet<>();
        Files.walkFileTree(
                directory.resolve(name),
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        try {
                            MARKER.matcher(Files.readString(file, ISO_8859_1))
                                    .results()
                                    .map(MatchResult::group)
                                    .forEach(found::add);
                            return FileVisitResult.CONTINUE;
                        } catch (IOException e) {
                            return visitFileFailed(file, e);
                        }
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e)
                            throws IOException {
                        if (e instanceof NoSuchFileException) {
                            return FileVisitResult.CONTINUE;
                        }
                        throw e;
                    }
                });
        return found;
    }
}
