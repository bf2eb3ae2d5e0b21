package io.taffrail.gateway.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.schema.SchemaType;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Erases keys over HTTP. */
@Tag("slow")
class ErasuresTest {
    private static final String ERASURES = "/v3/clusters/local/erasures";
    private static final Duration WAIT = Duration.ofSeconds(20);

    private static MemoryGateway gateway;
    private static HttpClient client;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    @AfterAll
    static void stop() {
        client.shutdownNow();
        gateway.close();
    }

    @Test
    void aDryRunCountsEveryPartitionAndChangesNothing() throws Exception {
        gateway.cluster().addTopic("counted", 2);
        write("counted", "key=ann&partition=0", "a1");
        write("counted", "key=ann&partition=1", "a2");
        write("counted", "key=%22ann%22&partition=1", "a3");
        write("counted", "key=bob&partition=1", "b1");

        JsonNode plan = dryRun("{'keys':['nobody','ann'],'topic_names':['counted']}");

        assertThat(plan.at("/counts/0/records").asInt()).isEqualTo(3);
        assertThat(plan.path("keys_without_records").toString()).isEqualTo("[0]");
        assertThat(plan.path("effects").toString())
                .contains("from topic counted: 3 records", "1 of the 2 keys has no records");
        assertThat(plan.toString()).doesNotContain("nobody", "\"ann");
        assertThat(values("counted")).containsExactlyInAnyOrder("a1", "a2", "a3", "b1");
    }

    @Test
    void otherKeysOffsetsAndLaterWritesStay() throws Exception {
        gateway.cluster().addTopic("orders", 1);
        write("orders", "key=bob", "b1");
        write("orders", "key=ann", "a1");
        write("orders", "key=bob", "b2");
        write("orders", "key=ann", "a2");

        JsonNode erasure = erase("{'keys':['ann'],'topic_names':['orders']}");

        assertThat(read("/topics/orders/records?from=-2").findValuesAsString("value"))
                .containsExactly("b1", "b2");
        write("orders", "key=ann", "a3");
        assertThat(values("orders")).containsExactly("b1", "b2", "a3");
        assertThat(read("/topics/orders/records?from=earliest").findValuesAsString("offset"))
                .containsExactly("0", "2", "4");
        assertThat(erasure.path("key_count").asInt()).isEqualTo(1);
        assertThat(read(ERASURES).at("/data/0/erasure_id")).isEqualTo(erasure.path("erasure_id"));
    }

    @Test
    void anIntegerErasesItsBinaryFormsButNoOtherText() throws Exception {
        gateway.cluster().addTopic("numbers", 1);
        write("numbers", "key=7", "text");
        write("numbers", "key=7&key_format=int", "int");
        write("numbers", "key=7&key_format=long", "long");
        write("numbers", "key=1234", "other");

        erase("{'keys':['7'],'key_format':'int','topic_names':['numbers']}");
        assertThat(values("numbers")).containsExactly("text", "long", "other");

        // This int has the bytes of the text 1234.
        String both = "{'keys':['7','825373492'],'topic_names':['numbers']}";
        assertThat(dryRun(both).path("effects").toString()).contains("are also another key");
        erase(both);
        assertThat(values("numbers")).containsExactly("other");
    }

    @Test
    void keysAreFoundInEverySchemaAlsoAfterTheDryRun() throws Exception {
        gateway.cluster().addTopic("encoded", 1);
        int first = gateway.addSchema("customer-id", "\"string\"");
        int second = gateway.addSchema("customer-union", "[\"null\",\"string\"]");
        write("encoded", avroKey(first, 6, 'a', 'n', 'n'), "a1");
        write("encoded", avroKey(first, 6, 'b', 'o', 'b'), "b1");
        JsonNode plan = dryRun("{'keys':['ann'],'topic_names':['encoded']}");
        write("encoded", avroKey(second, 2, 6, 'a', 'n', 'n'), "a2");

        assertThat(plan.at("/counts/0/records").asInt()).isEqualTo(1);
        String token = ",'scan_token':'" + plan.path("scan_token").asString() + "'}";
        assertThat(post("", "{'keys':['bob'],'topic_names':['encoded']" + token).body())
                .contains("not from a dry run with these keys");
        erase("{'keys':['ann'],'topic_names':['encoded']" + token);

        assertThat(values("encoded")).containsExactly("b1");
    }

    @Test
    void keysThatOnlyADroppedFieldDistinguishesAreNotMerged() throws Exception {
        gateway.cluster().addTopic("tenants", 1);
        String schema =
                "{'type':'record','name':'K','fields':[{'name':'id','type':'int'}%s]}"
                        .replace('\'', '"');
        int first =
                gateway.addSchema(
                        "tenants-key", schema.formatted(",{\"name\":\"tenant\",\"type\":\"int\"}"));
        write("tenants", avroKey(first, 2, 14), "seven");
        write("tenants", avroKey(first, 2, 16), "eight");
        gateway.addSchema("tenants-key", schema.formatted(""));
        String request = "{'keys':['{\\'id\\':1%s}'],'topic_names':['tenants']}";

        assertThat(post("", request.formatted("")).body()).contains("key number 1 is ambiguous");
        erase(request.formatted(",\\'tenant\\':7"));

        assertThat(values("tenants")).containsExactly("eight");
    }

    @Test
    void aKeyIsFoundInAnOlderVersionThatLosesNoValue() throws Exception {
        gateway.cluster().addTopic("widened", 1);
        int first = gateway.addSchema("widened-key", "\"long\"");
        gateway.addSchema("widened-key", "\"double\"");
        write("widened", avroKey(first, 14), "seven");
        write("widened", avroKey(first, 16), "eight");

        write("widened", avroKey(first, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x20), "2^53");
        write("widened", avroKey(first, 0x82, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x20), "2^53+1");
        erase("{'keys':['9007199254740993'],'topic_names':['widened']}");
        erase("{'keys':['7.0'],'topic_names':['widened']}");

        assertThat(values("widened")).containsExactly("eight", "2^53");
    }

    @Test
    void aKeyThatTheOnlyVersionRoundsDoesNotStandForItsNeighbour() throws Exception {
        gateway.cluster().addTopic("rounded", 1);
        int earlier = gateway.addSchema("rounded-id", "\"long\"");
        gateway.addSchema("rounded-key", "\"double\"");
        write("rounded", avroKey(earlier, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x20), "2^53");
        write(
                "rounded",
                avroKey(earlier, 0x82, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x20),
                "2^53+1");

        erase("{'keys':['9007199254740993'],'topic_names':['rounded']}");

        assertThat(values("rounded")).containsExactly("2^53");
    }

    @Test
    void theSpellingOfAKeyWithASchemaDoesNotMatter() throws Exception {
        gateway.cluster().addTopic("spelled", 1);
        String schema =
                "{'type':'record','name':'K','fields':[{'name':'a','type':'int'},{'name':'b','type':'int'}]}";
        int id = gateway.addSchema("spelled-id", schema.replace('\'', '"'));
        write("spelled", avroKey(id, 2, 4), "1 and 2");
        write("spelled", avroKey(id, 4, 2), "2 and 1");

        erase("{'keys':['{ \\'b\\': 2, \\'a\\': 1 }'],'topic_names':['spelled']}");

        assertThat(values("spelled")).containsExactly("2 and 1");
    }

    @Test
    void theOrderOfAMapInAKeyDoesNotMatter() throws Exception {
        gateway.cluster().addTopic("mapped", 1);
        int id =
                gateway.addSchema(
                        "mapped-key",
                        SchemaType.PROTOBUF,
                        "syntax = 'proto3'; message K { int64 id = 1; map<int32, int32> m = 2; }");
        write("mapped", avroKey(id, 0, 8, 1, 18, 4, 8, 3, 16, 4, 18, 4, 8, 1, 16, 2), "reversed");
        write("mapped", avroKey(id, 0, 8, 1, 18, 4, 8, 1, 16, 2), "other");

        erase("{'keys':['{\\'id\\':1,\\'m\\':{\\'1\\':2,\\'3\\':4}}'],'topic_names':['mapped']}");

        assertThat(values("mapped")).containsExactly("other");
    }

    @Test
    void aTextKeyThatLooksLikeAnotherNumberIsFound() throws Exception {
        gateway.cluster().addTopic("priced", 1);
        int id = gateway.addSchema("priced-key", "\"string\"");
        write("priced", avroKey(id, 8, '1', '.', '5', '0'), "1.50");
        write("priced", avroKey(id, 6, '1', '.', '5'), "1.5");

        erase("{'keys':['1.50'],'topic_names':['priced']}");

        assertThat(values("priced")).containsExactly("1.5");
    }

    @Test
    void aKeyUnderARenamedFieldIsErasedOnlyIfItIsNamed() throws Exception {
        gateway.cluster().addTopic("renamed", 1);
        String schema = "syntax = 'proto3'; message K { int32 %s = 1; }";
        int user = gateway.addSchema("renamed-key", SchemaType.PROTOBUF, schema.formatted("user"));
        int org = gateway.addSchema("renamed-key", SchemaType.PROTOBUF, schema.formatted("org"));
        write("renamed", avroKey(user, 0, 8, 5), "user 5");
        write("renamed", avroKey(org, 0, 8, 5), "org 5");
        write("renamed", avroKey(org, 0, 8, 6), "org 6");
        String request = "{'keys':[%s],'topic_names':['renamed']}";
        List<String> keys = List.of("'{\\'user\\':5}'", "'{\\'org\\':5}'");

        for (String key : keys) {
            assertThat(post("", request.formatted(key)).body()).contains("is ambiguous");
        }
        erase(request.formatted(String.join(",", keys)));

        assertThat(values("renamed")).containsExactly("org 6");
    }

    @Test
    void anOlderVersionsDefaultDoesNotNameAnotherKey() throws Exception {
        gateway.cluster().addTopic("regions", 1);
        String schema = "{'type':'record','name':'K','fields':[{'name':'id','type':'int'}%s]}";
        int[] ids =
                Stream.of("", regionField(7), regionField(8))
                        .map(field -> schema.formatted(field).replace('\'', '"'))
                        .mapToInt(each -> gateway.addSchema("regions-key", each))
                        .toArray();
        write("regions", avroKey(ids[0], 2), "none");
        write("regions", avroKey(ids[2], 2, 14), "seven");
        write("regions", avroKey(ids[2], 2, 16), "eight");
        String request = "{'keys':['{\\'id\\':1}'],'topic_names':['regions']}";

        erase(request);

        assertThat(values("regions")).containsExactly("seven");
        write("regions", avroKey(ids[1], 2, 14), "seven by default");
        assertThat(post("", request).body()).contains("key number 1 is ambiguous");
        erase("{'keys':['{\\'id\\':1,\\'region\\':7}'],'topic_names':['regions']}");
        assertThat(values("regions")).isEmpty();
    }

    @Test
    void theDefaultOfADroppedFieldDoesNotNameAnotherKey() throws Exception {
        gateway.cluster().addTopic("merged", 1);
        String schema = "{'type':'record','name':'K','fields':[{'name':'id','type':'int'}%s]}";
        int first =
                gateway.addSchema(
                        "merged-key", schema.formatted(regionField(7)).replace('\'', '"'));
        gateway.addSchema("merged-key", schema.formatted("").replace('\'', '"'));
        write("merged", avroKey(first, 2, 14), "seven");

        assertThat(post("", "{'keys':['{\\'id\\':1}'],'topic_names':['merged']}").body())
                .contains("key number 1 is ambiguous");
    }

    private static String regionField(int byDefault) {
        return ",{'name':'region','type':'int','default':%d}".formatted(byDefault);
    }

    @Test
    void aKeyFromBeforeTheSchemaIsNotRoundedToAnotherKey() throws Exception {
        gateway.cluster().addTopic("untyped", 1);
        write("untyped", "key=9007199254740993", "2^53+1");
        write("untyped", "key=7.0", "seven");
        gateway.addSchema("untyped-key", "\"double\"");

        assertThat(post("", "{'keys':['9007199254740992'],'topic_names':['untyped']}").body())
                .contains("key number 1 is ambiguous");
        erase("{'keys':['7'],'topic_names':['untyped']}");

        assertThat(values("untyped")).containsExactly("2^53+1");
    }

    @Test
    void theSpacesInAStringThatLooksLikeJsonMatter() throws Exception {
        gateway.cluster().addTopic("quoted", 1);
        int id = gateway.addSchema("quoted-key", "\"string\"");
        write("quoted", avroKey(id, 6, '[', '1', ']'), "without");
        write("quoted", avroKey(id, 8, '[', ' ', '1', ']'), "with");

        erase("{'keys':['[1]'],'topic_names':['quoted']}");

        assertThat(values("quoted")).containsExactly("with");
    }

    @Test
    void theStringFormatNamesAStringThatIsItselfJson() throws Exception {
        gateway.cluster().addTopic("literal", 1);
        int id = gateway.addSchema("literal-key", "[\"null\",\"string\"]");
        write("literal", avroKey(id, 2, 2, 'a'), "plain");
        write("literal", avroKey(id, 2, 6, '"', 'a', '"'), "quoted");

        erase(
                "{'keys':['\\'a\\'','{\\'string\\':\\'a\\'}'],'key_format':'string','topic_names':['literal']}");

        assertThat(values("literal")).containsExactly("plain");
    }

    @Test
    void theStringFormatIsAmbiguousBesideAKeyOfAnotherType() throws Exception {
        gateway.cluster().addTopic("mixed", 1);
        int id = gateway.addSchema("mixed-key", "[\"string\",\"long\",\"double\"]");
        write("mixed", avroKey(id, 0, 4, '4', '2'), "string");
        write("mixed", avroKey(id, 2, 84), "long");
        write("mixed", avroKey(id, 4, 0, 0, 0, 0, 0, 0, 0x12, 0x40), "4.5");
        write("mixed", avroKey(id, 0, 2, '7'), "only a string");
        String request = "{'keys':['%s'],'key_format':'string','topic_names':['mixed']}";

        assertThat(post("", request.formatted("42")).body())
                .contains("at offset 1 that differs from it only in its type");
        assertThat(post("", request.formatted("4.5")).body())
                .contains("at offset 2 that differs from it only in its type");
        erase(request.formatted("7"));
        assertThat(values("mixed")).containsExactly("string", "long", "4.5");

        erase("{'keys':['42'],'topic_names':['mixed']}");
        assertThat(values("mixed")).containsExactly("4.5");
    }

    @Test
    void theStringFormatNamesANumberIfTheSchemaHasNoStrings() throws Exception {
        gateway.cluster().addTopic("only-longs", 1);
        int id = gateway.addSchema("only-longs-key", "\"long\"");
        write("only-longs", avroKey(id, 84), "named");
        write("only-longs", avroKey(id, 86), "other");

        erase("{'keys':['42'],'key_format':'string','topic_names':['only-longs']}");

        assertThat(values("only-longs")).containsExactly("other");
    }

    private static String avroKey(int schemaId, int... payload) {
        ByteBuffer key = ByteBuffer.allocate(5 + payload.length).put((byte) 0).putInt(schemaId);
        IntStream.of(payload).forEach(each -> key.put((byte) each));
        return "key_format=base64&key=" + Base64.getUrlEncoder().encodeToString(key.array());
    }

    @Test
    void aTableForgetsTheKey() throws Exception {
        gateway.cluster().addTopic("profiles", 1);
        gateway.cluster().configure("profiles", "cleanup.policy", "compact");
        write("profiles", "key=ann", "a1");
        write("profiles", "key=bob", "b1");
        assertThat(send("GET", "/topics/profiles/table/ann", "").statusCode()).isEqualTo(200);

        erase("{'keys':['ann'],'topic_names':['profiles']}");

        assertThat(send("GET", "/topics/profiles/table/ann", "").statusCode()).isEqualTo(404);
        assertThat(read("/topics/profiles/table").findValuesAsString("value"))
                .containsExactly("b1");
        assertThat(
                        send("PUT", "/topics/profiles/table/ann", "a2", "If-None-Match", "*")
                                .statusCode())
                .isEqualTo(201);
    }

    @Test
    void aNewSubscriberGetsNoErasedRecordFromTheSharedFetch() throws Exception {
        gateway.cluster().addTopic("live", 1);
        write("live", "key=bob", "b0");
        try (Stream<String> first = events("/topics/live/sse?from=earliest")) {
            Iterator<String> lines = first.filter(line -> line.contains("\"value\"")).iterator();
            assertThat(lines.next()).contains("b0");
            write("live", "key=ann", "a1");
            write("live", "key=bob", "b1");
            assertThat(lines.next()).contains("a1");
            assertThat(lines.next()).contains("b1");

            erase("{'keys':['ann'],'topic_names':['live']}");

            try (Stream<String> second = events("/topics/live/sse?from=live:0=1")) {
                assertThat(
                                second.filter(line -> line.contains("\"value\""))
                                        .findFirst()
                                        .orElseThrow())
                        .contains("b1");
            }
        }
    }

    @Test
    void onlyTheKeysPendingRecordsAreCancelled() throws Exception {
        gateway.cluster().addTopic("mails", 1);
        write("mails", "key=ann&deliver_after=1h&deliver_id=own", "a1");
        write("mails", "key=ann&deliver_after=1h&deliver_id=taken", "a2");
        write("mails", "key=bob&deliver_after=1h&deliver_id=taken", "b1");
        write("mails", "key=bob&deliver_after=1h&deliver_id=replaced", "b2");
        write("mails", "key=ann&deliver_after=1h&deliver_id=replaced", "a3");
        String request = "{'keys':['ann'],'topic_names':['mails']}";
        assertThat(dryRun(request).at("/counts/0/scheduled_records").asInt()).isEqualTo(3);

        erase(request);

        assertThat(read("/topics/mails/scheduled").findValuesAsString("value"))
                .containsExactly("b1");
        JsonNode log = read("/topics/__scheduled.mails/records?from=earliest").path("records");
        assertThat(
                        log.valueStream()
                                .map(each -> each.get("key").asString() + "=" + each.get("value")))
                .containsExactlyInAnyOrder(
                        "taken=\"b1\"", "replaced=\"b2\"", "own=null", "replaced=null");
    }

    @Test
    void pendingRecordsBeyondTheMemoryTakeSeveralPasses() throws Exception {
        gateway.cluster().addTopic("many", 1);
        String lines =
                IntStream.range(0, 3_000)
                        .mapToObj(i ->
                                "{'key':'ann','value':1,'deliver_after':'1h','deliver_id':'%0250d'}\n"
                                        .formatted(i))
                        .collect(Collectors.joining())
                        .replace('\'', '"');
        json(
                send(
                        "POST",
                        "/topics/many/records?mode=record",
                        lines,
                        "Content-Type",
                        "application/x-ndjson"),
                202);
        write("many", "key=bob&deliver_after=1h&deliver_id=kept", "b1");

        erase("{'keys':['ann'],'topic_names':['many']}");

        assertThat(read("/topics/many/scheduled?limit=0").path("pending").asInt()).isEqualTo(1);
    }

    @Test
    void aClientOfEventsGetsProgressAndThenTheResult() throws Exception {
        gateway.cluster().addTopic("followed", 1);
        write("followed", "key=ann", "a1");

        String events =
                post(
                                "?dry_run=true",
                                "{'keys':['ann'],'topic_names':['followed']}",
                                "Accept",
                                "text/event-stream")
                        .body();

        assertThat(events)
                .startsWith("event: progress\ndata: {\"step\":\"scanning followed\"")
                .containsPattern("event: result\ndata: .*\"records\":1");
    }

    @Test
    void aScanStopsWithoutAnErasureWhenItsClientIsGone() throws Exception {
        gateway.cluster().addTopic("left", 1);
        gateway.addSchema("left-id", "\"string\"");
        write("left", "key=ann", "a1");
        String body = "{\"keys\":[\"ann\"],\"topic_names\":[\"left\"]}";
        gateway.cluster().holdOffsets();

        try (var socket = new Socket("localhost", gateway.port())) {
            socket.getOutputStream()
                    .write(
                            "POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                                    .formatted(ERASURES, body.length(), body)
                                    .getBytes(UTF_8));
            await().atMost(WAIT).until(() -> gateway.cluster().heldOffsetCount() > 0);
            socket.shutdownOutput();
            gateway.cluster().releaseOffsets();
            try {
                socket.getInputStream().readAllBytes();
            } catch (SocketException e) {
                // The gateway may reset the connection instead of closing it.
            }
        }

        assertThat(read(ERASURES).toString()).doesNotContain("\"left\"");
    }

    @Test
    void aPartitionWithoutALeaderIsNamedAndAnAbsentBrokerIsPending() throws Exception {
        try (MemoryGateway own = MemoryGateway.start(Map.of())) {
            MemoryGateway shared = gateway;
            gateway = own;
            try {
                own.cluster().addBroker(2);
                own.cluster().addTopic("offline", 1, List.of(2));
                own.cluster().addTopic("online", 1, List.of(1));
                write("online", "key=ann", "a1");
                own.cluster().killBroker(2);

                var rejected = post("?dry_run=true", "{'keys':['ann'],'topic_names':['offline']}");
                assertThat(rejected.statusCode()).isGreaterThanOrEqualTo(500);
                assertThat(rejected.body()).contains("partition offline-0 cannot be read");

                JsonNode erasure = erase("{'keys':['ann'],'topic_names':['online']}", "pending");
                assertThat(erasure.path("brokers").toString())
                        .contains("\"broker_id\":2", "it is offline")
                        .doesNotContain("\"broker_id\":1");
                assertThat(values("online")).isEmpty();
            } finally {
                gateway = shared;
            }
        }
    }

    @Test
    void invalidRequestsAreRejectedWithoutQuotingAKey() throws Exception {
        gateway.cluster().addTopic("strict", 1);
        Map.of(
                        "{'keys':[],'topic_names':['strict']}", "has 0 keys",
                        "{'keys':['secret',''],'topic_names':['strict']}",
                                "Key 2 of the request is empty",
                        "{'keys':['secret'],'key_format':'int','topic_names':['strict']}",
                                "Key 1 of the request is not valid as int",
                        "{'keys':['secret'],'key_format':'avro','topic_names':['strict']}",
                                "key_format avro is unknown",
                        "{'keys':['secret']}", "No topic is specified",
                        "{'keys':['secret'],'topic_names':['absent']}", "absent does not exist",
                        "{'keys':['secret'],'topics':['strict']}", "Unrecognized field: topics",
                        "{'keys':['secret'],'topic_names':['strict'],'scan_token':'AA'}",
                                "scan_token is not from")
                .forEach((body, message) -> {
                    var response = post("", body);
                    assertThat(response.statusCode()).as(body).isBetween(400, 499);
                    assertThat(response.body()).contains(message).doesNotContain("secret");
                });
        String planId =
                dryRun("{'keys':['a'],'topic_names':['strict']}").path("plan_id").asString();
        assertThat(
                        post("?plan_id=" + planId, "{'keys':['b'],'topic_names':['strict']}")
                                .statusCode())
                .isEqualTo(409);
    }

    @Test
    void aTombstoneInAnEventTopicPointsToTheErasure() throws Exception {
        gateway.cluster().addTopic("events", 1);

        var response = send("DELETE", "/topics/events/records?key=ann", "");

        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(response.body()).contains("\"warning\":", "taffrail erase");
        gateway.cluster().configure("events", "cleanup.policy", "compact");
        assertThat(send("DELETE", "/topics/events/records?key=ann", "").body())
                .doesNotContain("warning");
    }

    private static JsonNode dryRun(String body) {
        return json(post("?dry_run=true", body), 200);
    }

    private static JsonNode erase(String body) {
        return erase(body, "complete");
    }

    private static JsonNode erase(String body, String state) {
        String path = ERASURES + "/" + json(post("", body), 202).path("erasure_id").asString();
        await().atMost(WAIT)
                .untilAsserted(() -> {
                    gateway.cluster().runErasures();
                    assertThat(read(path).toString()).contains("\"state\":\"" + state);
                });
        return read(path);
    }

    private static void write(String topic, String query, String value) {
        var response =
                send(
                        "POST",
                        "/topics/" + topic + "/records?" + query,
                        value,
                        "Content-Type",
                        "text/plain");
        assertThat(response.statusCode()).as(response.body()).isIn(201, 202);
    }

    private static List<String> values(String topic) {
        return read("/topics/" + topic + "/records?from=earliest").findValuesAsString("value");
    }

    private static JsonNode read(String path) {
        return json(send("GET", path, ""), 200);
    }

    private static JsonNode json(HttpResponse<String> response, int status) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return JsonMapper.shared().readTree(response.body());
    }

    private static Stream<String> events(String path) throws Exception {
        return client.send(
                        HttpRequest.newBuilder(gateway.uri(path)).build(), BodyHandlers.ofLines())
                .body();
    }

    private static HttpResponse<String> post(String query, String body, String... headers) {
        return send("POST", ERASURES + query, body.replace('\'', '"'), headers);
    }

    private static HttpResponse<String> send(
            String method, String path, String body, String... headers) {
        var request =
                HttpRequest.newBuilder(gateway.uri(path))
                        .timeout(WAIT)
                        .method(
                                method,
                                body.isEmpty()
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(body));
        if (path.startsWith(ERASURES)) {
            request.header("Content-Type", "application/json");
        }
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }
}
