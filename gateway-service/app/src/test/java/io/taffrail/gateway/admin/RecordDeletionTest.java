package io.taffrail.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Deletes old records over HTTP. Each topic has two partitions, and five records in partition 0.
 */
@Tag("slow")
class RecordDeletionTest {

    private static final String TOPICS = "/v3/clusters/memory-cluster-id/topics/";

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
    void aDryRunCountsTheRecordsAndDeletesNone() throws Exception {
        topic("counted");
        var response = delete("counted", "?dry_run=true", "{\"before\":\"latest\"}");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.body())
                .contains("\"dry_run\":true,\"records_count\":5,")
                .contains(
                        "{\"partition_id\":0,\"log_start_offset\":0,\"log_end_offset\":5,"
                                + "\"new_start_offset\":5,\"records_count\":5}")
                .contains("{\"partition_id\":1,\"log_start_offset\":0,\"log_end_offset\":0,");
        assertThat(startOf("counted")).contains("\"earliest_offset\":0");
    }

    @Test
    void recordsAreDeletedUpToAnOffsetOrATime() throws Exception {
        topic("shortened");
        assertStartsAt("{\"before\":\"1h\"}", 0);
        assertStartsAt("{\"before\":\"shortened:0=1\"}", 1);
        assertStartsAt("{\"before\":2,\"partitions\":[0]}", 2);
        assertThat(delete("shortened", "", "{\"before\":\"@4102444800000\"}").body())
                .contains("is in the future");
        assertStartsAt("{\"before\":\"@" + (System.currentTimeMillis() + 30_000) + "\"}", 5);
    }

    private static void assertStartsAt(String body, long offset) throws Exception {
        var response = delete("shortened", "", body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(startOf("shortened")).as(body).contains("\"earliest_offset\":" + offset + ",");
    }

    @Test
    void anOffsetBeyondTheEndOfOnePartitionDeletesNothingInAny() throws Exception {
        topic("even");
        var response = delete("even", "", "{\"before\":\"3\"}");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("Offset 3 is beyond the end of even-1, which is 0");
        assertThat(startOf("even")).contains("\"earliest_offset\":0");
    }

    @Test
    void aCompactedTopicIsRejectedEvenInADryRun() throws Exception {
        topic("compacted");
        gateway.cluster()
                .apply(
                        new ConfigChanged(
                                ConfigResource.topic("compacted"), "cleanup.policy", "compact"));
        var response = delete("compacted", "?dry_run=true", "{\"before\":\"latest\"}");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body())
                .contains("\"error_code\":40002", "because its cleanup.policy is compact");
    }

    @Test
    void unknownResourcesAndInvalidInputAreNamed() throws Exception {
        topic("named");
        assertThat(delete("not", "", "{\"before\":\"latest\"}").statusCode()).isEqualTo(404);
        assertThat(delete("named", "", "{\"before\":\"latest\",\"partitions\":[7]}").statusCode())
                .isEqualTo(404);
        assertThat(delete("named", "", "{}").body()).contains("before is required");
        assertThat(delete("named", "", "{\"before\":\"soon\"}").body())
                .contains("'soon' is not a valid position");
        assertThat(delete("named", "", "{\"before\":\"other:0=1\"}").body())
                .contains("names a partition of topic other");
        assertThat(delete("named", "?dryrun=true", "{\"before\":\"latest\"}").body())
                .contains("Unknown query parameter dryrun");
        assertThat(startOf("named")).contains("\"earliest_offset\":0");
    }

    private static void topic(String name) throws Exception {
        gateway.cluster().addTopic(name, 2);
        for (int i = 0; i < 5; i++) {
            var post =
                    HttpRequest.newBuilder(gateway.uri("/topics/" + name + "/records?partition=0"))
                            .POST(BodyPublishers.ofString("x"))
                            .build();
            client.send(post, BodyHandlers.discarding());
        }
        assertThat(gateway.cluster().endOffset(new TopicPartition(name, 0))).isEqualTo(5);
    }

    private static HttpResponse<String> delete(String topic, String query, String body)
            throws Exception {
        var request =
                HttpRequest.newBuilder(gateway.uri(TOPICS + topic + "/records:delete" + query))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(body))
                        .build();
        return client.send(request, BodyHandlers.ofString());
    }

    private static String startOf(String topic) throws Exception {
        var request =
                HttpRequest.newBuilder(gateway.uri(TOPICS + topic + "/partitions/0/offset"))
                        .build();
        return client.send(request, BodyHandlers.ofString()).body();
    }
}
