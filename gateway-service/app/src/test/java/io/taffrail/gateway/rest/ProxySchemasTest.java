package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import io.taffrail.gateway.app.MemoryGateway;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Transcripts of both versions of Confluent's REST proxy with schemas. */
@Tag("slow")
class ProxySchemasTest {

    private static final String AVRO_V2 = "application/vnd.kafka.avro.v2+json";
    private static final String V3 = "/v3/clusters/memory-cluster-id/topics/";

    /** Escaped for use in a JSON string. */
    private static final String USER =
            "{\\\"type\\\":\\\"record\\\",\\\"name\\\":\\\"User\\\",\\\"namespace\\\":\\\"io.x\\\",\\\"fields\\\":[{\\\"name\\\":"
                    + "\\\"age\\\",\\\"type\\\":[\\\"null\\\",\\\"int\\\"]}]}";

    private static MemoryGateway gateway;
    private static HttpProbe http;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        http = new HttpProbe(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> v2(String topic, String body) throws Exception {
        return http.post("/topics/" + topic, body, "Content-Type", AVRO_V2);
    }

    @Test
    void v2AcceptsASchemaOrItsIdAndReturnsTaggedUnions() throws Exception {
        gateway.cluster().addTopic("users", 1);
        var first =
                v2(
                        "users",
                        "{\"value_schema\":\""
                                + USER
                                + "\",\"records\":[{\"value\":{\"age\":{\"int\":25}}}]}");
        assertThat(first.statusCode()).as(first.body()).isEqualTo(200);
        int id = JsonPath.read(first.body(), "$.value_schema_id");
        assertThat(first.body()).contains("\"offset\":0,", "\"key_schema_id\":null");
        var second =
                v2(
                        "users",
                        "{\"value_schema_id\":"
                                + id
                                + ",\"records\":[{\"value\":{\"age\":null}}]}");
        assertThat(second.body()).contains("\"offset\":1,", "\"value_schema_id\":" + id);

        String made =
                http.post(
                                "/consumers/g",
                                "{\"format\":\"avro\",\"auto.offset.reset\":\"earliest\"}",
                                "Content-Type",
                                "application/vnd.kafka.v2+json")
                        .body();
        String consumer = URI.create(JsonPath.read(made, "$.base_uri")).getPath();
        http.post(
                consumer + "/subscription",
                "{\"topics\":[\"users\"]}",
                "Content-Type",
                "application/vnd.kafka.v2+json");
        var read = http.get(consumer + "/records?timeout=10000", "Accept", AVRO_V2);
        assertThat(read.headers().firstValue("Content-Type")).hasValue(AVRO_V2);
        assertThat(read.body())
                .contains("\"value\":{\"age\":{\"int\":25}}", "\"value\":{\"age\":null}");
        assertThat(
                        http.get("/topics/users/partitions/0/records?offset=0", "Accept", AVRO_V2)
                                .body())
                .contains("{\"int\":25}");
        assertThat(http.records("users")).contains("\"value\":{\"age\":25}");
    }

    @Test
    void v2ReportsErrorsWithConfluentsCodes() throws Exception {
        gateway.cluster().addTopic("wrong", 1);
        String record = "\"records\":[{\"value\":{\"age\":null}}]}";
        String schema = "{\"value_schema\":\"" + USER + "\",";
        assertThat(v2("wrong", "{" + record).body()).contains("\"error_code\":42202");
        Map<String, String> codes =
                Map.of(
                        schema + "\"records\":[{\"key\":1,\"value\":null}]}", "42201",
                        schema + "\"records\":[{\"value\":{\"age\":\"x\"}}]}", "42203",
                        "{\"value_schema\":\"{\\\"type\\\":\\\"recor\\\"}\"," + record, "42205",
                        "{\"value_schema_id\":99," + record, "40801",
                        "{\"value_schema_id\":1,\"value_schema\":\"x\"," + record, "42205");
        for (var each : codes.entrySet()) {
            var response = v2("wrong", each.getKey());
            assertThat(response.body())
                    .as(each.getKey())
                    .contains("\"error_code\":" + each.getValue());
            assertThat(response.statusCode()).hasToString(each.getValue().substring(0, 3));
        }
        assertThat(http.records("wrong")).startsWith("{\"records\":[]");
    }

    @Test
    void plainV2JsonIsEncodedWithTheTopicsSchema() throws Exception {
        gateway.cluster().addTopic("numbers", 1);
        gateway.addSchema("numbers-value", "\"int\"");
        var response =
                http.post(
                        "/topics/numbers",
                        "{\"records\":[{\"value\":1},{\"value\":\"x\"}]}",
                        "Content-Type",
                        "application/vnd.kafka.json.v2+json");
        assertThat(response.body())
                .contains("\"offset\":0,", "\"error_code\":422,", "is \\\"x\\\"");
    }

    @Test
    void v3AcceptsEveryWayToSpecifyASchema() throws Exception {
        gateway.cluster().addTopic("three", 1);
        String data = "\"data\":{\"age\":1}}}";
        String schema = "\"type\":\"AVRO\",\"schema\":\"" + USER + "\",";
        var response =
                http.post(
                        V3 + "three/records",
                        "{\"value\":{"
                                + schema
                                + data
                                + "{\"value\":{\"schema_version\":1,"
                                + data
                                + "{\"value\":{"
                                + data
                                + "{\"value\":{"
                                + schema
                                + "\"subject_name_strategy\":\"RECORD_NAME\","
                                + data
                                + "{\"value\":{\"type\":\"AVRO\",\"data\":{\"age\":\"x\"}}}"
                                + "{\"value\":{\"schema_id\":99,"
                                + data
                                + "{\"value\":{\"type\":\"JSON\",\"schema_id\":1,"
                                + data,
                        "Content-Type",
                        "application/json");
        String reported = "\"value\":{\"type\":\"AVRO\",\"subject\":\"three-value\",\"schema_id\":";
        assertThat(response.body().split("\r\n"))
                .satisfiesExactly(
                        first ->
                                assertThat(first)
                                        .contains(reported, "\"schema_version\":1,\"size\":7}"),
                        second -> assertThat(second).contains(reported),
                        third -> assertThat(third).contains(reported),
                        fourth -> assertThat(fourth).contains("\"subject\":\"io.x.User\""),
                        fifth -> assertThat(fifth).contains("Error: 42206 : ", "age is \\\"x\\\""),
                        sixth ->
                                assertThat(sixth).contains("\"error_code\":408", "Error: 40801 : "),
                        last -> assertThat(last).contains("schema_id of the value has no effect"));
        assertThat(
                        http.post(
                                        V3 + "three/records:batch",
                                        "{\"entries\":[{\"id\":\"1\",\"value\":{" + data + "]}",
                                        "Content-Type",
                                        "application/json")
                                .body())
                .contains("\"successes\":[{\"id\":\"1\"", reported);
    }

    @Nested
    class Generated extends GeneratedRoundTrips {
        Generated() {
            super(gateway, http);
        }
    }
}
