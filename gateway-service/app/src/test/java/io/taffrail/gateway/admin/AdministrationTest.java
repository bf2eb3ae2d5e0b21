package io.taffrail.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.BrokerCompactionResponse;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests of Confluent's REST API v3, and the gateway's responses. */
class AdministrationTest {

    private static final String CLUSTER = "/v3/clusters/memory-cluster-id";
    private static final String JSON = "application/json";

    private static MemoryGateway gateway;
    private static HttpClient client;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        client = HttpClient.newHttpClient();
    }

    @AfterAll
    static void stop() {
        client.close();
        gateway.close();
    }

    @Test
    void theClusterResourceHasItsIdAndLinks() throws Exception {
        String list = get("/v3/clusters").body();
        assertThat(list)
                .contains("\"kind\":\"KafkaClusterList\"")
                .contains("\"next\":null")
                .contains("\"cluster_id\":\"memory-cluster-id\"")
                .contains("\"self\":\"http://localhost:" + gateway.port() + "/v3/clusters\"")
                .contains("\"related\":\"" + url("/topics") + "\"");
        assertThat(get(CLUSTER).body())
                .contains("\"resource_name\":\"crn:///kafka=memory-cluster-id\"");
    }

    @Test
    void linksUseTheProxysAddress() throws Exception {
        var request =
                HttpRequest.newBuilder(gateway.uri(CLUSTER))
                        .header("X-Forwarded-Proto", "https")
                        .header("X-Forwarded-Host", "log.example.com")
                        .header("X-Forwarded-Prefix", "/kafka/")
                        .build();
        assertThat(client.send(request, BodyHandlers.ofString()).body())
                .contains(
                        "\"self\":\"https://log.example.com/kafka/v3/clusters/memory-cluster-id\"");
        var schemeAlone =
                HttpRequest.newBuilder(gateway.uri(CLUSTER))
                        .header("X-Forwarded-Proto", "https")
                        .build();
        assertThat(client.send(schemeAlone, BodyHandlers.ofString()).body())
                .contains("\"self\":\"https://localhost:" + gateway.port() + "/v3/");
    }

    @ParameterizedTest
    @CsvSource({"''", "/brokers", "/brokers/1", "/broker-configs", "/consumer-groups"})
    void localIsAnAliasOfTheClusterId(String path) throws Exception {
        HttpResponse<String> response = get("/v3/clusters/local" + path);
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEqualTo(get(CLUSTER + path).body());
    }

    @Test
    void anotherClusterIsNotFound() throws Exception {
        HttpResponse<String> response = get("/v3/clusters/other/topics");
        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.body())
                .contains("\"error_code\":404")
                .contains("other")
                .contains("memory-cluster-id");
    }

    @Test
    void brokersAreListedWithTheirAddresses() throws Exception {
        assertThat(get(CLUSTER + "/brokers").body())
                .contains("\"kind\":\"KafkaBrokerList\"")
                .contains("\"broker_id\":1,\"host\":\"localhost\",\"port\":9092");
        assertThat(get(CLUSTER + "/brokers/1").body()).contains("/broker=1\"");
        assertThat(get(CLUSTER + "/brokers/7").statusCode()).isEqualTo(404);
        assertThat(get(CLUSTER + "/brokers/one").statusCode()).isEqualTo(400);
    }

    @Test
    void aTopicIsCreatedDescribedGrownAndDeleted() throws Exception {
        HttpResponse<String> created =
                post(
                        CLUSTER + "/topics",
                        """
                        {"topic_name":"life","partitions_count":2,"replication_factor":null,
                         "configs":[{"name":"retention.ms","value":"60000"}]}\
                        """);
        assertThat(created.statusCode()).isEqualTo(201);
        assertThat(created.headers().firstValue("Location")).contains(url("/topics/life"));
        assertThat(created.body())
                .contains("\"kind\":\"KafkaTopic\"")
                .contains("\"topic_name\":\"life\"")
                .contains("\"is_internal\":false")
                .contains("\"partitions_count\":2")
                .contains("\"replication_factor\":1");
        assertThat(get(CLUSTER + "/topics").body()).contains("\"topic_name\":\"life\"");
        assertThat(get(CLUSTER + "/topics/life/configs/retention.ms").body())
                .contains("\"value\":\"60000\"");

        HttpResponse<String> grown =
                send("PATCH", CLUSTER + "/topics/life", "{\"partitions_count\":3}");
        assertThat(grown.statusCode()).isEqualTo(200);
        assertThat(grown.body()).contains("\"partitions_count\":3");

        assertThat(send("DELETE", CLUSTER + "/topics/life", "").statusCode()).isEqualTo(204);
        HttpResponse<String> gone = get(CLUSTER + "/topics/life");
        assertThat(gone.statusCode()).isEqualTo(404);
        assertThat(gone.body()).contains("\"error_code\":40403");
    }

    @Test
    void inputThatADestructiveRouteWouldIgnoreIsRejected() throws Exception {
        String path = CLUSTER + "/topics/kept";
        String dryRun = "{\"dry_run\":true}";
        send("POST", CLUSTER + "/topics", "{\"topic_name\":\"kept\"}");

        assertThat(send("DELETE", path, dryRun).body()).contains("does not accept a request body");
        assertThat(send("POST", CLUSTER + "/brokers/1/drain", dryRun).body())
                .contains("does not accept a request body");
        assertThat(send("DELETE", path + ";dry_run=true", "").body()).contains("semicolon");
        assertThat(
                        send(
                                        "POST",
                                        path + "/records:delete",
                                        "{\"before\":\"latest\",\"partitions\":[0],\"partitions\":null}")
                                .body())
                .contains("partitions", "Specify each field once.");
        assertThat(
                        send(
                                        "POST",
                                        path + "/configs:alter",
                                        "{\"data\":[],\"validate_only\":\"\"}")
                                .body())
                .contains("for validate_only. Expected true or false.");
        assertThat(
                        send(
                                        "POST",
                                        path + "/configs:alter?dry_run",
                                        "{\"data\":[{\"name\":\"cleanup.policy\",\"value\":\"\"}]}")
                                .body())
                .as("an empty string is still a string")
                .doesNotContain("Expected a string");

        assertThat(send("DELETE", path, "{}").statusCode()).isEqualTo(204);
    }

    @Test
    void aDuplicateTopicIsRejectedAsInConfluentsApi() throws Exception {
        gateway.cluster().addTopic("twice", 1);
        HttpResponse<String> response = post(CLUSTER + "/topics", "{\"topic_name\":\"twice\"}");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("\"error_code\":40002").contains("twice");
    }

    @Test
    void aDryRunCreatesNothing() throws Exception {
        HttpResponse<String> response =
                post(CLUSTER + "/topics", "{\"topic_name\":\"dry\",\"validate_only\":true}");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(get(CLUSTER + "/topics/dry").statusCode()).isEqualTo(404);
    }

    @Test
    void settingsReportTheSourceOfTheirValue() throws Exception {
        gateway.cluster().addTopic("settings", 1);
        String path = CLUSTER + "/topics/settings/configs";
        assertThat(get(path + "/retention.ms").body())
                .contains("\"is_default\":true")
                .contains("\"source\":\"DEFAULT_CONFIG\"");
        assertThat(send("PUT", path + "/retention.ms", "{\"value\":\"1000\"}").statusCode())
                .isEqualTo(204);
        assertThat(get(path + "/retention.ms").body())
                .contains("\"value\":\"1000\",\"is_default\":false")
                .contains("\"source\":\"DYNAMIC_TOPIC_CONFIG\"")
                .contains("\"synonyms\":[{\"name\":\"retention.ms\",\"value\":\"1000\"");
        assertThat(send("DELETE", path + "/retention.ms", "").statusCode()).isEqualTo(204);
        assertThat(get(path + "/retention.ms").body()).contains("\"is_default\":true");
        assertThat(get(path + "/no.such.setting").statusCode()).isEqualTo(404);
    }

    @Test
    void severalSettingsAreAlteredTogether() throws Exception {
        gateway.cluster().addTopic("altered", 1);
        String path = CLUSTER + "/topics/altered/configs";
        assertThat(send("PUT", path + "/retention.ms", "{\"value\":\"5\"}").statusCode())
                .isEqualTo(204);
        HttpResponse<String> response =
                post(
                        path + ":alter",
                        """
                        {"data":[{"name":"retention.bytes","value":"5"},
                                 {"name":"segment.bytes","value":"2000000","operation":"SET"},
                                 {"name":"retention.ms","operation":"DELETE"}]}\
                        """);
        assertThat(response.statusCode()).isEqualTo(204);
        assertThat(get(path + "/segment.bytes").body()).contains("\"value\":\"2000000\"");
        assertThat(get(path + "/retention.ms").body()).contains("\"is_default\":true");
        assertThat(get(CLUSTER + "/topics/-/configs").body()).contains("altered");
        String twice =
                "{\"data\":[{\"name\":\"retention.ms\",\"value\":\"5\"},{\"name\":\"retention.ms\",\"operation\":\"DELETE\"}]}";
        assertThat(post(path + ":alter", twice).statusCode()).isEqualTo(400);
        assertThat(
                        post(path + ":alter", "{\"data\":[{\"name\":\"a\",\"operation\":\"NO\"}]}")
                                .body())
                .contains("Unknown operation NO for a. Use SET or DELETE");
    }

    @Test
    void partitionsLinkToTheirReplicas() throws Exception {
        gateway.cluster().addTopic("parts", 2);
        String path = CLUSTER + "/topics/parts/partitions";
        assertThat(get(path).body())
                .contains("\"kind\":\"KafkaPartitionList\"")
                .contains("\"partition_id\":1")
                .contains(url("/topics/parts/partitions/0/replicas/1"));
        assertThat(get(path + "/0/replicas").body())
                .contains("\"broker_id\":1,\"is_leader\":true,\"is_in_sync\":true");
        assertThat(get(path + "/0/replicas/1").statusCode()).isEqualTo(200);
        assertThat(get(path + "/0/replicas/9").statusCode()).isEqualTo(404);
        assertThat(get(path + "/2").body()).contains("from 0 to 1");
    }

    @Test
    void aCompactedPartitionReportsItsCompactionProgress() throws Exception {
        gateway.cluster().addTopic("prices", 1);
        var log = new BrokerCompaction.Log("prices", 0, true, 5, 300, 100, 1_000, 900, null);
        gateway.cluster()
                .amend(
                        BrokerCompactionResponse.class,
                        _ ->
                                new BrokerCompactionResponse(
                                        new BrokerCompaction(1, 0, 3, 0, List.of(log))));
        String partition = CLUSTER + "/topics/prices/partitions/0";
        assertThat(get(partition).body()).doesNotContain("compaction");
        assertThat(
                        send(
                                        "PUT",
                                        CLUSTER + "/topics/prices/configs/cleanup.policy",
                                        "{\"value\":\"compact,delete\"}")
                                .statusCode())
                .isEqualTo(204);
        assertThat(get(partition).body())
                .contains(
                        "\"compaction\":{\"clean_offset\":5,\"clean_bytes\":300,\"dirty_bytes\":100,"
                                + "\"dirty_ratio\":0.25,\"compacted_ms\":1000,\"saved_bytes\":900,"
                                + "\"failure\":null}");
        assertThat(get(CLUSTER + "/topics/prices/partitions").body()).contains("\"compaction\":{");
    }

    @Test
    void aPartitionReportsItsStartAndEndOffsets() throws Exception {
        gateway.cluster().addTopic("ends", 1);
        String path = CLUSTER + "/topics/ends/partitions/0/offset";
        assertThat(get(path).body()).contains("\"earliest_offset\":0,\"latest_offset\":0");
        assertThat(get(path + "?offset_type=newest").statusCode()).isEqualTo(400);
        assertThat(get(path + "?offset_type=latest").body())
                .contains("\"earliest_offset\":null,\"latest_offset\":0");
        assertThat(get(CLUSTER + "/topics/ends/partitions/7/offset").statusCode()).isEqualTo(404);
    }

    @Test
    void aBrokerListsItsReplicas() throws Exception {
        gateway.cluster().addTopic("replicated", 2);
        assertThat(get(CLUSTER + "/brokers/1/partition-replicas").body())
                .contains("\"kind\":\"KafkaReplicaList\"")
                .contains("\"topic_name\":\"replicated\",\"partition_id\":1,\"broker_id\":1");
        assertThat(get(CLUSTER + "/brokers/9/partition-replicas").statusCode()).isEqualTo(404);
    }

    @Test
    void aClusterWideSettingIsSetAndReset() throws Exception {
        String path = CLUSTER + "/broker-configs";
        String change = "{\"data\":[{\"name\":\"log.retention.ms\",\"value\":\"5\"}]}";
        assertThat(post(path + ":alter", change).statusCode()).isEqualTo(204);
        assertThat(get(path).body()).contains("\"kind\":\"KafkaClusterConfigList\"");
        assertThat(get(path + "/log.retention.ms").body())
                .contains("\"config_type\":\"BROKER\",\"name\":\"log.retention.ms\"")
                .contains("\"value\":\"5\"", "\"source\":\"DYNAMIC_DEFAULT_BROKER_CONFIG\"");
        String back = "{\"data\":[{\"name\":\"log.retention.ms\",\"operation\":\"DELETE\"}]}";
        assertThat(post(path + ":alter", back).statusCode()).isEqualTo(204);
        assertThat(get(path + "/log.retention.ms").statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"0\":[1],\"1\":[1]}|201|\"partitions_count\":2",
                "[{\"partition_id\":0,\"broker_ids\":[1]}]|201|\"partitions_count\":1",
                "null|201|\"partitions_count\":1",
                "{\"first\":[1]}|400|Invalid value first for replicas_assignments",
                "{\"0\":1}|400|Expected an array",
                "3|400|Expected an object"
            })
    void replicasArePlacedByAnObjectOrAList(String assignments, int status, String expected)
            throws Exception {
        HttpResponse<String> response =
                post(
                        CLUSTER + "/topics",
                        "{\"topic_name\":\"placed\",\"replicas_assignments\":" + assignments + "}");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body()).contains(expected);
        send("DELETE", CLUSTER + "/topics/placed", "");
    }

    @Test
    void aValidateOnlyChangeIsNotApplied() throws Exception {
        gateway.cluster().addTopic("checked", 1);
        String ofTopic = CLUSTER + "/topics/checked/configs";
        String ofBrokers = CLUSTER + "/broker-configs";
        String change = "{\"validate_only\":true,\"data\":[{\"name\":\"%s\",\"value\":\"12345\"}]}";
        assertThat(post(ofTopic + ":alter", change.formatted("retention.ms")).statusCode())
                .isEqualTo(204);
        assertThat(post(ofBrokers + ":alter", change.formatted("log.roll.ms")).statusCode())
                .isEqualTo(204);
        assertThat(get(ofTopic + "/retention.ms").body()).doesNotContain("12345");
        assertThat(get(ofBrokers).body()).doesNotContain("12345");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"topic_name\":\"x\",\"partition_count\":3}|422|Unrecognized field: partition_count",
                "{\"topic_name\":\"x\",\"configs\":[{\"nam\":\"a\"}]}|422|Unrecognized field: configs[0].nam",
                "{\"topic_name\":\"x\",\"partitions_count\":\"many\"}|400|many for partitions_count",
                "{\"topic_name\":\"x\",\"configs\":{}}|400|Expected an array",
                "{\"topic_name\":\"x\",}|400|line 1, column 19: unexpected comma",
                "[]|400|Expected an object",
                "null|400|The request body is null",
                "``|400|The request body is missing"
            })
    void anInvalidRequestIsExplainedAndChangesNothing(String body, int status, String message)
            throws Exception {
        HttpResponse<String> response = post(CLUSTER + "/topics", body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.body()).contains(message).doesNotContain("io.taffrail", "java.");
        assertThat(get(CLUSTER + "/topics/x").statusCode()).isEqualTo(404);
    }

    @Test
    void nullIsAcceptedForOmittedFields() throws Exception {
        String body = "{\"topic_name\":\"nulls\",\"partitions_count\":null,\"other\":null}";
        assertThat(post(CLUSTER + "/topics", body).statusCode()).isEqualTo(201);
    }

    @Test
    void invalidJsonIsRejectedInTheV3Format() throws Exception {
        HttpResponse<String> response = post(CLUSTER + "/topics", "{\"topic_name\":");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("\"error_code\":400").doesNotContain("Exception");
        HttpResponse<String> unnamed = post(CLUSTER + "/topics", "{}");
        assertThat(unnamed.body()).contains("topic_name is required");
    }

    @Test
    void aClientThatAcceptsProblemJsonGetsIt() throws Exception {
        var request =
                HttpRequest.newBuilder(gateway.uri(CLUSTER + "/topics/nowhere"))
                        .header("Accept", "application/json, application/problem+json")
                        .build();
        HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
        assertThat(response.headers().firstValue("Content-Type"))
                .hasValueSatisfying(
                        type -> assertThat(type).startsWith("application/problem+json"));
        assertThat(response.body()).contains("\"title\":").contains("\"error_code\":40403");
    }

    @Test
    void healthAndMetricsAreServedAtTheCommonAliasPaths() throws Exception {
        for (String alias : new String[] {"/healthz", "/healthy"}) {
            assertThat(get(alias).body()).contains("\"status\":\"UP\"");
        }
        for (String alias : new String[] {"/readyz", "/ready", "/status/ready", "/_health"}) {
            assertThat(get(alias).body()).contains("\"status\"");
        }
        assertThat(get("/metrics").body()).contains("taffrail_http_records_in_total");
    }

    private static String url(String path) {
        return "http://localhost:" + gateway.port() + CLUSTER + path;
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return client.send(
                HttpRequest.newBuilder(gateway.uri(path)).build(), BodyHandlers.ofString());
    }

    private static HttpResponse<String> post(String path, String body) throws Exception {
        return send("POST", path, body);
    }

    private static HttpResponse<String> send(String method, String path, String body)
            throws Exception {
        return client.send(
                HttpRequest.newBuilder(gateway.uri(path))
                        .header("Content-Type", JSON)
                        .method(method, BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }

    @Test
    void aValueThatTheControllerDoesNotStoreIsConfirmed() throws Exception {
        var response =
                post(
                        CLUSTER + "/broker-configs:alter",
                        "{\"data\":[{\"name\":\"cluster.passive\",\"value\":\"false\"}]}");

        assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
    }
}
