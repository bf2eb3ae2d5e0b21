package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compacted topics whose key schema has several versions, and records that are posted again. */
@Tag("slow")
class KeyVersionsTest {

    private static final String KEY =
            "{'type':'record','name':'K','fields':[{'name':'id','type':'int'}%s]}";
    private static final String V1 = KEY.formatted("");
    private static final String V2 = KEY.formatted(",{'name':'r','type':'string','default':'eu'}");
    private static final String ROW = "/table/" + HttpProbe.encoded("{\"id\":1}");
    private static final String AVRO_V2 = "application/vnd.kafka.avro.v2+json";

    private static MemoryGateway gateway;
    private static HttpProbe http;

    private String topic = "";

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        http = new HttpProbe(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"records", "v2", "v3", "transaction", "table"})
    void aStoredKeyKeepsItsBytesAndPartitionWhicheverVersionItHas(String route) throws Exception {
        for (int version = 1; version <= 2; version++) {
            create(route + version, 6);
            register("-value", "'string'");
            int first = register("-key", V1);
            int second = register("-key", V2);
            String key = version == 1 ? base64(first, 2) : base64(second, 2, 4, 'e', 'u');
            store(key, 5, "");

            write(route, "'new'");
            assertThat(retained()).containsExactly("5 " + key);
            assertThat(http.get(path(ROW)).body()).contains("\"value\":\"new\"");
            write(route, "null");
            assertThat(retained()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"records", "v2", "v3", "table", "idempotent", "conditional"})
    void aDeletionLeavesNoEncodingForCompactionToRetain(String route) throws Exception {
        create("mixed-" + route, 2);
        storeWithMixedVersions();
        write(route, "null");
        assertThat(retained()).isEmpty();
        assertThat(http.get(path(ROW)).statusCode()).isEqualTo(404);
    }

    @Test
    void aTransactionRejectsATombstoneThatCannotDeleteAllEncodings() throws Exception {
        create("mixed-atomic", 2);
        storeWithMixedVersions();
        var response = send("transaction", "null");
        assertThat(response.statusCode()).isEqualTo(422);
        assertThat(response.body()).contains("4 encodings", "use DELETE");
        assertThat(retained()).hasSize(4);
    }

    @Test
    void aNewKeyHasTheLatestVersionAndKeepsItWithinItsBatch() throws Exception {
        create("fresh", 1);
        int first = register("-key", V1);
        int second = register("-key", V2);
        post(
                "{'key':{'id':1},'value':1}\n{'key':{'id':1},'key_schema_id':"
                        + first
                        + ",'value':2}");
        assertThat(retained()).containsExactly("0 " + base64(second, 2, 4, 'e', 'u'));
    }

    @Test
    void aKeyWhoseVersionIsSoftDeletedIsStillDeleted() throws Exception {
        create("soft", 3);
        register("-key", V1);
        write("records", "1");
        register("-key", V2);
        var deleted = http.send("DELETE", "/subjects/soft-key/versions/1", BodyPublishers.noBody());
        assertThat(deleted.statusCode()).isEqualTo(200);
        write("records", "null");
        assertThat(retained()).isEmpty();
    }

    @Test
    void aliasesDefaultsAndPromotionsKeepOneRow() throws Exception {
        create("resolved", 1);
        register("-key", V1.replace("'int'", "'string'"));
        post("{'key':{'id':'é'},'value':1}");
        Set<String> stored = retained();
        register("-key", V2.replace("'id','type':'int'", "'key','aliases':['id'],'type':'bytes'"));
        post("{'key':{'key':'Ã©'},'value':2}");
        assertThat(retained()).isEqualTo(stored);
        assertThat(http.get(path("/table")).body()).contains("\"found\":1", "\"value\":2");
    }

    @Test
    void nullWithTheIdOfANullableSchemaIsAValue() throws Exception {
        create("nullable", 1);
        int text = register("-value", "'string'");
        int nullable = register("-value", "['null','string']");
        post("{'key':'a','value':null,'value_schema_id':" + nullable + "}");
        post("{'key':'b','value':null,'value_schema_id':" + text + "}\n{'key':'c','value':null}");
        assertThat(records())
                .extracting(record -> record.get("value"))
                .containsExactly(Map.of("base64", base64(nullable, 0)), null, null);
    }

    @Test
    void theProxiesKeepASchemaIdInItsHeader() throws Exception {
        create("headers", 1);
        String header = base64(register("-value", "'long'"));
        String v2 =
                "{'records':[{'key':'k','value':4,'headers':{'__value_schema_id':{'base64':'%s'}}}]}";
        String v3 =
                "{'key':{'data':'k'},'value':{'data':4},'headers':[{'name':'__value_schema_id','value':'%s'}]}";
        register("-key", "'string'");
        http.post(path(""), json(v2.formatted(header)), "Content-Type", AVRO_V2);
        v3(v3.formatted(header));
        assertThat(records())
                .extracting(record -> record.get("value"))
                .containsExactly(Map.of("base64", "CA=="), Map.of("base64", "CA=="));
    }

    private void storeWithMixedVersions() throws Exception {
        int first = register("-key", V1);
        int second = register("-key", V2);
        store("Ag==", 0, ",'headers':{'__key_schema_id':{'base64':'" + base64(first) + "'}}");
        store(base64(first, 2), 0, "");
        store(base64(second, 2, 4, 'e', 'u'), 0, "");
        store(base64(first, 2), 1, "");
        assertThat(retained()).hasSize(4);
    }

    /**
     * Writes the exact bytes, as a Kafka client does, while the topic is temporarily not compacted.
     */
    private void store(String key, int partition, String more) throws Exception {
        setPolicy("delete");
        post(
                "{'key':{'base64':'%s'},'value':'old','partition':%d%s}"
                        .formatted(key, partition, more));
        setPolicy("compact");
    }

    private void write(String route, String value) throws Exception {
        var response = send(route, value);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private HttpResponse<String> send(String route, String value) throws Exception {
        String record = "{'topic':'%s','key':{'id':1},'value':%s}".formatted(topic, value);
        String records = json("{'records':[" + record + "]}");
        var none = BodyPublishers.noBody();
        return switch (route) {
            case "records" -> post(record);
            case "v2" -> http.post(path(""), records, "Content-Type", AVRO_V2);
            case "v3" ->
                    v3(
                            "{'key':{'data':{'id':1}},'value':%s}"
                                    .formatted(
                                            value.equals("null")
                                                    ? value
                                                    : "{'data':" + value + "}"));
            case "transaction" -> http.post("/transactions", records);
            case "idempotent" -> http.send("DELETE", path(ROW), none, "Idempotency-Key", topic);
            case "conditional" -> http.send("DELETE", path(ROW), none, "If-Match", "*");
            default ->
                    value.equals("null")
                            ? http.send("DELETE", path(ROW), none)
                            : http.send("PUT", path(ROW), BodyPublishers.ofString(json(value)));
        };
    }

    private HttpResponse<String> v3(String record) throws Exception {
        return http.post(
                "/v3/clusters/local" + path("/records"),
                json(record),
                "Content-Type",
                "application/json");
    }

    private HttpResponse<String> post(String lines) throws Exception {
        var response =
                http.post(
                        path("/records?mode=record"),
                        json(lines),
                        "Content-Type",
                        "application/x-ndjson");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response;
    }

    /** The partitions and keys that remain after compaction. */
    private Set<String> retained() throws Exception {
        Set<String> keys = new HashSet<>();
        for (Map<String, Object> record : records()) {
            String key = record.get("partition") + " " + JsonPath.read(record, "$.key.base64");
            var _ = record.get("value") == null ? keys.remove(key) : keys.add(key);
        }
        return keys;
    }

    private List<Map<String, Object>> records() throws Exception {
        String query = "/records?from=earliest&key_format=base64&value_format=base64";
        return JsonPath.read(http.get(path(query)).body(), "$.records");
    }

    private void create(String name, int partitions) {
        topic = name;
        gateway.cluster().addTopic(topic, partitions);
        setPolicy("compact");
    }

    private void setPolicy(String policy) {
        gateway.cluster()
                .apply(new ConfigChanged(ConfigResource.topic(topic), "cleanup.policy", policy));
    }

    private int register(String suffix, String schema) {
        return gateway.addSchema(topic + suffix, json(schema));
    }

    private String path(String rest) {
        return "/topics/" + topic + rest;
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static String base64(int schemaId, int... payload) {
        var bytes = ByteBuffer.allocate(5 + payload.length).put((byte) 0).putInt(schemaId);
        for (int each : payload) {
            bytes.put((byte) each);
        }
        return Base64.getEncoder().encodeToString(bytes.array());
    }
}
