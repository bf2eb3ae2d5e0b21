package io.taffrail.systemtest.queues;

import static io.taffrail.systemtest.queues.WebhookReceiver.status;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.queues.WebhookReceiver.Request;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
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

/** Targets, filters, headers, rate limits and the routes for support, on a secured node. */
@Tag("system")
class WebhookTargetsTest {

    private static final String V3 = "/v3/clusters/local";
    private static final String QUICK =
            "'configs':{'share.retry.backoff.ms':10,'share.retry.backoff.max.ms':10}";
    private static final String ADMIN =
            "Basic "
                    + Base64.getEncoder()
                            .encodeToString(
                                    (SecuredNode.ADMIN + ":" + SecuredNode.PASSWORD)
                                            .getBytes(UTF_8));
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "offsets.topic.num.partitions", "1",
                    "share.coordinator.state.topic.num.partitions", "1",
                    "listener.security.protocol.map", "KAFKA:SASL_PLAINTEXT",
                    "sasl.enabled.mechanisms", "SCRAM-SHA-512",
                    "authorizer.class.name",
                            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                    "super.users", "User:" + SecuredNode.ADMIN);

    @TempDir private static Path directory;
    private static WebhookReceiver receiver;
    private static Standalone node;
    private static HttpClient client;

    @BeforeAll
    static void start() throws Exception {
        receiver = new WebhookReceiver();
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        System.setProperty(AllowList.SETTING, receiver.origin() + ",https://*.example.com");
        node = SecuredNode.start(directory.resolve("data"), SETTINGS, _ -> {});
    }

    @AfterAll
    static void stop() {
        System.clearProperty(AllowList.SETTING);
        client.shutdownNow();
        receiver.close();
        node.close();
    }

    /** In the body, ' stands for ". */
    private static JsonNode callWith(String authorization, int status, String route, String body) {
        String[] words = route.split(" ");
        HttpResponse<String> response =
                client.sendAsync(
                                HttpRequest.newBuilder(URI.create(node.httpUrl() + words[1]))
                                        .header("Authorization", authorization)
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
        return callWith(ADMIN, status, route, body);
    }

    private static JsonNode get(String path) {
        return call(200, "GET " + path, "");
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(assertion);
    }

    private static void awaitField(String path, String pointer, Object value) {
        eventually(() -> {
            JsonNode json = get(path);
            assertThat(json.at(pointer).asString("")).as("%s", json).isEqualTo(value.toString());
        });
    }

    private static String hook(String topic) {
        return "/topics/" + topic + "/webhooks/w";
    }

    private static String target(String topic, String key) {
        return hook(topic) + "/targets/" + key;
    }

    private static void topic(String name) {
        call(201, "POST " + V3 + "/topics", "{'topic_name':'" + name + "','partitions_count':1}");
    }

    private static void withTargets(String topic, String fields) {
        topic(topic);
        call(201, "PUT " + hook(topic), "{'targets':true," + fields + "}");
    }

    private static String url(String path) {
        return "'url':'" + receiver.origin() + "/" + path + "'";
    }

    /** Returns the secret of a target whose path is {@code TOPIC-KEY}. */
    private static String create(String topic, String key, String moreFields) {
        return call(
                        201,
                        "PUT " + target(topic, key),
                        "{" + url(topic + "-" + key) + moreFields + "}")
                .get("secret")
                .asString();
    }

    private static void produce(String topic, String key, int from, int to) {
        call(
                200,
                "POST /topics/" + topic + "/records?mode=array&key=" + key,
                IntStream.range(from, to)
                        .mapToObj(n -> "{'n':" + n + "}")
                        .collect(Collectors.joining(",", "[", "]")));
    }

    private static List<Integer> numbers(String path) {
        return receiver.requests(path).stream()
                .map(each -> each.json().at("/value/n").asInt())
                .toList();
    }

    private static List<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    private static List<String> events(String topic) {
        return get("/topics/__deliveries." + topic + "/records?from=earliest&filter=key_prefix=")
                .get("records")
                .valueStream()
                .map(each -> each.at("/value/type").asString())
                .filter(type -> type.startsWith("target."))
                .toList();
    }

    @Test
    void eachTargetGetsOnlyItsKeyWithItsSecretFilterAndHeaders() {
        withTargets("own", QUICK);
        String ada = create("own", "ada", ",'headers':{'Authorization':'Bearer T0KEN'}");
        String zoe = create("own", "zo%C3%AB%2F1", ",'filter':'/n>=2'");
        produce("own", "ada", 0, 3);
        produce("own", "nobody", 0, 1);
        produce("own", "zo%C3%AB%2F1", 0, 3);

        awaitField(hook("own"), "/queue/accepted", 4);
        assertThat(numbers("own-ada")).isEqualTo(range(0, 3));
        assertThat(receiver.requests("own-ada"))
                .allMatch(each -> each.isSignedWith(ada) && !each.isSignedWith(zoe))
                .allMatch(each ->
                        each.headers().get("Authorization").equals(List.of("Bearer T0KEN")));
        assertThat(numbers("own-zoë/1")).containsExactly(2);
        assertThat(
                        Stream.of(0, 3, 4)
                                .map(offset ->
                                        get(hook("own") + "/records/0/" + offset)
                                                .get("state")
                                                .asString()))
                .containsExactly("delivered", "no_target", "filtered");
        assertThat(get(target("own", "ada") + "/attempts").get("attempts")).hasSize(3);
        JsonNode first = get(hook("own") + "/targets?limit=1");
        assertThat(first.toString()).contains("Authorization").doesNotContain("T0KEN", ada);
        assertThat(
                        get(hook("own") + "/targets?after=" + first.get("next").asString())
                                .at("/targets/0/key")
                                .asString())
                .isEqualTo("zoë/1");
    }

    @Test
    void noFileHasTheSecretsOfATarget() throws IOException {
        withTargets("sealed", QUICK);
        String secret = create("sealed", "a", ",'headers':{'X-Token':'SEALED-T0KEN'}");

        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file :
                    files.filter(Files::isRegularFile)
                            .filter(each -> each.toString().contains("__targets.sealed"))
                            .toList()) {
                assertThat(new String(Files.readAllBytes(file), UTF_8).contains(secret)).isFalse();
            }
        }
        assertThat(
                        get("/topics/__targets.sealed/records?from=earliest&filter=SEALED")
                                .get("records"))
                .isEmpty();
        assertThat(get("/topics/__targets.sealed/records?from=earliest").get("records"))
                .anyMatch(record -> record.get("value").has("base64"));
    }

    @Test
    void aBrokenTargetDelaysNoOtherAndThenGetsEverythingInOrderAcrossAddedPartitions() {
        withTargets(
                "broken",
                "'configs':{'share.retry.backoff.ms':10,'share.retry.backoff.max.ms':10,'share.partition.max.waiting.records':100,'share.partition.max.record.locks':100}");
        receiver.on("broken-bad", status(404));
        create("broken", "bad", "");
        create("broken", "good", "");
        produce("broken", "bad", 0, 600);
        produce("broken", "good", 0, 20);

        eventually(() -> assertThat(numbers("broken-good")).isEqualTo(range(0, 20)));
        awaitField(target("broken", "bad"), "/state", "failing");
        assertThat(get(hook("broken")).get("state").asString()).isEqualTo("active");
        assertThat(get(hook("broken")).at("/target_counts/failing").asInt()).isOne();
        eventually(() ->
                assertThat(get(hook("broken")).at("/queue/oldest_age_ms").asLong(1_000))
                        .isLessThan(100));
        assertThat(get(hook("broken") + "/records/0/599").get("state").asString())
                .isEqualTo("blocked");
        assertThat(get(hook("broken") + "/records/0/0").at("/history/0/status").asInt())
                .isEqualTo(404);

        call(200, "PATCH " + V3 + "/topics/broken", "{'partitions_count':2}");
        call(201, "POST /topics/broken/records?key=bad&partition=1", "{'n':600}");
        call(200, "PUT " + target("broken", "bad"), "{" + url("broken-moved") + "}");

        eventually(() -> assertThat(numbers("broken-moved")).isEqualTo(range(0, 601)));
        assertThat(numbers("broken-bad")).containsOnly(0);
        eventually(() ->
                assertThat(events("broken")).containsExactly("target.failing", "target.recovered"));
        assertThat(get(hook("broken")).at("/queue/dead_lettered").asInt()).isZero();
    }

    @Test
    void aDisabledTargetHoldsNothingAndGetsWhatItMissedWhenResumed() {
        withTargets("gone", QUICK);
        create("gone", "a", "");
        produce("gone", "a", 0, 2);
        awaitField(hook("gone"), "/queue/accepted", 2);
        receiver.on("gone-a", status(410));
        produce("gone", "a", 2, 100);

        awaitField(hook("gone"), "/queue/partitions/0/start_offset", 100);
        assertThat(get(target("gone", "a")).get("state").asString()).isEqualTo("disabled");
        assertThat(get(hook("gone") + "/records/0/50").get("state").asString())
                .isEqualTo("target_disabled");
        call(400, "POST " + hook("gone") + "/records/0/0/resend", "");
        receiver.on("gone-a", status(204));
        call(200, "POST " + target("gone", "a") + "/resume", "");

        eventually(() ->
                assertThat(numbers("gone-a").stream().skip(3))
                        .containsExactlyElementsOf(range(2, 100)));
        eventually(() ->
                assertThat(events("gone")).containsExactly("target.disabled", "target.recovered"));
    }

    @Test
    void aSkippedRecordIsADeadLetterThatCanBeSentAgainAndAReplayRepeatsOneKey() {
        withTargets("again", QUICK);
        receiver.on(
                "again-a",
                (request, exchange) ->
                        status(request.json().at("/value/n").asInt() == 0 ? 422 : 204)
                                .respond(request, exchange));
        create("again", "a", "");
        create("again", "b", "");
        produce("again", "a", 0, 3);
        produce("again", "b", 0, 3);
        awaitField(target("again", "a"), "/failing_record/offset", 0);

        call(400, "POST " + target("again", "a") + "/skip?partition=0&offset=3", "");
        call(200, "POST " + target("again", "a") + "/skip?partition=0&offset=0", "");
        awaitField(hook("again"), "/queue/accepted", 5);
        awaitField(hook("again") + "/records/0/0", "/state", "dead_lettered");
        receiver.on("again-a", status(204));
        assertThat(
                        call(200, "POST " + hook("again") + "/records/0/0/resend", "")
                                .get("resent")
                                .asBoolean())
                .isTrue();
        awaitField(hook("again") + "/records/0/0", "/state", "delivered");
        assertThat(
                        call(200, "POST /topics/again/queues/webhook:again:w/redrive", "")
                                .get("redriven")
                                .asInt())
                .isZero();

        int ofOther = receiver.requests("again-a").size();
        call(400, "POST " + target("again", "b") + "/replay", "{'since':'2026-01-01T10:00'}");
        call(200, "POST " + target("again", "b") + "/replay", "{'since':'1h'}");
        awaitField(hook("again"), "/queue/accepted", 9);
        assertThat(numbers("again-b")).containsExactly(0, 1, 2, 0, 1, 2);
        assertThat(receiver.requests("again-a")).hasSize(ofOther);

        call(200, "POST " + hook("again") + "/replay", "{'since':'earliest'}");
        awaitField(hook("again"), "/queue/accepted", 15);
    }

    @Test
    void aBrowserTokenManagesOnlyTheTargetOfItsKeyAndOnlyIfItNamesTheWebhook() {
        withTargets("paged", QUICK);
        call(201, "PUT /topics/paged/webhooks/other", "{'targets':true}");
        create("paged", "b", "");
        produce("paged", "b", 0, 1);
        produce("paged", "a", 0, 1);
        String plain =
                "Bearer "
                        + call(201, "POST /tokens", "{'topic':'paged','key':'a'}")
                                .get("token")
                                .asString();
        String token =
                "Bearer "
                        + call(201, "POST /tokens", "{'topic':'paged','key':'a','webhook':'w'}")
                                .get("token")
                                .asString();
        String body = "{" + url("paged-a") + "}";

        call(400, "POST /tokens", "{'topic':'paged','webhook':'w'}");
        callWith(plain, 403, "PUT " + target("paged", "a"), body);
        callWith(token, 201, "PUT " + target("paged", "a"), body);
        callWith(token, 400, "PUT " + target("paged", "a"), "{'url':'http://127.0.0.1:1/'}");
        callWith(token, 200, "GET " + hook("paged") + "/records/0/1", "");
        // A retry affects the records of all keys.
        callWith(token, 403, "POST " + hook("paged") + "/retry", "");
        callWith(token, 403, "POST /topics/paged/queues/webhook:paged:w/retry", "");
        assertThat(callWith(token, 200, "GET " + hook("paged") + "/targets", "").get("targets"))
                .hasSize(1);
        callWith(token, 404, "GET " + hook("paged") + "/records/0/0", "");
        callWith(token, 404, "POST " + hook("paged") + "/records/0/0/resend", "");
        for (String route : List.of("GET ", "PUT ", "DELETE ")) {
            callWith(token, 403, route + target("paged", "b"), route.equals("PUT ") ? body : "");
            callWith(token, 403, route + hook("paged"), route.equals("PUT ") ? "{}" : "");
        }
        for (String action :
                List.of("rotate", "test", "resume", "replay", "skip?partition=0&offset=0")) {
            callWith(token, 403, "POST " + target("paged", "b") + "/" + action, "");
        }
        callWith(token, 403, "POST " + hook("paged") + "/replay", "{'since':'1h'}");
        callWith(token, 403, "GET " + hook("paged") + "/attempts", "");
        callWith(token, 403, "PUT /topics/paged/webhooks/other/targets/a", body);
        callWith(token, 403, "GET /topics/__deliveries.paged/records", "");
        callWith(token, 204, "DELETE " + target("paged", "a"), "");
    }

    @Test
    void aTargetCannotSkipTheRecordOfAnotherKeyInARecreatedTopic() {
        withTargets("reborn", QUICK);
        for (String key : List.of("a", "b")) {
            receiver.on("reborn-" + key, status(500));
            create("reborn", key, "");
        }
        produce("reborn", "a", 0, 1);
        awaitField(target("reborn", "a"), "/failing_record/offset", 0);
        call(204, "DELETE " + V3 + "/topics/reborn", "");
        topic("reborn");
        produce("reborn", "b", 0, 1);
        awaitField(target("reborn", "b"), "/failing_record/offset", 0);

        call(400, "POST " + target("reborn", "a") + "/skip?partition=0&offset=0", "");
        receiver.on("reborn-b", status(204));
        awaitField(hook("reborn") + "/records/0/0", "/state", "delivered");
    }

    @Test
    void aKeyWithASchemaOfAnySubjectIsOrderedResumedAndReplayed() {
        withTargets("typed", QUICK);
        int schema =
                call(200, "POST /subjects/shop.Customer/versions", "{'schema':'\\'string\\''}")
                        .get("id")
                        .asInt();
        // The schema's id, and then Avro's encoding of a string of one letter.
        BiConsumer<Character, Integer> produceEncoded =
                (key, n) ->
                        call(
                                200,
                                "POST /topics/typed/records?mode=record",
                                "{'key':{'base64':'%s'},'value':{'n':%d}}"
                                        .formatted(
                                                Base64.getEncoder()
                                                        .encodeToString(
                                                                new byte[] {
                                                                    0,
                                                                    0,
                                                                    0,
                                                                    0,
                                                                    (byte) schema,
                                                                    2,
                                                                    (byte) key.charValue()
                                                                }),
                                                n));
        receiver.on("typed-a", status(500));
        create("typed", "a", "");
        produceEncoded.accept('b', 0);
        produce("typed", "a", 0, 1);
        awaitField(target("typed", "a"), "/state", "failing");
        produceEncoded.accept('a', 1);
        awaitField(hook("typed") + "/records/0/2", "/state", "delayed");
        assertThat(numbers("typed-a")).containsOnly(0);

        receiver.on("typed-a", status(410));
        produceEncoded.accept('a', 2);
        awaitField(hook("typed"), "/queue/partitions/0/start_offset", 4);
        call(200, "PUT " + target("typed", "a"), "{" + url("typed-moved") + "}");
        eventually(() -> assertThat(numbers("typed-moved")).containsExactly(0, 1, 2));

        create("typed", "b", "");
        call(200, "POST " + target("typed", "b") + "/replay", "{'since':'earliest'}");
        eventually(() -> assertThat(numbers("typed-b")).containsExactly(0));
    }

    @Test
    void aNewTargetDoesNotGetWhatWaitedForTheDeletedOne() {
        withTargets("left", QUICK);
        receiver.on("left-a", status(500));
        create("left", "a", "");
        produce("left", "a", 0, 200);
        awaitField(target("left", "a"), "/state", "failing");

        call(204, "DELETE " + target("left", "a"), "");
        call(201, "PUT " + target("left", "a"), "{" + url("left-new") + "}");
        produce("left", "a", 200, 201);

        eventually(() -> assertThat(numbers("left-new")).containsExactly(200));
    }

    @Test
    void largeRecordsOfHangingTargetsLeaveRoomForTheOthers() {
        withTargets("large", "'configs':{'share.record.lock.duration.ms':60000}");
        create("large", "good", "");
        for (int key = 0; key < 100; key++) {
            receiver.on("large-" + key, (_, _) -> {});
            create("large", Integer.toString(key), "");
            call(
                    201,
                    "POST /topics/large/records?key=" + key,
                    "{'text':'%s'}".formatted("x".repeat(500_000)));
        }
        produce("large", "good", 0, 5);

        eventually(() -> assertThat(numbers("large-good")).isEqualTo(range(0, 5)));
        call(204, "DELETE " + hook("large"), "");
    }

    @Test
    void aNewTargetDoesNotGetWhatWasLockedForTheDeletedOne() {
        withTargets("locked", "'rate_limit':0.5");
        List<String> keys = List.of("a", "b", "c");
        keys.forEach(key -> create("locked", key, ""));
        call(
                200,
                "POST /topics/locked/records?mode=record",
                "[{'key':'a','value':{'n':0}},{'key':'b','value':{'n':0}},{'key':'c','value':{'n':0}}]");
        awaitField(hook("locked") + "/records/0/2", "/state", "in_flight");

        call(204, "DELETE " + target("locked", "c"), "");
        call(201, "PUT " + target("locked", "c"), "{" + url("locked-new") + "}");
        produce("locked", "c", 1, 2);

        eventually(() -> assertThat(numbers("locked-new")).containsExactly(1));
    }

    @Test
    void aRecordsValidTraceIsSentWithItsRequest() {
        String parent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        topic("traced");
        call(201, "PUT " + hook("traced"), "{" + url("traced") + "}");
        for (String record :
                List.of(
                        "{'key':'a','value':1,'headers':{'traceparent':'%s','tracestate':'a=1'}}",
                        "{'key':'a','value':1,'headers':{'traceparent':'%s','tracestate':'a=1\\r\\nb: 2'}}",
                        "{'key':'a','value':{'headers':{'traceparent':'%s'}},'headers':{'traceparent':'own'}}")) {
            call(200, "POST /topics/traced/records?mode=record", record.formatted(parent));
        }

        eventually(() ->
                assertThat(receiver.requests("traced"))
                        .extracting(each ->
                                each.headers().getFirst("traceparent")
                                        + " "
                                        + each.headers().getFirst("tracestate"))
                        .containsExactlyInAnyOrder(parent + " a=1", parent + " null", "null null"));
    }

    @Test
    void aNewWebhookOfTheSameNameHasNoTargets() {
        withTargets("redo", QUICK);
        call(201, "PUT /topics/redo/webhooks/other", "{'targets':true}");
        create("redo", "a", "");
        produce("redo", "a", 0, 1);
        awaitField(hook("redo") + "/records/0/0", "/state", "delivered");
        call(204, "DELETE " + hook("redo"), "");
        call(201, "PUT " + hook("redo"), "{'targets':true}");

        call(404, "GET " + target("redo", "a"), "");
        assertThat(get(hook("redo") + "/records/0/0").get("history")).isEmpty();
        call(400, "PUT " + hook("redo"), "{" + url("redo") + "}");
        call(400, "PUT " + hook("redo"), "{'configs':{'share.ordering':'none'}}");
        call(400, "POST " + hook("redo") + "/rotate", "");
    }

    @Test
    void aWebhookSendsItsHeadersAndOnlyTheValuesThatMatchToAUrlPerRecord() {
        topic("docs");
        call(
                201,
                "PUT " + hook("docs"),
                "{"
                        + url("docs/{key}/{partition}-{offset}")
                        + ",'body':'value','filter':['/n!=1'],'headers':{'X-Token':'T0KEN'}}");
        produce("docs", "a%20b", 0, 3);

        awaitField(hook("docs"), "/queue/partitions/0/start_offset", 3);
        Request request = receiver.requests("docs/a b/0-2").getFirst();
        assertThat(request.body()).isEqualTo("{\"n\":2}");
        assertThat(request.headers().get("Content-Type")).containsExactly("application/json");
        assertThat(request.headers().get("X-Token")).containsExactly("T0KEN");
        assertThat(receiver.requests("docs/a b/0-1")).isEmpty();
        assertThat(get(hook("docs")).toString()).contains("X-Token").doesNotContain("T0KEN");
        for (String fields :
                List.of(
                        "'url':'https://other.example.com/'",
                        url("x") + ",'headers':{'Webhook-Signature':'a'}",
                        url("x") + ",'headers':{'X-A':'1\\r\\nX-B: 2'}",
                        url("{name}"),
                        "'url':'https://{key}.example.com/','headers':{}")) {
            call(400, "PUT " + hook("docs"), "{" + fields + "}");
        }
    }

    @Test
    void rateLimitsPaceATargetAndAWebhook() {
        withTargets("paced", QUICK);
        create("paced", "slow", ",'rate_limit':0.01");
        create("paced", "fast", "");
        call(201, "PUT /topics/paced/webhooks/one", "{" + url("paced") + ",'rate_limit':0.001}");
        produce("paced", "slow", 0, 50);
        produce("paced", "fast", 0, 50);

        awaitField(hook("paced"), "/queue/accepted", 51);
        awaitField("/topics/paced/webhooks/one", "/queue/accepted", 1);
        assertThat(numbers("paced-slow")).containsExactly(0);
        assertThat(receiver.requests("paced")).hasSize(1);

        call(200, "PUT " + target("paced", "slow"), "{'rate_limit':500}");
        call(200, "PUT /topics/paced/webhooks/one", "{" + url("paced") + ",'rate_limit':500}");
        eventually(() -> assertThat(numbers("paced-slow")).isEqualTo(range(0, 50)));
        awaitField("/topics/paced/webhooks/one", "/queue/accepted", 100);
    }

    @Test
    void aQueueTellsWhatHappenedToARecordAndDeliversItAgain() {
        String queue = "/topics/jobs/queues/q";
        topic("jobs");
        produce("jobs", "k", 0, 2);
        call(201, "PUT " + queue, "{}");
        assertThat(get(queue + "/records/0/0").get("state").asString()).isEqualTo("ready");
        JsonNode jobs = call(200, "POST " + queue + "/receive", "").get("records");
        assertThat(get(queue + "/records/0/0").get("state").asString()).isEqualTo("in_flight");
        call(200, "POST " + queue + "/ack", "{'receipts':[" + jobs.at("/0/receipt") + "]}");
        call(
                200,
                "POST " + queue + "/reject",
                "{'receipts':[" + jobs.at("/1/receipt") + "],'reason':'SMTP 550'}");

        awaitField(queue + "/records/0/1", "/state", "dead_lettered");
        assertThat(get(queue + "/records/0/1").get("reason").asString()).isEqualTo("SMTP 550");
        JsonNode finished = get(queue + "/records/0/0");
        assertThat(finished.get("state").asString()).isEqualTo("finished");
        assertThat(finished.get("history_complete").asBoolean()).isTrue();
        call(404, "GET " + queue + "/records/0/2", "");
        call(404, "GET /topics/jobs/queues/missing/records/0/0", "");
        call(200, "POST " + queue + "/records/0/0/resend", "");
        assertThat(
                        call(200, "POST " + queue + "/receive", "")
                                .get("records")
                                .findValuesAsString("offset"))
                .containsExactly("0");
        call(200, "POST " + queue + "/replay", "{'since':'1h'}");
        assertThat(call(200, "POST " + queue + "/receive", "").get("records")).hasSize(2);
    }
}
