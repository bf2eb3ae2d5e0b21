package io.taffrail.systemtest.mirror;

import static io.taffrail.systemtest.mirror.Clients.fails;
import static io.taffrail.systemtest.mirror.Clients.succeeds;
import static io.taffrail.systemtest.queues.WebhookReceiver.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.queues.WebhookReceiver;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Targets, headers, filters, rate limits and the backlog of a failing target reach restored
 * clusters and standbys.
 */
@Tag("system")
@Tag("swarm")
@Tag("copies")
class CopiedTargetsTest {

    private static final String CUSTOMERS = "/topics/orders/webhooks/customers";
    private static final String INDEX = "/topics/orders/webhooks/index";
    private static final String TARGETS = "__targets.orders";
    private static final String DELIVERIES = "__deliveries.orders";
    private static final List<String> KEYS = List.of("healthy", "failing", "gone");
    private static final int COUNT = 60;

    @TempDir Path directory;
    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, String> secrets = new HashMap<>();
    private WebhookReceiver receiver;
    private Standalone firstNode;
    private Standalone secondNode;
    private Clients first;
    private Clients second;

    @BeforeEach
    void start() throws Exception {
        receiver = new WebhookReceiver();
        System.setProperty(AllowList.SETTING, receiver.origin());
        firstNode = node("first");
        secondNode = node("second");
        first = new Clients(firstNode.bootstrapServers());
        second = new Clients(secondNode.bootstrapServers());
        first.create("orders", 1);
        call(
                firstNode,
                "PUT " + CUSTOMERS,
                "{'targets':true,'filter':'/n>=1','rate_limit':500,'configs':{'share.retry.backoff.ms':200,'share.retry.backoff.max.ms':200}}");
        KEYS.forEach(key ->
                put(CUSTOMERS + "/targets/" + key, key, "'rate_limit':400,'filter':'/n<1000'"));
        put(INDEX, "index", "'body':'value','filter':'/n>=1000'");
        receiver.on("failing", status(500));
        receiver.on("gone", status(410));
        produce(firstNode, 0, COUNT);
        awaitField(firstNode, CUSTOMERS, "/queue/accepted", COUNT - 1);
        awaitField(firstNode, CUSTOMERS, "/target_counts", "{'total':3,'failing':1,'disabled':1}");
        awaitField(
                firstNode,
                CUSTOMERS + "/records/0/" + (3 * COUNT - 1),
                "/state",
                "'target_disabled'");
    }

    private Standalone node(String name) throws Exception {
        return Standalone.start(
                new UpOptions(
                        directory.resolve(name),
                        0,
                        0,
                        "127.0.0.1",
                        Map.of("log.retention.check.interval.ms", "200")));
    }

    @AfterEach
    void stop() {
        System.clearProperty(AllowList.SETTING);
        http.shutdownNow();
        first.close();
        second.close();
        firstNode.close();
        secondNode.close();
        receiver.close();
    }

    @Test
    void aRestoredClusterContinuesEachTarget() throws Exception {
        String backups = "file://" + directory.resolve("backups");
        String key =
                Files.writeString(directory.resolve("key"), "a key of more than sixteen characters")
                        .toString();
        long deliveriesStart = expireDeliveries();
        assertThat(fails(run(first, "backup", "create", backups))).contains("--key-file");
        succeeds(run(first, "backup", "create", backups, "--topic", "orders", "--key-file", key));
        call(firstNode, "DELETE " + CUSTOMERS, "");

        succeeds(run(second, "restore", backups, "--key-file", key));
        succeeds(run(second, "restore", backups, "--topic", "orders", "--as", "copy"));

        assertThat(topics(first)).doesNotContain(TARGETS);
        assertThat(topics(second)).contains("__deliveries.copy").doesNotContain("__targets.copy");
        assertThat(startOf(second, DELIVERIES)).isGreaterThanOrEqualTo(deliveriesStart);
        for (String name : List.of("customers", "index")) {
            succeeds(
                    run(
                            second,
                            "queue",
                            "resume",
                            "orders",
                            "webhook:orders:" + name,
                            "--http",
                            secondNode.httpUrl()));
        }
        assertContinuesInSecond();
    }

    @Test
    void aPromotedStandbyContinuesEachTarget() throws Exception {
        try (var _ = mirror()) {
            soon().until(() -> second.table(TARGETS).size() == 1 + KEYS.size());
            long deliveriesStart = expireDeliveries();
            soon().until(() -> startOf(second, DELIVERIES) >= deliveriesStart);

            // The failing target keeps adding attempts to the log of deliveries.
            succeeds(second.mirror("promote", "--source", first.servers, "--idle", "1s"));
            assertContinuesInSecond();
            succeeds(second.mirror("promote", "--source", first.servers));
        }
    }

    @Test
    void aStandbyFollowsItsPrimaryAgainAfterADrill() throws Exception {
        first.create("other", 1);
        try (var _ = mirror()) {
            awaitField(secondNode, CUSTOMERS, "/targets", true);
            soon().until(() -> second.table(TARGETS).size() == 1 + KEYS.size());
            succeeds(second.mirror("promote", "--force", "--topics", "orders"));
            awaitField(secondNode, CUSTOMERS + "/targets/gone", "/state", "'disabled'");
            assertThatThrownBy(() -> delete(second, TARGETS))
                    .hasMessageContaining("delete the webhook instead");
        }
        delete(second, "orders");

        try (var mirror = mirror("--topics", "orders,other")) {
            soon().until(() -> second.setting("orders", "mirror.in.progress").equals("true"));
            soon().untilAsserted(() ->
                    assertThat(mirror.output())
                            .contains(TARGETS + " is not copied", "delete it in the target"));
            delete(second, TARGETS);
            for (String topic : List.of(TARGETS, DELIVERIES)) {
                soon().until(() -> second.setting(topic, "mirror.in.progress").equals("true"));
            }
            call(firstNode, "DELETE " + CUSTOMERS, "");
            soon().until(() -> !topics(second).contains(TARGETS));
        }
    }

    @Test
    void clientsCanOnlyReadTheTopicsOfWebhooks() throws Exception {
        first.create("other", 1);
        assertThatThrownBy(() -> first.create("__targets.other", 1))
                .hasMessageContaining("only gateways");
        assertThat(send(firstNode, "POST /topics/__deliveries.other/records", "1").body())
                .contains("only gateways");
        try (var producer = first.producer()) {
            for (String topic : List.of(TARGETS, DELIVERIES)) {
                assertThatThrownBy(() -> producer.send(new ProducerRecord<>(topic, "k", "v")).get())
                        .hasCauseInstanceOf(InvalidTopicException.class);
                assertThatThrownBy(() -> first.purge(topic, 1))
                        .hasCauseInstanceOf(InvalidTopicException.class);
            }
        }
        assertThat(first.admin.listTopics().names().get()).doesNotContain(TARGETS, DELIVERIES);
        assertThat(first.read(DELIVERIES))
                .anyMatch(each -> each.value().contains("target.failing"));
        assertThat(first.read(TARGETS)).noneMatch(each -> each.value().contains("T0KEN"));

        String events = "/topics/" + DELIVERIES + "/webhooks/events";
        put(events, "events", "'filter':'/type=target.recovered'");
        receiver.on("failing", status(204));
        soon().until(() -> !receiver.requests("events").isEmpty());
        assertThat(topics(first)).doesNotContain("__deliveries." + DELIVERIES);
    }

    private void assertContinuesInSecond() {
        awaitField(secondNode, CUSTOMERS, "/target_counts", "{'total':3,'failing':1,'disabled':1}");
        awaitField(secondNode, CUSTOMERS, "/rate_limit", 500);
        awaitField(secondNode, CUSTOMERS + "/targets/healthy", "/rate_limit", 400);
        produce(secondNode, 0, 1);
        produce(secondNode, 1_000, 1_001);
        produce(secondNode, COUNT, COUNT + 2);

        for (String key : List.of("failing", "gone")) {
            receiver.on(key, status(204));
            call(secondNode, "POST " + CUSTOMERS + "/targets/" + key + "/resume", "");
        }

        List<Integer> all = IntStream.range(1, COUNT + 2).boxed().toList();
        for (String key : KEYS) {
            // Only the first record of a broken target is repeated.
            soon().untilAsserted(() ->
                    assertThat(numbers(key).dropWhile(n -> n == 1))
                            .as(key)
                            .isEqualTo(all.subList(1, all.size())));
        }
        soon().untilAsserted(() ->
                assertThat(receiver.requests("index"))
                        .map(each -> each.json().get("n").asInt())
                        .containsExactly(1_000, 1_000, 1_000));
        secrets.forEach((path, secret) ->
                assertThat(receiver.requests(path))
                        .allMatch(each -> each.isSignedWith(secret))
                        .allMatch(each ->
                                each.headers()
                                        .get("Authorization")
                                        .equals(List.of("T0KEN " + path))));
        awaitField(
                secondNode, CUSTOMERS + "/records/0/" + (2 * COUNT - 1), "/state", "'delivered'");
    }

    private Stream<Integer> numbers(String path) {
        return receiver.requests(path).stream().map(each -> each.json().at("/value/n").asInt());
    }

    private void put(String route, String path, String fields) {
        String body =
                "{'url':'%s/%s','headers':{'Authorization':'T0KEN %2$s'},%s}"
                        .formatted(receiver.origin(), path, fields);
        secrets.put(path, call(firstNode, "PUT " + route, body).get("secret").asString());
    }

    private void produce(Standalone node, int from, int to) {
        String values =
                IntStream.range(from, to)
                        .mapToObj(n -> "{'n':" + n + "}")
                        .collect(Collectors.joining(",", "[", "]"));
        KEYS.forEach(
                key -> call(node, "POST /topics/orders/records?mode=array&key=" + key, values));
    }

    /** Returns a log start offset that only retention can cause. */
    private long expireDeliveries() throws Exception {
        succeeds(run(first, "topic", "alter", DELIVERIES, "-c", "retention.ms=1"));
        soon().until(() -> startOf(first, DELIVERIES) > 0);
        succeeds(run(first, "topic", "alter", DELIVERIES, "-c", "retention.ms=3600000"));
        return startOf(first, DELIVERIES);
    }

    private static long startOf(Clients cluster, String topic) throws Exception {
        return cluster.offsets(topic, OffsetSpec.earliest()).get(new TopicPartition(topic, 0));
    }

    private static Set<String> topics(Clients cluster) throws Exception {
        return cluster.admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    }

    private static void delete(Clients cluster, String topic) throws Exception {
        cluster.admin.deleteTopics(List.of(topic)).all().get();
    }

    private static Program run(Clients cluster, String... words) {
        return TaffrailCommand.run(
                Stream.concat(Stream.of(words), Stream.of("-b", cluster.servers))
                        .toArray(String[]::new));
    }

    private MirrorProcess mirror(String... options) throws Exception {
        return new MirrorProcess(
                directory,
                Stream.concat(
                                Stream.of("--source", first.servers, "-b", second.servers),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    /** In JSON, ' stands for ". */
    private HttpResponse<String> send(Standalone node, String route, String json) {
        String[] words = route.split(" ");
        var request =
                HttpRequest.newBuilder(URI.create(node.httpUrl() + words[1]))
                        .header("Content-Type", "application/json")
                        .method(words[0], BodyPublishers.ofString(json.replace('\'', '"')));
        return http.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }

    private JsonNode call(Standalone node, String route, String json) {
        HttpResponse<String> response = send(node, route, json);
        assertThat(response.statusCode()).as("%s: %s", route, response.body()).isLessThan(300);
        return JsonMapper.shared().readTree(response.body());
    }

    private void awaitField(Standalone node, String path, String pointer, Object json) {
        soon().untilAsserted(() -> {
            JsonNode whole = call(node, "GET " + path, "");
            assertThat(whole.at(pointer).toString().replaceFirst("\\.0$", ""))
                    .as("%s", whole)
                    .isEqualTo(json.toString().replace('\'', '"'));
        });
    }

    private static ConditionFactory soon() {
        return await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .atMost(Duration.ofSeconds(45));
    }
}
