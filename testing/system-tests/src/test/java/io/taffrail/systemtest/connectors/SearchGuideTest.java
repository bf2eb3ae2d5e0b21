package io.taffrail.systemtest.connectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.TaffrailCommand;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the guide "Index a topic in OpenSearch or Elasticsearch" against a real OpenSearch. */
@Tag("swarm")
@Tag("connectors")
class SearchGuideTest {

    private static final int KEYS = 1_000;

    @TempDir private static Path data;
    private static OpenSearch search;
    private static Standalone node;
    private static KafkaProducer<String, String> producer;

    @BeforeAll
    static void start() throws Exception {
        search = new OpenSearch();
        System.setProperty(AllowList.SETTING, "http://localhost:" + search.port);
        node = Standalone.start(Node.options(data));
        producer =
                new KafkaProducer<>(
                        Map.of("bootstrap.servers", node.bootstrapServers()),
                        new StringSerializer(),
                        new StringSerializer());
    }

    @AfterAll
    static void stop() throws Exception {
        System.clearProperty(AllowList.SETTING);
        for (AutoCloseable each : new AutoCloseable[] {producer, node, search}) {
            if (each != null) {
                each.close();
            }
        }
    }

    /** Runs the guide's block that contains the text, after the line that sets the variable. */
    private static String runBlock(String text) throws Exception {
        List<String> blocks =
                Pattern.compile("(?s)```sh\n(.*?)```")
                        .matcher(
                                Files.readString(
                                        SourceTree.resolve("docs/guides/topic-to-search.md")))
                        .results()
                        .map(each -> each.group(1))
                        .toList();
        String script =
                String.join(
                        "\n",
                        "set -e",
                        "export TAFFRAIL_HTTP=%s TAFFRAIL_BROKERS=%s"
                                .formatted(node.httpUrl(), node.bootstrapServers()),
                        "taffrail() { '%s' \"$@\"; }".formatted(SourceTree.LAUNCHER),
                        blocks.getFirst().lines().findFirst().orElseThrow(),
                        blocks.stream()
                                .filter(each -> each.contains(text))
                                .findFirst()
                                .orElseThrow());
        Program run =
                Program.shell(
                        script.replace("localhost:9200", "localhost:" + search.port)
                                .replace(
                                        "localhost:8080",
                                        URI.create(node.httpUrl()).getAuthority()));
        assertThat(run.exitCode()).as(run.output()).isZero();
        return run.output();
    }

    private static String command(String... words) {
        Program run =
                TaffrailCommand.run(
                        Stream.concat(Stream.of(words), Stream.of("--http", node.httpUrl()))
                                .toArray(String[]::new));
        assertThat(run.exitCode()).as(run.output()).isZero();
        return run.output();
    }

    /** A topic, a webhook and an index of that name. */
    private static void index(String name, String id, String... options) {
        command("topic", "create", name, "-b", node.bootstrapServers());
        String url = "http://localhost:%d/%s/_doc/%s".formatted(search.port, name, id);
        command(
                Stream.concat(
                                Stream.of("webhook", "set", name, name, url, "--body", "value"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private static void produce(String topic, int records) {
        for (int n = 0; n < records; n++) {
            var _ =
                    producer.send(
                            new ProducerRecord<>(
                                    topic,
                                    "order-" + n % KEYS,
                                    "{\"item\":\"cup\",\"total\":" + n + "}"));
        }
        producer.flush();
    }

    private static JsonNode get(String path) {
        return JsonMapper.shared().readTree(search.get(path).output());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInSameThread()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(assertion);
    }

    private static void awaitDocuments(String index, int count) {
        eventually(() ->
                assertThat(get("/" + index + "/_count").path("count").asInt(0)).isEqualTo(count));
    }

    private static void awaitField(String path, String pointer, int value) {
        eventually(() -> assertThat(get(path).at(pointer).asInt(-1)).isEqualTo(value));
    }

    private static JsonNode queue(String topic, String webhook) {
        return JsonMapper.shared()
                .readTree(command("webhook", "describe", topic, webhook, "--format", "json"))
                .get("queue");
    }

    @Test
    void eachRecordIsOneDocumentThroughRepetitionsAndAnOutage() throws Exception {
        assertThat(runBlock("mappings")).contains("\"acknowledged\":true");
        runBlock("webhook set");
        awaitDocuments("orders", 1);
        assertThat(runBlock("_search"))
                .contains("\"_id\":\"0-0\"", "{\"item\":\"blue kettle\",\"total\":39.5}");
        eventually(() -> assertThat(queue("orders", "search").get("accepted").asInt()).isOne());
        assertThat(runBlock("webhook record")).contains("was delivered");

        runBlock("webhook replay");
        eventually(() ->
                assertThat(get("/orders/_doc/0-0").path("_version").asInt(0)).isGreaterThan(1));

        produce("orders", 5_000);
        eventually(() ->
                assertThat(queue("orders", "search").get("accepted").asInt()).isGreaterThan(100));
        search.kill();
        produce("orders", 1_000);
        eventually(() ->
                assertThat(command("webhook", "describe", "orders", "search"))
                        .contains("state: probing"));
        search.start();

        awaitDocuments("orders", 6_001);
        command("webhook", "replay", "orders", "search", "--since", "1h");
        eventually(() ->
                assertThat(get("/orders/_doc/0-6000").path("_version").asInt(0)).isGreaterThan(1));
        eventually(() ->
                assertThat(
                                Stream.of(
                                                "ready",
                                                "in_flight",
                                                "delayed",
                                                "blocked",
                                                "dead_lettered")
                                        .map(queue("orders", "search")::get))
                        .allMatch(count -> count.asInt() == 0));
        search.get("/orders/_refresh");
        assertThat(get("/orders/_count").path("count").asInt()).isEqualTo(6_001);
    }

    @Test
    void aKeyHasItsLatestValueAndAFilterPassesOverTombstones() throws Exception {
        index("latest", "{key}", "--filter", "/item!=\"\"");
        producer.send(new ProducerRecord<>("latest", "order-7", null)).get();
        producer.send(new ProducerRecord<>("latest", "zoë/1 ?", "{\"item\":\"cup\",\"total\":1}"))
                .get();
        produce("latest", 3 * KEYS);

        awaitField("/latest/_doc/order-7", "/_source/total", 2 * KEYS + 7);
        awaitField("/latest/_doc/zo%C3%AB%2F1%20%3F", "/_source/total", 1);
        awaitDocuments("latest", KEYS + 1);
    }

    @Test
    void aRejectedRecordIsDeadLetteredAndItsKeyContinues() throws Exception {
        index(
                "rejected",
                "{id}",
                "-c",
                "share.delivery.count.limit=2",
                "-c",
                "share.retry.backoff.ms=10");
        for (String value :
                new String[] {
                    "{\"total\":1}", "{\"total\":\"many\"}", null, "text", "{\"total\":2}"
                }) {
            producer.send(new ProducerRecord<>("rejected", "k", value)).get();
        }

        awaitDocuments("rejected", 2);
        assertThat(queue("rejected", "rejected").get("dead_lettered").asInt()).isEqualTo(3);
        eventually(() ->
                assertThat(command("webhook", "record", "rejected", "rejected", "0", "1"))
                        .contains("dead letters", "400"));
        command("webhook", "resend", "rejected", "rejected", "0", "0");
        eventually(() ->
                assertThat(queue("rejected", "rejected").get("accepted").asInt()).isEqualTo(3));
        search.get("/rejected/_refresh");
        assertThat(get("/rejected/_count").path("count").asInt()).isEqualTo(2);
    }

    /** Prints the rates that the guide reports. The first three rounds warm both servers up. */
    @Test
    void aBacklogIsIndexed() {
        int records = 30_000;
        index("backlog", "{partition}-{offset}");
        for (int round = 1; round <= 6; round++) {
            command("queue", "pause", "backlog", "webhook:backlog:backlog");
            produce("backlog", records);
            command("queue", "resume", "backlog", "webhook:backlog:backlog");
            long start = System.nanoTime();
            awaitField(
                    "/backlog/_stats/indexing",
                    "/_all/primaries/indexing/index_total",
                    round * records);
            System.out.printf(
                    "round %d: %.0f records/s%n",
                    round, records * 1e9 / (System.nanoTime() - start));
        }
        awaitDocuments("backlog", 6 * records);
    }
}
