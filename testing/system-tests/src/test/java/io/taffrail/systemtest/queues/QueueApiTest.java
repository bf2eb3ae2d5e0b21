package io.taffrail.systemtest.queues;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.TaffrailCommand;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Queues over HTTP, WebSocket and the command line, against a node with ACLs. */
@Tag("system")
class QueueApiTest {

    private static final String ADMIN = SecuredNode.ADMIN;
    private static final String V3 = "/v3/clusters/local";

    @TempDir private static Path data;
    private static Standalone node;
    private static HttpClient client;

    @BeforeAll
    static void start() throws Exception {
        node =
                SecuredNode.start(
                        data.resolve("data"),
                        Map.of(
                                "offsets.topic.num.partitions",
                                "1",
                                "share.coordinator.state.topic.num.partitions",
                                "1",
                                "listener.security.protocol.map",
                                "KAFKA:SASL_PLAINTEXT",
                                "sasl.enabled.mechanisms",
                                "SCRAM-SHA-512"),
                        _ -> {});
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    @AfterAll
    static void stop() {
        client.shutdownNow();
        node.close();
    }

    private static String basic(String user) {
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString((user + ":" + SecuredNode.PASSWORD).getBytes(UTF_8));
    }

    /** In the body, ' stands for ". */
    private static CompletableFuture<HttpResponse<String>> send(
            String user, String route, String body) {
        String[] words = route.split(" ");
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create(node.httpUrl() + words[1]))
                        .header("Authorization", basic(user))
                        .header("Content-Type", "application/json")
                        .method(words[0], BodyPublishers.ofString(body.replace('\'', '"')))
                        .build(),
                BodyHandlers.ofString());
    }

    private static JsonNode expect(int status, CompletableFuture<HttpResponse<String>> pending) {
        HttpResponse<String> response = pending.join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return JsonMapper.shared().readTree(response.body());
    }

    private static JsonNode call(int status, String route, String body) {
        return expect(status, send(ADMIN, route, body));
    }

    /** Creates a topic with these values, and returns the path of its queue g-NAME. */
    private static String topic(String name, String... values) {
        call(201, "POST " + V3 + "/topics", "{'topic_name':'" + name + "','partitions_count':1}");
        Stream.of(values).forEach(value -> call(201, "POST /topics/" + name + "/records", value));
        return "/topics/" + name + "/queues/g-" + name;
    }

    private static JsonNode receive(String queue, String query) {
        return call(200, "POST " + queue + "/receive?" + query, "").get("records");
    }

    private static List<String> fields(JsonNode array, String name) {
        return array.valueStream().map(each -> each.get(name).asString()).toList();
    }

    private static String receipts(JsonNode record, String moreFields) {
        return "{'receipts':[" + record.get("receipt") + "]" + moreFields + "}";
    }

    private static void awaitCount(String queue, String field, int count) {
        await().untilAsserted(() ->
                assertThat(call(200, "GET " + queue, "").get(field).asInt()).isEqualTo(count));
    }

    private static Map<String, Object> kafka() {
        return kafka(node);
    }

    static Map<String, Object> kafka(Standalone node) {
        return Map.of(
                "bootstrap.servers",
                node.bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(ADMIN, SecuredNode.PASSWORD));
    }

    private static String command(String... words) throws Exception {
        Path file =
                Files.write(
                        data.resolve("client.properties"),
                        kafka().entrySet().stream().map(Object::toString).toList());
        List<String> all = new ArrayList<>(List.of("--command-config", file.toString(), "queue"));
        all.addAll(List.of(words));
        all.addAll(List.of("--http", node.httpUrl()));
        return TaffrailCommand.run(all.toArray(String[]::new)).output();
    }

    @Test
    void aLongPollEndsWhenItsClientDisconnects() throws Exception {
        String queue = topic("disconnected");
        URI address = URI.create(node.httpUrl());
        try (var connection = new Socket(address.getHost(), address.getPort())) {
            connection.setSoTimeout(30_000);
            String request =
                    "POST %s/receive?wait=60 HTTP/1.1\r\nHost: localhost\r\nAuthorization: %s\r\n\r\n"
                            .formatted(queue, basic(ADMIN));
            connection.getOutputStream().write(request.getBytes(UTF_8));
            connection.shutdownOutput();
            assertThat(connection.getInputStream()).asString(UTF_8).contains("\"records\":[]");
        }
        call(201, "POST /topics/disconnected/records", "1");
        assertThat(fields(receive(queue, "wait=20"), "delivery_count")).containsExactly("1");
    }

    @Test
    void aReceiptSettlesOnlyItsOwnRecord() {
        String queue = topic("settled", "0", "1", "2", "3");
        call(404, "GET " + queue, "");
        JsonNode records = receive(queue, "limit=3&wait=20s");
        assertThat(fields(records, "value")).containsExactly("0", "1", "2");

        for (String status : List.of("ok", "already_finished")) {
            assertThat(
                            call(200, "POST " + queue + "/ack", receipts(records.get(2), ""))
                                    .at("/results/0/status")
                                    .asString())
                    .isEqualTo(status);
        }
        assertThat(
                        call(400, "POST " + queue + "/ack", "{'receipts':['junk']}")
                                .get("detail")
                                .asString())
                .contains("junk", "damaged");
        call(400, "POST " + queue + "-other/ack", receipts(records.get(0), ""));
        JsonNode mixed =
                call(
                        207,
                        "POST " + queue + "/nack",
                        "{'delay_ms':60000,'receipts':['junk',"
                                + records.get(1).get("receipt")
                                + "]}");
        assertThat(fields(mixed.get("results"), "status")).containsExactly("failed", "ok");
        JsonNode counts = call(200, "GET " + queue, "");
        assertThat(Stream.of("ready", "in_flight", "delayed", "accepted").map(counts::get))
                .allMatch(count -> count.asInt() == 1);

        assertThat(fields(receive(queue, ""), "value")).containsExactly("3");
        call(200, "POST " + queue + "/renew", receipts(records.get(0), ",'lock_ms':100"));
        JsonNode again = receive(queue, "wait=20s").get(0);
        assertThat(again.get("delivery_count").asInt()).isEqualTo(2);
        assertThat(
                        call(409, "POST " + queue + "/ack", receipts(records.get(0), ""))
                                .get("error_code")
                                .asInt())
                .isEqualTo(40904);

        var waiting =
                send(
                        ADMIN,
                        "POST " + queue + "/receive?wait=30s",
                        "{'ack':[" + again.get("receipt") + "]}");
        awaitCount(queue, "accepted", 2);
        assertThat(waiting).isNotDone();
        call(201, "POST /topics/settled/records", "4");
        JsonNode woken = expect(200, waiting);
        assertThat(fields(woken.get("results"), "status")).containsExactly("ok");
        assertThat(fields(woken.get("records"), "value")).containsExactly("4");
    }

    @Test
    void nullRestoresTheDefaultsOfAQueue() {
        String queue = topic("restored", "0");
        JsonNode defaults = call(201, "PUT " + queue, "{}").get("configs");
        String removals =
                "{'configs':{'errors.deadletterqueue.topic.name':null,"
                        + "'share.isolation.level':null,'share.retry.backoff.ms':null}}";
        call(200, "PUT " + queue, "{'configs':{'errors.deadletterqueue.topic.name':''}}");

        assertThat(call(200, "PUT " + queue, removals).get("configs")).isEqualTo(defaults);
        assertThat(call(201, "PUT " + queue + "-new", removals).get("configs")).isEqualTo(defaults);
        call(200, "POST " + queue + "/reject", receipts(receive(queue, "wait=20s").get(0), ""));
        awaitCount(queue, "dead_lettered", 1);
    }

    @Test
    void invalidRequestsNameTheirCauseAndLockNothing() {
        String queue = topic("invalid", "0");
        call(201, "PUT " + queue, "{'configs':{'errors.deadletterqueue.topic.name':''}}");
        for (String row :
                List.of(
                        "POST /receive?limit=1001||1 to 1000",
                        "POST /receive?lock=30||not a duration",
                        "POST /receive?lock=13h||out of range",
                        "POST /receive?wiat=1||wiat",
                        "POST /receive|{'limit':1}|Unrecognized field: limit",
                        "POST /ack|{}|requires",
                        "POST /ack|{'receipts':[],'delay_ms':1}|delay_ms",
                        "POST /nack|{'receipts':[],'delay_ms':-1}|non-negative",
                        "POST /renew|{'receipts':[],'lock_ms':0}|out of range",
                        "POST /dismiss|{'limit':0}|use 1 to 1000",
                        "PUT |{'configs':{'paused':true}}|share.paused",
                        "PUT |{'configs':{'share.ordering':'time'}}|time")) {
            String[] cells = row.split("\\|");
            assertThat(
                            call(400, cells[0].replace(" ", " " + queue), cells[1])
                                    .get("detail")
                                    .asString())
                    .contains(cells[2]);
        }
        call(404, "POST /topics/absent/queues/g/receive", "");
        call(405, "GET " + queue + "/receive", "");
        awaitCount(queue, "ready", 1);
    }

    @Test
    void aCompressedBatchIsDeliveredInPartsWithoutSpendingAttempts() {
        String queue = topic("large");
        try (var fixture = new QueueFixture(kafka(), "large");
                var producer =
                        fixture.producer(
                                Map.of(
                                        "compression.type",
                                        "zstd",
                                        "batch.size",
                                        8 << 20,
                                        "linger.ms",
                                        60_000))) {
            IntStream.range(0, 40)
                    .forEach(
                            _ -> producer.send(new ProducerRecord<>("large", "x".repeat(100_000))));
        }
        List<String> offsets = new ArrayList<>();
        while (offsets.size() < 40) {
            JsonNode records = receive(queue, "limit=1000&wait=20s");
            assertThat(records.size()).isBetween(1, 22);
            assertThat(fields(records, "delivery_count")).containsOnly("1");
            offsets.addAll(fields(records, "offset"));
        }
        assertThat(offsets).hasSize(40).doesNotHaveDuplicates();
    }

    @Test
    void kafkaAndHttpWorkersShareAQueue() throws Exception {
        String queue = "/topics/shared/queues/shared";
        try (var fixture = new QueueFixture(kafka(), "shared").create(3)) {
            fixture.produce(30, 30);
            call(201, "PUT " + queue, "");
            Instant requested = Instant.now();
            JsonNode records = receive(queue, "limit=20&lock=5m");
            assertThat(Instant.parse(records.at("/0/locked_until").asString()).minusSeconds(300))
                    .isBetween(requested.minusSeconds(1), Instant.now());
            List<String> values = new ArrayList<>(fields(records, "value"));
            try (var consumer = fixture.consumer()) {
                QueueFixture.work(
                        consumer,
                        record -> {
                            values.add(record.value());
                            consumer.acknowledge(record);
                        },
                        () -> values.size() >= 30);
                call(409, "DELETE " + queue + "?dry_run", "");
                call(409, "DELETE " + queue, "");
            }
            assertThat(values).hasSize(30).doesNotHaveDuplicates();
            awaitCount(queue, "in_flight", records.size());
            awaitCount(queue, "accepted", 30 - records.size());
        }
    }

    @Test
    void aRejectedRecordIsRedrivenByTheCommand() throws Exception {
        String queue = topic("failing", "7");
        call(
                201,
                "POST " + V3 + "/topics",
                "{'topic_name':'dlq.failing','partitions_count':1,'configs':[{'name':'errors.deadletterqueue.group.enable','value':'true'}]}");
        call(
                201,
                "PUT " + queue,
                "{'configs':{'errors.deadletterqueue.topic.name':'dlq.failing'}}");
        call(
                200,
                "POST " + queue + "/reject",
                receipts(receive(queue, "").get(0), ",'reason':'no such user'"));
        awaitCount(queue, "dead_lettered", 1);
        assertThat(call(200, "GET /topics/dlq.failing/records", "").toString())
                .contains("\"value\":7", "no such user");

        assertThat(command("list")).containsPattern("failing +g-failing +false +0 +0 +0 +0 +1 +-");
        assertThat(command("pause", "failing", "misspelled")).contains("has no queue misspelled");
        assertThat(command("redrive", "failing", "g-failing"))
                .contains("redriven: 1", "remaining: 0");
        assertThat(command("list")).doesNotContain("dlq.failing");
        assertThat(command("describe", "failing", "g-failing"))
                .contains("ready: 1", "share.ordering: none");
        assertThat(fields(receive(queue, ""), "value")).containsExactly("7");
    }

    @Test
    void deadLettersThatCannotBeWrittenAreAProblemOfTheCluster() {
        String queue = topic("blocked", "1");
        String setting = V3 + "/topics/dlq.blocked/configs/errors.deadletterqueue.group.enable";
        call(201, "POST " + V3 + "/topics", "{'topic_name':'dlq.blocked','partitions_count':1}");
        call(204, "PUT " + setting, "{'value':'true'}");
        call(
                201,
                "PUT " + queue,
                "{'configs':{'errors.deadletterqueue.topic.name':'dlq.blocked'}}");
        call(204, "DELETE " + setting, "");
        call(200, "POST " + queue + "/reject", receipts(receive(queue, "").get(0), ""));

        String problem = "Queue g-blocked on blocked cannot finish records";
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(call(200, "GET /ui/v1/overview", "").toString())
                                .contains(problem, "dlq.blocked does not accept dead letters"));
        call(204, "PUT " + setting, "{'value':'true'}");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(call(200, "GET /ui/v1/overview", "").toString())
                                .doesNotContain(problem));
    }

    @Test
    void theDefaultTopicAcceptsDeadLettersWithoutItsSettingAndTheListCountsThoseThatWait() {
        String queue = topic("undeclared", "1", "2", "3");
        call(201, "PUT " + queue, "");
        call(
                204,
                "DELETE " + V3 + "/topics/dlq.queues/configs/errors.deadletterqueue.group.enable",
                "");
        receive(queue, "limit=3")
                .forEach(each -> call(200, "POST " + queue + "/reject", receipts(each, "")));
        awaitCount(queue, "dead_lettered", 3);
        String list = "GET /topics/undeclared/queues";
        assertThat(call(200, list, "").at("/queues/0/dead_letters_waiting").asInt()).isEqualTo(3);

        call(
                200,
                "POST " + queue + "/redrive",
                "{'limit':1000,'only':[{'partition':0,'offset':1}]}");
        assertThat(call(200, list, "").at("/queues/0/dead_letters_waiting").asInt()).isEqualTo(2);
    }

    @Test
    void aRedriveFindsTheLettersFromBeforeTheQueueGotItsOwnTopic() {
        String queue = topic("switched", "1", "2");
        call(201, "PUT " + queue, "");
        call(200, "POST " + queue + "/reject", receipts(receive(queue, "limit=1").get(0), ""));
        awaitCount(queue, "dead_lettered", 1);
        call(
                201,
                "POST " + V3 + "/topics",
                "{'topic_name':'dlq.switched','partitions_count':1,'configs':[{'name':'errors.deadletterqueue.group.enable','value':'true'}]}");
        call(
                200,
                "PUT " + queue,
                "{'configs':{'errors.deadletterqueue.topic.name':'dlq.switched'}}");
        call(200, "POST " + queue + "/reject", receipts(receive(queue, "limit=1").get(0), ""));
        awaitCount(queue, "dead_lettered", 2);

        assertThat(call(200, "POST " + queue + "/redrive", "{'limit':1}").get("remaining").asInt())
                .isPositive();
        assertThat(call(200, "POST " + queue + "/redrive", "").get("remaining").asInt()).isZero();
        awaitCount(queue, "ready", 2);
    }

    @Test
    void deadLettersAreListedAnyNumberOfTimesAndRedrivenOneByOne() {
        String queue = topic("chosen", "1", "2", "3");
        String other = topic("beside", "4");
        for (String each : List.of(other, queue)) {
            call(201, "PUT " + each, "");
            for (JsonNode record : receive(each, "")) {
                call(200, "POST " + each + "/reject", receipts(record, ",'reason':'invalid'"));
            }
        }
        awaitCount(other, "dead_lettered", 1);
        awaitCount(queue, "dead_lettered", 3);
        String redrive = "POST " + queue + "/redrive";

        // More often than the delivery limit.
        for (int i = 0; i < 12; i++) {
            JsonNode listed = call(200, redrive, "{'only':[]}");
            assertThat(fields(listed.get("waiting_records"), "offset"))
                    .containsExactlyInAnyOrder("0", "1", "2");
            assertThat(listed.at("/waiting_records/0/message").asString()).contains("invalid");
            assertThat(listed.get("remaining").asInt()).isEqualTo(3);
        }
        call(400, redrive, "{'only':[{'offset':1}]}");
        JsonNode one = call(200, redrive, "{'only':[{'partition':0,'offset':1}]}");

        assertThat(one.get("remaining").asInt()).isEqualTo(2);
        assertThat(fields(receive(queue, ""), "value")).containsExactly("2");
        assertThat(call(200, redrive, "").get("redriven").asInt()).isEqualTo(2);
    }

    @Test
    void aListOfDeadLettersIsCompleteAlthoughItsCopiesExceedOneRead() {
        String queue = topic("copied", "1");
        call(
                201,
                "POST " + V3 + "/topics",
                "{'topic_name':'dlq.copied','partitions_count':4,'configs':[{'name':'errors.deadletterqueue.group.enable','value':'true'}]}");
        call(
                201,
                "PUT " + queue,
                "{'configs':{'errors.deadletterqueue.topic.name':'dlq.copied','errors.deadletterqueue.copy.record.enable':'true'}}");
        for (int i = 0; i <= 12; i++) {
            if (i > 0) {
                call(201, "POST /topics/copied/records", "x".repeat(900_000));
            }
            call(200, "POST " + queue + "/reject", receipts(receive(queue, "").get(0), ""));
        }
        awaitCount(queue, "dead_lettered", 13);

        JsonNode listed =
                call(200, "POST " + queue + "/redrive", "{'only':[{'partition':0,'offset':12}]}");

        assertThat(listed.get("redriven").asInt()).isOne();
        assertThat(listed.get("waiting_records")).hasSize(12);

        // A worker that rejects at once adds letters while the redrive is still reading.
        var all = send(ADMIN, "POST " + queue + "/redrive", "");
        while (!all.isDone()) {
            for (JsonNode record : call(200, "POST " + queue + "/receive", "").get("records")) {
                call(200, "POST " + queue + "/reject", receipts(record, ""));
            }
        }
        assertThat(expect(200, all).get("redriven").asInt()).isBetween(12, 13);
    }

    @Test
    void aRecreatedQueueRedrivesOnlyItsOwnLetters() {
        String queue = topic("again", "1", "2");
        call(201, "PUT " + queue, "");
        call(200, "POST " + queue + "/reject", receipts(receive(queue, "limit=1").get(0), ""));
        awaitCount(queue, "dead_lettered", 1);
        call(204, "DELETE " + queue, "");
        call(201, "PUT " + queue, "");
        call(200, "POST " + queue + "/ack", receipts(receive(queue, "limit=1").get(0), ""));
        call(200, "POST " + queue + "/reject", receipts(receive(queue, "limit=1").get(0), ""));
        awaitCount(queue, "dead_lettered", 1);

        assertThat(call(200, "POST " + queue + "/redrive", "").get("redriven").asInt()).isOne();
        assertThat(fields(receive(queue, ""), "value")).containsExactly("2");
    }

    @Test
    void aWorkerNeedsBothPermissionsAndStaysWithinItsQuota() {
        String queue = topic("guarded", "'" + "x".repeat(50_000) + "'", "1");
        call(201, "PUT /topics/guarded/queues/secret", "");
        call(204, "PUT " + V3 + "/users/worker", "{'password':'" + SecuredNode.PASSWORD + "'}");
        call(
                204,
                "POST " + V3 + "/quotas:alter",
                "{'user':'worker','quotas':{'consumer_byte_rate':100}}");
        String receive = "POST " + queue + "/receive?limit=1";
        for (String resource :
                List.of(
                        "'GROUP','resource_name':'g-guarded'",
                        "'TOPIC','resource_name':'guarded'")) {
            expect(403, send("worker", receive, ""));
            call(
                    201,
                    "POST " + V3 + "/acls",
                    "{'resource_type':"
                            + resource
                            + ",'pattern_type':'LITERAL','principal':'User:worker','host':'*','operation':'READ','permission':'ALLOW'}");
        }
        await().until(() ->
                send("worker", "GET /topics/guarded/queues", "").join().statusCode() == 200);
        JsonNode record = expect(200, send("worker", receive, "")).at("/records/0");

        expect(429, send("worker", receive, ""));
        expect(200, send("worker", "POST " + queue + "/ack", receipts(record, "")));
        expect(403, send("worker", "PUT " + queue, "{'configs':{'share.paused':true}}"));
        expect(403, send("worker", "DELETE " + queue, ""));
        assertThat(expect(200, send("worker", "GET " + queue, "")).has("configs")).isFalse();
        assertThat(
                        fields(
                                expect(200, send("worker", "GET /topics/*/queues", ""))
                                        .get("queues"),
                                "group"))
                .containsExactly("g-guarded");
    }

    @Test
    void everyGroupHasSafeDefaults() throws Exception {
        String queue = topic("defaults", "0");
        assertThat(call(200, "PUT " + queue + "?dry_run", "").toString()).contains("dlq.queues");
        call(200, "POST " + queue + "/reject", receipts(receive(queue, "wait=20s").get(0), ""));
        awaitCount(queue, "dead_lettered", 1);
        JsonNode configs = call(200, "GET " + queue, "").get("configs");
        assertThat(configs.get("share.isolation.level").asString()).isEqualTo("read_committed");
        assertThat(configs.get("share.retry.backoff.ms").asString()).isEqualTo("1000");

        try (var fixture = new QueueFixture(kafka(), "of-kafka").create(1)) {
            fixture.admin
                    .alterShareGroupOffsets(
                            "of-kafka", Map.of(new TopicPartition("of-kafka", 0), 0L))
                    .all()
                    .get();
            fixture.admin
                    .deleteRecords(
                            Map.of(
                                    new TopicPartition("defaults", 0),
                                    RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
        }
        assertThat(
                        call(201, "PUT /topics/defaults/queues/of-kafka", "")
                                .get("has_dead_letter_topic")
                                .asBoolean())
                .isTrue();
        assertThat(
                        fields(
                                call(200, "POST " + queue + "/redrive", "{'list_deleted':true}")
                                        .get("deleted_records"),
                                "offset"))
                .containsExactly("0");
    }

    @Test
    void waitingWorkersDoNotRecreateADeletedQueue() throws Exception {
        String queue = topic("deleted", "0", "1");
        JsonNode record = receive(queue, "limit=1&wait=20s").get(0);
        var worker = new Frames(queue + "/ws");
        worker.next("records");
        var poll =
                send(
                        ADMIN,
                        "POST " + queue + "/receive?wait=60s",
                        "{'ack':[" + record.get("receipt") + "]}");
        awaitCount(queue, "accepted", 1);
        // Returns when the acknowledgement is stored.
        call(200, "POST " + queue + "/ack", receipts(record, ""));

        call(204, "DELETE " + queue, "");
        assertThat(expect(404, poll).get("detail").asString()).contains("was deleted");
        assertThat(worker.next("error").get("status").asInt()).isEqualTo(404);
        call(404, "POST " + queue + "/receive", "");
        call(404, "GET " + queue, "");
        worker.socket.abort();
    }

    @Test
    void anAddedPartitionIsCountedWithoutWorkersAndDeletedWithItsQueue() throws Exception {
        String queue = topic("grown");
        call(201, "PUT " + queue, "");
        try (var fixture = new QueueFixture(kafka(), "grown");
                var producer = fixture.producer(Map.of())) {
            fixture.admin
                    .createPartitions(Map.of("grown", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            producer.send(new ProducerRecord<>("grown", 1, null, "job")).get();
        }
        awaitCount(queue, "ready", 1);
        call(204, "DELETE " + queue, "");
        call(404, "GET " + queue, "");
    }

    @Test
    void aSocketKeepsItsRecordAfterAnInvalidSettlementAndSurvivesDroppedLocks() {
        String queue = topic("dropped", "0");
        call(201, "PUT " + queue, "{'configs':{'share.retry.backoff.ms':0}}");
        var worker = new Frames(queue + "/ws?limit=2&lock=1h");
        worker.next("records");
        call(200, "PUT " + queue, "{'configs':{'share.ordering':'key'}}");
        JsonNode again = worker.next("records").at("/records/0");
        assertThat(again.get("delivery_count").asInt()).isOne();

        worker.send(receipts(again, ",'type':'reject','reason':'" + "x".repeat(501) + "'"));
        assertThat(worker.next("rejected").at("/results/0/status").asString()).isEqualTo("failed");
        Stream.of("1", "2").forEach(value -> call(201, "POST /topics/dropped/records", value));
        worker.next("records");
        worker.socket.abort();
        awaitCount(queue, "ready", 3);
        assertThat(fields(receive(queue, ""), "delivery_count")).containsExactly("2", "2", "1");
    }

    @Test
    void aSocketHoldsAtMostItsLimitAndReleasesTheRestOnClose() {
        String queue = topic("socket", "0", "1", "2", "3");
        var worker = new Frames(queue + "/ws?limit=2");
        JsonNode records = worker.next("records").get("records");
        assertThat(fields(records, "value")).containsExactly("0", "1");

        worker.send(receipts(records.get(1), ",'type':'ack'"));
        assertThat(worker.next("acked").at("/results/0/status").asString()).isEqualTo("ok");
        assertThat(fields(worker.next("records").get("records"), "value")).containsExactly("2");
        worker.send(receipts(records.get(0), ",'type':'renew'"));
        assertThat(worker.next("renewed").at("/results/0/status").asString()).isEqualTo("ok");
        worker.send("{'type':'nack','receipts':['junk']}");
        assertThat(worker.next("nacked").at("/results/0/error/message").asString())
                .contains("damaged");
        awaitCount(queue, "in_flight", 2);

        worker.socket.abort();
        awaitCount(queue, "ready", 3);
        assertThat(fields(receive(queue, ""), "delivery_count")).containsExactly("2", "2", "1");
    }

    @Test
    void aNewSocketIsPingedBeforeAJobExceedsItsOpeningLimit() {
        String job = "x".repeat(50_000);
        var worker = new Frames(topic("opening", job) + "/ws");

        assertThat(fields(worker.next("records").get("records"), "value")).containsExactly(job);
        assertThat(worker.framesBeforePing).isCompletedWithValue(0);
        worker.socket.abort();
    }

    @Test
    void aMultiplexedSubscriptionFollowsItsCreditAndRefillsExpiredSlots() {
        String queue = topic("credit", "0", "1");
        var worker = new Frames("/ws");
        String subscribe =
                "{'type':'subscribe','id':'q','group_type':'share','group':'g-credit','topics':['credit'],";
        worker.send(subscribe + "'from':'earliest'}");
        assertThat(worker.next("error").get("detail").asString()).contains("\"from\"");
        worker.send(subscribe + "'credit':1,'limit':1,'lock_ms':200}");
        assertThat(fields(worker.next("records").get("records"), "value")).containsExactly("0");
        awaitCount(queue, "ready", 2);

        worker.send("{'type':'credit','id':'q','records':1}");
        assertThat(fields(worker.next("records").get("records"), "delivery_count"))
                .containsExactly("2");
        call(204, "DELETE " + V3 + "/topics/credit", "");
        assertThat(worker.next("error").get("status").asInt()).isEqualTo(404);
        worker.socket.abort();
    }

    @Test
    void aRecordThatCrashesItsWorkerIsExhaustedAlone() {
        String queue = topic("crash", "0", "1", "2");
        call(201, "PUT " + queue, "{'configs':{'share.delivery.count.limit':2}}");
        var first = new Frames(queue + "/ws");
        assertThat(first.next("records").get("records")).hasSize(3);
        first.socket.abort();

        var second = new Frames(queue + "/ws");
        assertThat(fields(second.next("records").get("records"), "value")).containsExactly("0");
        second.send("{'type':'renew','receipts':[]}");
        second.next("renewed");
        awaitCount(queue, "in_flight", 1);
        second.socket.abort();

        awaitCount(queue, "dead_lettered", 1);
        awaitCount(queue, "ready", 2);
    }

    @RepeatedTest(3)
    void aWorkerThatHangsSpendsOneAttemptAndLosesItsSubscription(RepetitionInfo run) {
        String queue = topic("hung-" + run.getCurrentRepetition(), "0");
        var worker = new Frames(queue + "/ws?lock=500ms");

        assertThat(worker.next("error").get("detail").asString()).contains("lock of 500 ms");
        assertThat(fields(receive(queue, "wait=10s"), "delivery_count")).containsExactly("2");
        worker.socket.abort();
    }

    private static final class Frames implements WebSocket.Listener {
        final WebSocket socket;
        final CompletableFuture<Integer> framesBeforePing = new CompletableFuture<>();
        private final ConcurrentLinkedQueue<JsonNode> received = new ConcurrentLinkedQueue<>();
        private final StringBuilder partial = new StringBuilder();

        Frames(String path) {
            socket =
                    client.newWebSocketBuilder()
                            .header("Authorization", basic(ADMIN))
                            .buildAsync(
                                    URI.create(node.httpUrl().replace("http", "ws") + path), this)
                            .join();
        }

        void send(String frame) {
            socket.sendText(frame.replace('\'', '"'), true).join();
        }

        /** Removes and returns the oldest frame of that type. */
        JsonNode next(String type) {
            JsonNode frame =
                    await()
                            .until(
                                    () -> List.copyOf(received),
                                    all -> all.stream().anyMatch(each -> hasType(each, type)))
                            .stream()
                            .filter(each -> hasType(each, type))
                            .findFirst()
                            .orElseThrow();
            received.remove(frame);
            return frame;
        }

        private static boolean hasType(JsonNode frame, String type) {
            return frame.get("type").asString().equals(type);
        }

        @Override
        public CompletionStage<?> onPing(WebSocket from, ByteBuffer payload) {
            framesBeforePing.complete(received.size());
            from.request(1);
            return null;
        }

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
