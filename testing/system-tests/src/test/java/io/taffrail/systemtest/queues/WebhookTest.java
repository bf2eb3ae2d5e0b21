package io.taffrail.systemtest.queues;

import static io.taffrail.systemtest.queues.WebhookReceiver.status;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.queues.WebhookReceiver.Request;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Webhooks of a node with ACLs. Each test has a topic, a webhook and a path of the same name. */
@Tag("system")
class WebhookTest {

    private static final String ADMIN = SecuredNode.ADMIN;
    private static final String V3 = "/v3/clusters/local";
    private static final String QUICK =
            ",'configs':{'share.retry.backoff.ms':10,'share.delivery.count.limit':2}";
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "offsets.topic.num.partitions", "1",
                    "share.coordinator.state.topic.num.partitions", "1",
                    "listener.security.protocol.map", "KAFKA:SASL_PLAINTEXT",
                    "sasl.enabled.mechanisms", "SCRAM-SHA-512",
                    "authorizer.class.name",
                            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                    "super.users", "User:" + ADMIN);

    @TempDir private static Path directory;
    private static WebhookReceiver receiver;
    private static WebhookReceiver stoppable;
    private static Standalone node;
    private static HttpClient client;

    @BeforeAll
    static void start() throws Exception {
        receiver = new WebhookReceiver();
        stoppable = new WebhookReceiver();
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        System.setProperty(AllowList.SETTING, receiver.origin() + "," + stoppable.origin());
        node = SecuredNode.start(directory.resolve("data"), SETTINGS, _ -> {});
    }

    @AfterAll
    static void stop() {
        System.clearProperty(AllowList.SETTING);
        client.shutdownNow();
        receiver.close();
        stoppable.close();
        node.close();
    }

    /** In the body, ' stands for ". */
    private static JsonNode callAs(String user, int status, String route, String body) {
        String[] words = route.split(" ");
        String credentials =
                Base64.getEncoder()
                        .encodeToString((user + ":" + SecuredNode.PASSWORD).getBytes(UTF_8));
        HttpResponse<String> response =
                client.sendAsync(
                                HttpRequest.newBuilder(URI.create(node.httpUrl() + words[1]))
                                        .header("Authorization", "Basic " + credentials)
                                        .header("Content-Type", "application/json")
                                        .method(
                                                words[0],
                                                BodyPublishers.ofString(body.replace('\'', '"')))
                                        .build(),
                                BodyHandlers.ofString())
                        .join();
        assertThat(response.statusCode()).as("%s: %s", route, response.body()).isEqualTo(status);
        return JsonMapper.shared().readTree(response.body());
    }

    private static JsonNode call(int status, String route, String body) {
        return callAs(ADMIN, status, route, body);
    }

    private static JsonNode get(String path) {
        return call(200, "GET " + path, "");
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(assertion);
    }

    private static void topic(String name, String... values) {
        call(201, "POST " + V3 + "/topics", "{'topic_name':'" + name + "','partitions_count':1}");
        Stream.of(values).forEach(value -> produce(name, value));
    }

    private static void produce(String name, String value) {
        call(201, "POST /topics/" + name + "/records", "'" + value + "'");
    }

    private static String hook(String name) {
        return "/topics/" + name + "/webhooks/" + name;
    }

    private static String group(String name) {
        return "webhook:" + name + ":" + name;
    }

    private static String queue(String name) {
        return "/topics/" + name + "/queues/" + group(name);
    }

    private static String body(String name, String moreFields) {
        return "{'url':'" + receiver.origin() + "/" + name + "'" + moreFields + "}";
    }

    /** Returns the secret. */
    private static String create(String name, String moreFields) {
        return call(201, "PUT " + hook(name), body(name, moreFields)).get("secret").asString();
    }

    private static void awaitField(String name, String pointer, Object value) {
        eventually(() -> {
            JsonNode webhook = get(hook(name));
            assertThat(webhook.at(pointer).asString(""))
                    .as("%s", webhook)
                    .isEqualTo(value.toString());
        });
    }

    private static List<String> values(String name) {
        return receiver.requests(name).stream().map(Request::value).toList();
    }

    private static Request deliver(String name, String value) {
        produce(name, value);
        eventually(() -> assertThat(values(name)).contains(value));
        return receiver.requests(name).getLast();
    }

    @Test
    @Tag("smoke")
    void aRecordIsSignedAndItsHeadersStayInTheBody() {
        topic("signed");
        String secret = create("signed", "");
        call(
                200,
                "POST /topics/signed/records?mode=record",
                "{'key':'k','value':'größe','headers':{'webhook-id':'x','X-A':'1\\r\\nX-B: 2'}}");

        awaitField("signed", "/queue/accepted", 1);
        Request request = receiver.requests("signed").getFirst();
        assertThat(request.isSignedWith(secret)).isTrue();
        assertThat(new Request(request.headers(), request.body() + " ").isSignedWith(secret))
                .isFalse();
        assertThat(request.json()).isEqualTo(get("/topics/signed/partitions/0/records/0"));
        assertThat(request.headers().get("webhook-id"))
                .singleElement()
                .asString()
                .matches("msg_[0-9a-f]{32}_0_0");
        assertThat(request.headers().keySet()).noneMatch(name -> name.startsWith("X-"));
        assertThat(get(hook("signed") + "/attempts").at("/attempts/0/status").asInt())
                .isEqualTo(204);
    }

    @Test
    void aRotatedSecretSignsDuringTheOverlapAndNoSecretCanBeRead() {
        topic("rotated");
        String first = create("rotated", "");
        String second =
                call(200, "POST " + hook("rotated") + "/rotate", "").get("secret").asString();
        Request during = deliver("rotated", "a");
        String third = "whsec_" + Base64.getEncoder().encodeToString(new byte[24]);
        call(
                200,
                "POST " + hook("rotated") + "/rotate",
                "{'overlap_ms':0,'secret':'" + third + "'}");
        Request after = deliver("rotated", "b");

        assertThat(Stream.of(first, second, third).map(during::isSignedWith))
                .containsExactly(true, true, false);
        assertThat(Stream.of(first, second, third).map(after::isSignedWith))
                .containsExactly(false, false, true);
        eventually(() ->
                assertThat(get("/controller/v1/events").toString())
                        .contains("WEBHOOK_SECRET_ROTATED"));
        assertThat(
                        Stream.of(
                                        get(hook("rotated")),
                                        get("/topics/*/webhooks"),
                                        get("/controller/v1/events"),
                                        get("/controller/v1/configs"),
                                        call(200, "PUT " + hook("rotated"), body("rotated", "")),
                                        call(
                                                200,
                                                "POST " + hook("rotated") + "/rotate?dry_run",
                                                ""))
                                .map(JsonNode::toString))
                .noneMatch(text -> text.contains("whsec_"));
        assertThat(get("/controller/v1/events").toString()).doesNotContain(receiver.origin() + "/");
    }

    @Test
    void theDefaultDeadLetterTopicGetsNoCopiesFromAnEarlierSetting() throws Exception {
        topic("leftover");
        String copy = "errors.deadletterqueue.copy.record.enable";
        try (var fixture = new QueueFixture(QueueApiTest.kafka(node), group("leftover"))) {
            fixture.set(copy + "=true");
        }

        create("leftover", "");

        assertThat(get(queue("leftover")).get("configs").get(copy).asString()).isEqualTo("false");
    }

    @Test
    void nullRestoresTheDefaultsOfAWebhook() {
        topic("restored");
        create("restored", "");
        JsonNode defaults = get(queue("restored")).get("configs");
        String removals =
                "'configs':{'share.delivery.count.limit':null,'share.retry.backoff.ms':null,"
                        + "'share.retry.backoff.max.ms':null,'share.ordering':null,"
                        + "'share.isolation.level':null,'errors.deadletterqueue.topic.name':null}";

        call(200, "PUT " + hook("restored"), body("restored", "," + removals));
        assertThat(get(queue("restored")).get("configs")).isEqualTo(defaults);

        call(200, "PUT " + queue("restored"), "{'configs':{'share.delivery.count.limit':3}}");
        call(200, "PUT " + queue("restored"), "{" + removals + "}");
        assertThat(get(queue("restored")).get("configs")).isEqualTo(defaults);
    }

    @Test
    @Tag("smoke")
    void aBadRecordIsDeadLetteredAndRedrivenWhileItsKeyWaits() {
        topic("poison");
        receiver.on(
                "poison",
                (request, exchange) ->
                        status(request.value().equals("bad") ? 500 : 200)
                                .respond(request, exchange));
        Stream.of("bad", "next")
                .forEach(
                        value -> call(201, "POST /topics/poison/records?key=k", "'" + value + "'"));
        create("poison", QUICK);

        awaitField("poison", "/queue/accepted", 1);
        assertThat(values("poison")).containsExactly("bad", "bad", "next");
        assertThat(get("/topics/dlq.webhooks/records?from=earliest").toString())
                .contains(group("poison"), "status 500");

        receiver.on("poison", status(200));
        assertThat(call(200, "POST " + queue("poison") + "/redrive", "").get("redriven").asInt())
                .isOne();
        awaitField("poison", "/queue/accepted", 2);
    }

    @Test
    void consecutiveInvalidRecordsDoNotBlockTheirKey() {
        topic("malformed");
        receiver.on(
                "malformed",
                (request, exchange) ->
                        status(request.body().contains("good") ? 200 : 400)
                                .respond(request, exchange));
        Stream.of("bad", "bad", "good")
                .forEach(value ->
                        call(201, "POST /topics/malformed/records?key=k", "'" + value + "'"));
        create("malformed", QUICK);

        awaitField("malformed", "/queue/accepted", 1);
        awaitField("malformed", "/queue/dead_lettered", 2);
    }

    @Test
    void withoutALimitOfItsOwnOnlyAServerErrorGetsMoreThanTenAttempts() {
        topic("extended", "500", "404");
        receiver.on(
                "extended",
                (request, exchange) ->
                        status(Integer.parseInt(request.value())).respond(request, exchange));
        create("extended", ",'configs':{'share.retry.backoff.ms':0}");

        awaitField("extended", "/queue/dead_lettered", 2);
        assertThat(values("extended")).filteredOn("404"::equals).hasSize(10);
        assertThat(values("extended")).filteredOn("500"::equals).hasSize(100);
        assertThat(get(hook("extended")).get("state").asString()).isEqualTo("active");
        assertThat(get(hook("extended")).get("problem").asString()).contains("500", "offset 0");
    }

    @Test
    void anOutageDeadLettersNothing() throws Exception {
        topic("outage", IntStream.range(0, 10).mapToObj(i -> "v" + i).toArray(String[]::new));
        stoppable.close();
        call(
                201,
                "PUT " + hook("outage"),
                "{'url':'" + stoppable.origin() + "/outage'" + QUICK + "}");
        awaitField("outage", "/state", "probing");
        assertThat(get(hook("outage") + "/attempts").at("/attempts/0/outcome").asString())
                .isEqualTo("unreachable");

        stoppable.on("outage", status(502));
        stoppable.start();
        eventually(() -> assertThat(stoppable.requests("outage")).hasSizeGreaterThan(3));
        stoppable.on("outage", status(200));

        awaitField("outage", "/queue/accepted", 10);
        assertThat(get(hook("outage")).get("state").asString()).isEqualTo("active");
    }

    @Test
    void aRetryEndsALongBackoff() {
        topic("repaired", "a");
        receiver.on("repaired", status(500));
        create(
                "repaired",
                ",'configs':{'share.retry.backoff.ms':600000,'share.retry.backoff.max.ms':600000}");
        eventually(() ->
                assertThat(get(hook("repaired")).path("failing_record").has("next_attempt"))
                        .isTrue());
        JsonNode failing = get(hook("repaired")).get("failing_record");
        assertThat(
                        Duration.between(
                                Instant.parse(failing.get("since").asString()),
                                Instant.parse(failing.get("next_attempt").asString())))
                .isBetween(Duration.ofMinutes(4), Duration.ofMinutes(16));

        call(200, "PUT " + hook("repaired"), body("repaired", ",'concurrency':3"));
        assertThat(get(hook("repaired")).path("failing_record").path("since"))
                .isEqualTo(failing.get("since"));

        receiver.on("repaired", status(204));
        call(204, "POST " + hook("repaired") + "/retry", "");

        awaitField("repaired", "/queue/accepted", 1);
        assertThat(values("repaired")).containsExactly("a", "a");
        call(204, "POST " + queue("repaired") + "/retry", "");
        call(404, "POST /topics/repaired/queues/missing/retry", "");
        call(404, "POST /topics/repaired/webhooks/missing/retry", "");
    }

    @Test
    void aRetryEndsTheSlowdownThatTheReceiverAskedFor() {
        topic("slowed", "a");
        receiver.on(
                "slowed",
                (request, exchange) -> {
                    exchange.getResponseHeaders().add("Retry-After", "600");
                    status(503).respond(request, exchange);
                });
        create("slowed", "");
        awaitField("slowed", "/state", "probing");
        produce("slowed", "b");

        receiver.on("slowed", status(204));
        call(204, "POST " + hook("slowed") + "/retry", "");

        awaitField("slowed", "/queue/accepted", 2);
        awaitField("slowed", "/state", "active");
    }

    @Test
    void aHangingEndpointDoesNotDelayAnotherOnTheSameHost() {
        topic("hanging", IntStream.range(0, 10).mapToObj(i -> "v" + i).toArray(String[]::new));
        receiver.on("hanging", (_, _) -> {});
        create("hanging", ",'concurrency':2");
        eventually(() -> assertThat(values("hanging")).hasSize(2));

        call(201, "PUT /topics/hanging/webhooks/healthy", body("healthy", ""));

        eventually(() -> assertThat(values("healthy")).hasSize(10));
        assertThat(get(hook("hanging")).at("/queue/accepted").asInt()).isZero();
        call(204, "DELETE " + hook("hanging"), "");
    }

    @Test
    void aRedirectIsNotFollowedAndAnEndlessResponseIsNotRead() {
        topic("odd");
        create("odd", "");
        receiver.on(
                "odd",
                (request, exchange) -> {
                    exchange.getResponseHeaders().set("Location", receiver.origin() + "/moved");
                    status(307).respond(request, exchange);
                });
        assertThat(call(200, "POST " + hook("odd") + "/test", "").get("outcome").asString())
                .isEqualTo("failed");
        assertThat(receiver.requests("moved")).isEmpty();

        receiver.on(
                "odd",
                (_, exchange) -> {
                    exchange.sendResponseHeaders(200, 0);
                    while (true) {
                        exchange.getResponseBody().write("x".repeat(4_096).getBytes(UTF_8));
                    }
                });
        JsonNode attempt = call(200, "POST " + hook("odd") + "/test", "");
        assertThat(attempt.get("outcome").asString()).isEqualTo("delivered");
        assertThat(attempt.get("response").asString()).hasSize(200);
        assertThat(attempt.get("duration_ms").asInt()).isLessThan(15_000);
    }

    @Test
    void status410PausesTheWebhookUntilItsQueueIsResumed() {
        topic("gone", "a");
        receiver.on("gone", status(410));
        create("gone", QUICK);
        awaitField("gone", "/state", "paused");
        assertThat(get(hook("gone")).get("problem").asString()).contains("410");

        receiver.on("gone", status(200));
        call(200, "PUT " + queue("gone"), "{'configs':{'share.paused':false}}");

        awaitField("gone", "/queue/accepted", 1);
    }

    @Test
    void aWebhookContinuesAfterARestartAndWithARecreatedTopic() throws Exception {
        topic("lasting");
        String secret = create("lasting", "");
        Request first = deliver("lasting", "a");
        awaitField("lasting", "/queue/accepted", 1);

        node.close();
        node =
                Standalone.start(
                        new UpOptions(directory.resolve("data"), 0, 0, "127.0.0.1", SETTINGS));
        assertThat(deliver("lasting", "b").isSignedWith(secret)).isTrue();
        awaitField("lasting", "/queue/accepted", 2);

        call(204, "DELETE " + V3 + "/topics/lasting", "");
        awaitField("lasting", "/state", "blocked");
        topic("lasting");
        Request again = deliver("lasting", "c");

        assertThat(values("lasting")).containsExactly("a", "b", "c");
        assertThat(again.headers().get("webhook-id"))
                .isNotEqualTo(first.headers().get("webhook-id"));
        call(204, "DELETE " + V3 + "/topics/lasting", "");
        call(204, "DELETE " + hook("lasting"), "");
    }

    @Test
    void deletingRemovesTheProgressAndTheSettings() {
        topic("deleted", "a");
        create("deleted", QUICK);
        awaitField("deleted", "/queue/accepted", 1);

        call(204, "DELETE " + hook("deleted"), "");

        call(404, "GET " + hook("deleted"), "");
        assertThat(get("/topics/deleted/queues").get("queues")).isEmpty();
        create("deleted", ",'configs':{'share.auto.offset.reset':'latest'}");
        deliver("deleted", "b");
        assertThat(values("deleted")).containsExactly("a", "b");
        assertThat(get(hook("deleted")).at("/queue/configs/share.delivery.count.limit").asInt())
                .isEqualTo(10);
    }

    @Test
    void aWebhookThatStartedAtTheEndSkipsNothingInARecreatedTopic() {
        topic("recreated", "old");
        create("recreated", ",'configs':{'share.auto.offset.reset':'latest'}");
        deliver("recreated", "a");

        call(200, "PUT " + queue("recreated"), "{'configs':{'share.paused':true}}");
        call(204, "DELETE " + V3 + "/topics/recreated", "");
        awaitField("recreated", "/state", "blocked");
        topic("recreated", "b");
        call(201, "PUT " + queue("recreated"), "{'configs':{'share.paused':false}}");

        eventually(() -> assertThat(values("recreated")).containsExactly("a", "b"));
    }

    @Test
    void theQueueOfAWebhookCannotBeDeletedWithoutIt() {
        topic("kept", "a");
        create("kept", "");
        awaitField("kept", "/queue/accepted", 1);

        assertThat(call(409, "DELETE " + queue("kept") + "?dry_run", "").get("detail").asString())
                .contains("delete the webhook");
        call(409, "DELETE " + queue("kept"), "");

        deliver("kept", "b");
        assertThat(values("kept")).containsExactly("a", "b");
    }

    @Test
    void aChangeDoesNotCancelTheRequestInFlight() throws Exception {
        var exchange = new CompletableFuture<HttpExchange>();
        topic("changed", "a");
        receiver.on("changed", (_, open) -> exchange.complete(open));
        create("changed", "");
        eventually(() -> assertThat(exchange).isDone());

        call(200, "PUT " + hook("changed"), body("changed", ",'concurrency':8"));

        await().during(Duration.ofSeconds(3)).until(() -> values("changed").size() == 1);
        exchange.join().sendResponseHeaders(204, -1);
        awaitField("changed", "/queue/accepted", 1);
    }

    @Test
    void aMissingDeadLetterTopicIsTheWebhooksProblem() {
        topic("undeliverable");
        receiver.on("undeliverable", status(400));
        create(
                "undeliverable",
                QUICK.replace("}", ",'errors.deadletterqueue.topic.name':'dlq.missing'}"));
        produce("undeliverable", "bad");

        eventually(() ->
                assertThat(
                                get("/topics/undeliverable/webhooks")
                                        .at("/webhooks/0/problem")
                                        .asString(""))
                        .contains("dlq.missing does not exist"));
    }

    @Test
    void theTopicThatRecordsDeliveriesCannotHaveAWebhook() {
        topic("loop");
        create("loop", "");

        assertThat(
                        call(400, "PUT /topics/__share_group_state/webhooks/loop", body("loop", ""))
                                .get("detail")
                                .asString())
                .contains("each delivery writes a record");
    }

    private static void allow(String user, String operation, String type, String resource) {
        call(
                201,
                "POST " + V3 + "/acls",
                "{'resource_type':'%s','resource_name':'%s','pattern_type':'LITERAL','principal':'User:%s','host':'*','operation':'%s','permission':'ALLOW'}"
                        .formatted(type, resource, user, operation));
    }

    @Test
    void deliveryNeedsTheCreatorsPermissionsAtAllTimes() {
        String put = "PUT " + hook("guarded");
        topic("guarded");
        for (String user : List.of("ada", "viewer")) {
            call(
                    204,
                    "PUT " + V3 + "/users/" + user,
                    "{'password':'" + SecuredNode.PASSWORD + "'}");
        }
        allow("ada", "READ", "TOPIC", "guarded");
        callAs("ada", 403, put, body("guarded", ""));
        allow("ada", "READ", "GROUP", group("guarded"));
        callAs("ada", 403, put, body("guarded", QUICK));
        callAs("ada", 201, put, body("guarded", ""));
        deliver("guarded", "a");

        assertThat(callAs("viewer", 200, "GET /topics/*/webhooks", "").get("webhooks")).isEmpty();
        allow("viewer", "DESCRIBE", "TOPIC", "guarded");
        allow("viewer", "DESCRIBE", "GROUP", group("guarded"));
        assertThat(callAs("viewer", 200, "GET " + hook("guarded"), "").get("url").asString())
                .isEqualTo(receiver.origin());
        callAs("viewer", 403, "GET " + hook("guarded") + "/attempts", "");

        call(
                200,
                "DELETE "
                        + V3
                        + "/acls?principal=User:ada&resource_type=TOPIC&resource_name=guarded&pattern_type=LITERAL&host=*&operation=READ&permission=ALLOW",
                "");
        awaitField("guarded", "/state", "blocked");
        produce("guarded", "b");
        await().during(Duration.ofMillis(600)).until(() -> values("guarded").size() == 1);
        allow("ada", "READ", "TOPIC", "guarded");
        awaitField("guarded", "/queue/accepted", 2);

        call(204, "DELETE " + V3 + "/users/ada", "");
        eventually(() ->
                assertThat(get(hook("guarded")).path("problem").asString(""))
                        .contains("User:ada was deleted"));
    }

    @Test
    void invalidRequestsNameTheRemedyAndCreateNothing() throws Exception {
        topic("invalid");
        try (var unlisted = new WebhookReceiver()) {
            Map.of(
                            "{'url':'" + unlisted.origin() + "'}",
                            AllowList.SETTING,
                            "",
                            "\"url\" is missing",
                            "{'url':'orders'}",
                            "http or https",
                            body("invalid", ",'secret':'hunter2'"),
                            "whsec_",
                            body("invalid", ",'secret':'whsec_" + "A".repeat(43) + "'"),
                            "padding",
                            body("invalid", ",'concurrency':0"),
                            "1 to 256",
                            body("invalid", ",'heders':{}"),
                            "Unrecognized field: heders",
                            body("invalid", ",'configs':{'share.ordering':'all'}"),
                            "share.ordering")
                    .forEach((body, remedy) ->
                            assertThat(
                                            call(400, "PUT " + hook("invalid"), body)
                                                    .get("detail")
                                                    .asString())
                                    .contains(remedy)
                                    .doesNotContain("hunter2"));
        }
        call(400, "PUT /topics/invalid/webhooks/a:b", body("invalid", ""));
        call(404, "PUT " + hook("missing"), body("missing", ""));
        assertThat(get("/topics/invalid/webhooks").get("webhooks")).isEmpty();
    }

    @Test
    void theCommandLineCreatesTestsAndListsWebhooks() throws Exception {
        topic("cli");
        Files.writeString(
                directory.resolve("admin.properties"),
                """
                security.protocol=SASL_PLAINTEXT
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="%s";
                """
                        .formatted(ADMIN, SecuredNode.PASSWORD));

        String secret =
                command("set cli cli " + receiver.origin() + "/cli")
                        .output()
                        .split("secret: ")[1]
                        .strip();

        assertThat(command("test cli cli").exitCode()).isZero();
        assertThat(receiver.requests("cli").getFirst().isSignedWith(secret)).isTrue();
        assertThat(receiver.requests("cli").getFirst().json().get("test").asBoolean()).isTrue();
        receiver.on("cli", status(401));
        assertThat(command("test cli cli").exitCode()).isOne();
        assertThat(command("attempts cli cli").output())
                .containsPattern("failed +401")
                .containsPattern("delivered +204");
        assertThat(command("list").output()).containsPattern("cli +cli +active +0");
        assertThat(command("describe cli cli").output()).contains(group("cli"), "dlq.webhooks");
    }

    private static Program command(String words) {
        String line =
                "--command-config %s webhook %s --http %s"
                        .formatted(directory.resolve("admin.properties"), words, node.httpUrl());
        return TaffrailCommand.run(line.split(" "));
    }
}
