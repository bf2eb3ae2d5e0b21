package io.taffrail.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.GroupCalls.Heartbeat;
import io.taffrail.gateway.clusterclient.TopicPartition;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transcripts of the v3 consumer group resources. */
class ConsumerGroupsTest {

    private static final String GROUPS = "/v3/clusters/memory-cluster-id/consumer-groups";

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

    /**
     * Creates a group whose only member reads the topic, with three unread records in partition 0.
     */
    private static void group(String name) throws Exception {
        gateway.cluster().addTopic(name, 2);
        for (int i = 0; i < 3; i++) {
            var post =
                    HttpRequest.newBuilder(gateway.uri("/topics/" + name + "/records?partition=0"))
                            .POST(BodyPublishers.ofString("x"))
                            .build();
            client.send(post, BodyHandlers.discarding());
        }
        gateway.groups()
                .heartbeat(
                        new Heartbeat(
                                name, "m1", GroupCalls.JOINING, 1000, List.of(name), Set.of()));
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return client.send(
                HttpRequest.newBuilder(gateway.uri(path)).build(), BodyHandlers.ofString());
    }

    @Test
    void groupsAndTheirMembersAreListed() throws Exception {
        group("listed");
        var all = get(GROUPS);
        assertThat(all.statusCode()).as(all.body()).isEqualTo(200);
        assertThat(all.body())
                .contains("\"kind\":\"KafkaConsumerGroupList\"")
                .contains("\"consumer_group_id\":\"listed\"");
        var one = get(GROUPS + "/listed");
        assertThat(one.body())
                .contains("crn:///kafka=memory-cluster-id/consumer-group=listed")
                .contains("\"is_simple\":false,\"partition_assignor\":\"uniform\"")
                .contains("\"state\":\"STABLE\",\"type\":\"CONSUMER\"");
        assertThat(get(GROUPS + "/listed/consumers").body())
                .contains(
                        "\"consumer_id\":\"m1\",\"instance_id\":null,\"client_id\":\""
                                + gateway.cluster().linked().clientId()
                                + "\"");
        assertThat(get(GROUPS + "/listed/consumers/m1").body()).contains("KafkaConsumer");
        List<Integer> partitions =
                JsonPath.read(
                        get(GROUPS + "/listed/consumers/m1/assignments").body(),
                        "$.data[*].partition_id");
        assertThat(partitions).containsExactly(0, 1);
        assertThat(
                        get(GROUPS + "/listed/consumers/m1/assignments/listed/partitions/1")
                                .statusCode())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "team/app",
                "a;b=c",
                "a,b",
                "50%",
                "%2F",
                "why?",
                "c#",
                "two words",
                "a+b",
                "a\\b",
                "a/../b",
                "..",
                ".",
                "-",
                "Zoë",
                "{a}",
                "a:b",
                "//"
            })
    void everyRouteReachesAGroupWhateverItsName(String name) throws Exception {
        if (gateway.cluster().image().topic("any") == null) {
            gateway.cluster().addTopic("any", 1);
        }
        gateway.groups()
                .heartbeat(
                        new Heartbeat(
                                name, "m1", GroupCalls.JOINING, 1000, List.of("any"), Set.of()));
        String path =
                URLEncoder.encode(name, StandardCharsets.UTF_8)
                        .replace("+", "%20")
                        .replace(".", "%2E");
        var found = get(GROUPS + "/" + path);
        assertThat(found.statusCode()).as(found.body()).isEqualTo(200);
        String id = JsonPath.read(found.body(), "$.consumer_group_id");
        assertThat(id).isEqualTo(name);
        String consumers = JsonPath.read(found.body(), "$.consumers.related");
        var followed =
                client.send(
                        HttpRequest.newBuilder(URI.create(consumers)).build(),
                        BodyHandlers.ofString());
        assertThat(followed.body()).as(consumers).contains("\"consumer_id\":\"m1\"");

        var shown = get("/ui/v1/groups/" + path);
        assertThat(shown.statusCode()).as(shown.body()).isEqualTo(200);
        String group = JsonPath.read(shown.body(), "$.group");
        assertThat(group).isEqualTo(name);

        var made =
                client.send(
                        HttpRequest.newBuilder(gateway.uri("/consumers/" + path))
                                .POST(BodyPublishers.ofString("{}"))
                                .build(),
                        BodyHandlers.ofString());
        assertThat(made.statusCode()).as(made.body()).isEqualTo(200);
        String instance = JsonPath.read(made.body(), "$.base_uri");
        var deleted =
                client.send(
                        HttpRequest.newBuilder(URI.create(instance)).DELETE().build(),
                        BodyHandlers.ofString());
        assertThat(deleted.statusCode()).as(instance + deleted.body()).isEqualTo(204);
    }

    @Test
    void theCoordinatorIsTheNodeThatClientsSee() throws Exception {
        group("coordinated");
        gateway.cluster().moveGateway(9092);
        assertThat(coordinator()).as("one process with the broker").endsWith("/brokers/1");
        gateway.cluster().moveGateway(9093);
        assertThat(coordinator()).endsWith("/brokers/1000");
        for (String path : List.of("", "/configs", "/partition-replicas")) {
            var response = get(URI.create(coordinator()).getPath() + path);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        }
    }

    private static String coordinator() throws Exception {
        return JsonPath.read(get(GROUPS + "/coordinated").body(), "$.coordinator.related");
    }

    @Test
    void unknownResourcesAre404() throws Exception {
        group("there");
        for (String path :
                List.of(
                        "/not",
                        "/not/lags",
                        "/there/consumers/m2",
                        "/there/consumers/m1/assignments/there/partitions/9",
                        "/there/lags/there/partitions/9")) {
            assertThat(get(GROUPS + path).statusCode()).as(path).isEqualTo(404);
        }
        assertThat(get("/v3/clusters/other/consumer-groups").statusCode()).isEqualTo(404);
    }

    @Test
    void withoutACommitLagCountsFromTheLogStart() throws Exception {
        group("new");
        String lag = get(GROUPS + "/new/lags/new/partitions/0").body();
        assertThat(lag)
                .contains("\"current_offset\":0,\"log_end_offset\":3,\"lag\":3,")
                .contains("\"consumer_id\":\"m1\"");
        assertThat(lag).contains("\"lag_seconds\":null");
    }

    @Test
    void missingCommitsAndDeletedPositionsAreReported() throws Exception {
        group("marked");
        assertThat(get(GROUPS + "/marked/lags/marked/partitions/0").body())
                .contains("\"committed_offset\":null,\"log_start_offset\":0,\"lost_offsets\":0,");
        gateway.groups().commit("marked", "m1", 2, Map.of(new TopicPartition("marked", 0), 1L));
        gateway.cluster().deleteRecordsBefore(new TopicPartition("marked", 0), 2);
        assertThat(get(GROUPS + "/marked/lags/marked/partitions/0").body())
                .contains("\"current_offset\":1,\"log_end_offset\":3,\"lag\":1,")
                .contains("\"committed_offset\":1,\"log_start_offset\":2,\"lost_offsets\":1,");
    }

    @Test
    void lagIsCountedInRecordsAndSeconds() throws Exception {
        group("behind");
        gateway.groups().commit("behind", "m1", 2, Map.of(new TopicPartition("behind", 0), 2L));
        String summary = get(GROUPS + "/behind/lag-summary").body();
        assertThat(summary)
                .contains("\"max_lag_topic_name\":\"behind\",\"max_lag_partition_id\":0")
                .contains("\"max_lag\":1,")
                .contains("\"total_lag\":1,");
        gateway.groups().commit("behind", "m1", 2, Map.of(new TopicPartition("behind", 0), 3L));
        String list = get(GROUPS + "/behind/lags").body();
        List<Number> seconds = JsonPath.read(list, "$.data[*].lag_seconds");
        assertThat(seconds).allMatch(each -> each.doubleValue() == 0);
    }
}
