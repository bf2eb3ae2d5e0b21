package io.taffrail.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.NodeRegistered;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cluster operations over HTTP. */
@Tag("slow")
class OperationsTest {

    private static final String CLUSTER = "/v3/clusters/memory-cluster-id";

    private static MemoryGateway gateway;
    private static HttpClient client;

    @BeforeAll
    static void start() {
        gateway =
                MemoryGateway.start(
                        Map.of("taffrail.gateway.broker-properties.[num.partitions]", "3"));
        client = HttpClient.newHttpClient();
        gateway.cluster().addBroker(2);
        gateway.cluster().holdReplication();
    }

    @AfterAll
    static void stop() {
        client.close();
        gateway.close();
    }

    @Test
    void aReassignmentIsStartedListedAndCancelled() throws Exception {
        gateway.cluster().addTopic("moving", 2);
        String path = CLUSTER + "/topics/moving/partitions/0/reassignment";
        assertThat(send("GET", path, "").statusCode()).isEqualTo(404);

        HttpResponse<String> begun = send("PUT", path, "{\"replicas\":[2]}");

        assertThat(begun.statusCode()).isEqualTo(200);
        assertThat(begun.body())
                .contains("\"kind\":\"KafkaReassignment\"")
                .contains("\"adding_replicas\":[2],\"removing_replicas\":[1]");
        assertThat(send("GET", path, "").body()).isEqualTo(begun.body());
        for (String all : List.of("/topics/-", "/topics/moving")) {
            assertThat(send("GET", CLUSTER + all + "/partitions/-/reassignment", "").body())
                    .contains("\"kind\":\"KafkaReassignmentList\"")
                    .contains("\"topic_name\":\"moving\",\"partition_id\":0");
        }
        assertThat(send("DELETE", path, "").statusCode()).isEqualTo(204);
        assertThat(send("GET", path, "").statusCode()).isEqualTo(404);
        HttpResponse<String> again = send("DELETE", path, "");
        assertThat(again.statusCode()).isEqualTo(404);
        assertThat(again.body()).contains("moving-0 is not being reassigned");
    }

    @Test
    void severalReassignmentsHaveIndependentResults() throws Exception {
        gateway.cluster().addTopic("many", 2);

        HttpResponse<String> response =
                send(
                        "POST",
                        CLUSTER + "/topics/-/partitions/-/reassignment",
                        """
                        {"data":[{"topic_name":"many","partition_id":1,"replicas":[1,2]},
                                 {"topic_name":"nowhere","partition_id":0,"replicas":[1]}]}\
                        """);

        assertThat(response.statusCode()).isEqualTo(207);
        assertThat(response.body())
                .contains("\"topic_name\":\"many\",\"partition_id\":1,\"error_code\":200")
                .contains("\"topic_name\":\"nowhere\",\"partition_id\":0,\"error_code\":40403");
        assertThat(gateway.cluster().image().partition("many", 1).addingReplicas())
                .containsExactly(2);
    }

    @Test
    void aMissingFieldIsNamedInTheError() throws Exception {
        gateway.cluster().addTopic("asked", 1);
        String path = CLUSTER + "/topics/asked/partitions/0/reassignment";
        assertThat(send("PUT", path, "{}").body()).contains("replicas is required");
        assertThat(
                        send(
                                        "POST",
                                        CLUSTER + "/topics/-/partitions/-/reassignment",
                                        "{\"data\":[{\"topic_name\":\"asked\"}]}")
                                .body())
                .contains("topic_name and partition_id");
        assertThat(send("POST", CLUSTER + "/leader-elections", "{}").body())
                .contains("election_type is required");
        assertThat(
                        send("POST", CLUSTER + "/leader-elections", "{\"election_type\":\"FAIR\"}")
                                .body())
                .contains("Unknown election_type FAIR");
    }

    @Test
    void anElectionHasAResultForEachPartition() throws Exception {
        gateway.cluster().addTopic("led", 2, List.of(1, 2));
        PartitionImage second = gateway.cluster().image().partition("led", 1);
        gateway.cluster()
                .apply(
                        new PartitionChanged(
                                gateway.cluster().image().topic("led").id(),
                                second.withLeader(2, List.of(1, 2), List.of()),
                                ChangeReason.LEADER_FENCED));

        HttpResponse<String> response =
                send(
                        "POST",
                        CLUSTER + "/leader-elections",
                        """
                        {"election_type":"preferred","partitions":[
                          {"topic_name":"led","partition_id":0},
                          {"topic_name":"led","partition_id":1}]}\
                        """);

        assertThat(response.statusCode()).isEqualTo(207);
        assertThat(response.body())
                .contains(
                        "\"partition_id\":0,\"error_code\":409,\"message\":\"partition led-0 is already led by node 1\"")
                .contains("\"partition_id\":1,\"error_code\":200");
        assertThat(gateway.cluster().image().partition("led", 1).leader()).isEqualTo(1);
    }

    @Test
    void aDrainReportsTheRemainingLeadersAndCanBeEnded() throws Exception {
        gateway.cluster().addTopic("kept", 3);
        String path = CLUSTER + "/brokers/2/drain";
        assertThat(send("GET", path, "").body()).contains("\"is_draining\":false");

        HttpResponse<String> begun = send("POST", path, "");

        assertThat(begun.statusCode()).isEqualTo(200);
        assertThat(begun.body())
                .contains("\"kind\":\"KafkaBrokerDrain\"")
                .contains("\"broker_id\":2,\"is_draining\":true,\"is_drained\":true")
                .contains("\"leaders_count\":0");
        assertThat(send("GET", CLUSTER + "/brokers/-/drain", "").body())
                .contains("\"broker_id\":1,\"is_draining\":false,\"is_drained\":false")
                .contains("\"broker_id\":2,\"is_draining\":true");
        assertThat(send("DELETE", path, "").statusCode()).isEqualTo(204);
        assertThat(send("GET", path, "").body()).contains("\"is_draining\":false");
        assertThat(send("POST", CLUSTER + "/brokers/9/drain", "").statusCode()).isEqualTo(404);
    }

    @Test
    void onlyAStoppedBrokerCanBeUnregistered() throws Exception {
        registerFenced(5);
        assertThat(send("DELETE", CLUSTER + "/brokers/5", "").statusCode()).isEqualTo(204);
        assertThat(gateway.cluster().image().node(5)).isNull();
        assertThat(send("DELETE", CLUSTER + "/brokers/5", "").statusCode()).isEqualTo(404);

        HttpResponse<String> alive = send("DELETE", CLUSTER + "/brokers/2", "");
        assertThat(alive.statusCode()).isEqualTo(409);
        assertThat(alive.body()).contains("Broker 2 is running");
    }

    @Test
    void theQuorumReportsItsLeaderAndEachVotersLag() throws Exception {
        assertThat(send("GET", CLUSTER + "/quorum", "").body())
                .contains("\"kind\":\"KafkaQuorum\"")
                .contains("\"leader_id\":3,\"leader_epoch\":7,\"committed_index\":100")
                .contains(
                        "\"controller_id\":2,\"host\":\"controller-2\",\"port\":9094,\"is_leader\":false,\"last_index\":90,\"lag\":10")
                .contains("\"controller_id\":4,\"host\":null")
                .contains("\"last_index\":null,\"lag\":null");
    }

    @Test
    void controllersAreAddedAndRemoved() throws Exception {
        String path = CLUSTER + "/quorum/voters";
        HttpResponse<String> twice =
                send("POST", path, "{\"controller_id\":3,\"host\":\"c\",\"port\":9094}");
        assertThat(twice.statusCode()).isEqualTo(409);
        assertThat(twice.body()).contains("controller 3 is a voter already");
        assertThat(send("POST", path, "{\"controller_id\":3}").body())
                .contains("controller_id, host and port");
        assertThat(send("POST", path, "{\"controller_id\":5,\"host\":\"e\",\"port\":9094}").body())
                .contains("\"controller_id\":5");
        assertThat(send("DELETE", path + "/5", "").statusCode()).isEqualTo(204);
        assertThat(send("DELETE", path + "/9", "").statusCode()).isEqualTo(404);
    }

    @Test
    void aBrokersSettingsAreQueriedAndChanged() throws Exception {
        String path = CLUSTER + "/brokers/2/configs";
        assertThat(send("GET", path, "").body())
                .contains("\"kind\":\"KafkaBrokerConfigList\"")
                .contains("\"broker_id\":2,\"name\":\"log.dirs\",\"value\":\"/logs\"");
        assertThat(send("GET", path + "/num.partitions", "").body())
                .contains(
                        "\"resource_name\":\"crn:///kafka=memory-cluster-id/broker=2/config=num.p")
                .contains("\"value\":\"3\",\"is_default\":false,\"is_read_only\":false")
                .contains("\"source\":\"STATIC_BROKER_CONFIG\"")
                .contains("\"type\":\"INT\",\"documentation\":\"The number of partitions")
                .contains("\"has_effect\":true");

        String change = "{\"data\":[{\"name\":\"num.partitions\",\"value\":\"5\"}]%s}";
        String checked = change.formatted(",\"validate_only\":true");
        assertThat(send("POST", path + ":alter", checked).statusCode()).isEqualTo(204);
        assertThat(send("GET", path + "/num.partitions", "").body()).contains("\"value\":\"3\"");
        assertThat(send("POST", path + ":alter", change.formatted("")).statusCode()).isEqualTo(204);
        assertThat(send("GET", path + "/num.partitions", "").body())
                .contains("\"value\":\"5\"")
                .contains("\"synonyms\":[{\"name\":\"num.partitions\",\"value\":\"5\",")
                .contains("\"value\":\"3\",\"source\":\"STATIC_BROKER_CONFIG\"");

        assertThat(send("PUT", path + "/num.partitions", "{\"value\":\"6\"}").statusCode())
                .isEqualTo(204);
        assertThat(send("GET", CLUSTER + "/brokers/-/configs", "").body())
                .contains("\"broker_id\":1,\"name\":\"num.partitions\",\"value\":\"3\"")
                .contains("\"broker_id\":2,\"name\":\"num.partitions\",\"value\":\"6\"");
        assertThat(send("DELETE", path + "/num.partitions", "").statusCode()).isEqualTo(204);
        assertThat(send("GET", path + "/num.partitions", "").body()).contains("\"value\":\"3\"");
    }

    @Test
    void aSettingOrABrokerThatDoesNotExistIsNotFound() throws Exception {
        for (String path :
                List.of("/brokers/9/configs", "/brokers/9/configs/a", "/brokers/2/configs/a.b")) {
            assertThat(send("GET", CLUSTER + path, "").statusCode()).as(path).isEqualTo(404);
        }
        HttpResponse<String> set =
                send("PUT", CLUSTER + "/brokers/2/configs/a.b", "{\"value\":\"1\"}");
        assertThat(set.statusCode()).isEqualTo(404);
        assertThat(set.body()).contains("a.b is not a broker setting");
    }

    @Test
    void aclRequestsAreRejectedWithoutAnAuthorizerAsInKafka() throws Exception {
        for (String method : List.of("GET", "POST", "DELETE")) {
            HttpResponse<String> response = send(method, CLUSTER + "/acls", "");
            assertThat(response.statusCode()).as(method).isEqualTo(400);
            assertThat(response.body()).contains("\"error_code\":40002").contains("No authorizer");
        }
        assertThat(send("POST", CLUSTER + "/acls:batch", "{}").statusCode()).isEqualTo(400);
    }

    @Test
    void theSettingsOfSeveralTopicsChangeInOneRequest() throws Exception {
        gateway.cluster().addTopic("several-1", 1);
        gateway.cluster().addTopic("several-2", 1);
        String change =
                "{\"data\":[{\"topic_name\":\"several-1\",\"configs\":[{\"name\":\"%s\",\"value\":"
                        + "\"777\"}]},{\"topic_name\":\"%s\",\"configs\":[{\"name\":\"retention.ms\","
                        + "\"value\":\"777\"}]}],\"validate_only\":%s}";
        String path = CLUSTER + "/topics/-/configs";
        String unknownTopic = change.formatted("retention.ms", "nowhere", false);
        assertThat(send("POST", path + ":alter", unknownTopic).body()).contains("40403", "nowhere");
        String unknownSetting = change.formatted("no.such", "several-2", false);
        assertThat(send("POST", path + ":alter", unknownSetting).statusCode()).isEqualTo(404);
        String checked = change.formatted("retention.ms", "several-2", true);
        assertThat(send("POST", path + ":alter", checked).statusCode()).isEqualTo(204);
        assertThat(send("GET", path, "").body()).doesNotContain("\"777\"");

        gateway.cluster().rejectNextChange(ErrorCode.INVALID_CONFIG);
        HttpResponse<String> some =
                send("POST", path + ":alter", change.formatted("retention.ms", "several-2", false));
        assertThat(some.statusCode()).isEqualTo(207);
        assertThat(some.body())
                .startsWith("{\"failures\":[{\"topic_name\":\"several-1\",\"error_code\":40002,");
        assertThat(send("GET", CLUSTER + "/topics/several-1/configs/retention.ms", "").body())
                .doesNotContain("\"777\"");
        assertThat(send("GET", CLUSTER + "/topics/several-2/configs/retention.ms", "").body())
                .contains("\"777\"");
    }

    private static void registerFenced(int id) {
        gateway.cluster()
                .apply(
                        new NodeRegistered(
                                new NodeImage(
                                        id,
                                        NodeRole.BROKER,
                                        id,
                                        UUID.randomUUID(),
                                        List.of(new Endpoint("KAFKA", "localhost", 9000 + id)),
                                        null,
                                        true,
                                        false,
                                        List.of())));
    }

    private static HttpResponse<String> send(String method, String path, String body)
            throws Exception {
        return client.send(
                HttpRequest.newBuilder(gateway.uri(path))
                        .header("Content-Type", "application/json")
                        .method(
                                method,
                                body.isEmpty()
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }
}
