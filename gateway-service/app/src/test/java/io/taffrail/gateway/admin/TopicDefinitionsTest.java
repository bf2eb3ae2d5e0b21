package io.taffrail.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Topics that are exported and imported over HTTP. */
@Tag("slow")
class TopicDefinitionsTest {

    private static final String CLUSTER = "/v3/clusters/memory-cluster-id";

    private MemoryGateway gateway;
    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeEach
    void start() {
        gateway = MemoryGateway.start(Map.of());
    }

    @AfterEach
    void stop() {
        client.close();
        gateway.close();
    }

    @Test
    void anExportCanBeImported() throws Exception {
        gateway.cluster().addTopic("orders", 2);
        gateway.cluster().addTopic("__consumer_offsets", 50);
        put("/topic-definitions", "{\"name\":\"orders\",\"settings\":{\"retention.ms\":\"1000\"}}");
        HttpResponse<String> export = get("/topic-definitions");

        assertThat(export.headers().firstValue("Content-Type")).hasValue("application/json");
        assertThat(export.body())
                .contains("\"name\": \"orders\"", "\"retention.ms\": \"1000\"")
                .doesNotContain("__consumer_offsets");
        assertThat(put("/topic-definitions", export.body()).body())
                .contains("\"created_count\":0,\"changed_count\":0,\"unchanged_count\":1,");

        String one = get("/topic-definitions/orders").body();
        delete("/topics/orders");
        assertThat(put("/topic-definitions/orders", one).body()).contains("\"created_count\":1");
        assertThat(get("/topic-definitions/orders").body()).isEqualTo(one);
    }

    @Test
    void aDryRunListsTheChangesAndMakesNone() throws Exception {
        gateway.cluster().addTopic("orders", 2);
        String file =
                """
                {"topics":[
                  {"name":"orders","partitions":3,"settings":{"retention.ms":1000}},
                  {"name":"bills"}]}\
                """;
        HttpResponse<String> response = put("/topic-definitions?dry_run=true", file);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.body())
                .contains("\"dry_run\":true,\"created_count\":1,\"changed_count\":1")
                .contains(
                        "{\"topic_name\":\"orders\",\"is_new\":false,\"may_delete_records\":true,"
                                + "\"changes\":[{\"name\":\"partitions\",\"before\":\"2\",\"after\":\"3\"},"
                                + "{\"name\":\"retention.ms\",\"before\":null,\"after\":\"1000\"}]}");
        assertThat(get("/topics/orders").body()).contains("\"partitions_count\":2");
        assertThat(get("/topics/bills").statusCode()).isEqualTo(404);

        assertThat(put("/topic-definitions", file).body()).contains("\"dry_run\":false");
        assertThat(get("/topics/orders").body()).contains("\"partitions_count\":3");
        assertThat(get("/topics/bills").statusCode()).isEqualTo(200);
    }

    @Test
    void nothingIsChangedWhenOnePartIsInvalid() throws Exception {
        gateway.cluster().addTopic("orders", 2);
        HttpResponse<String> response =
                put(
                        "/topic-definitions",
                        """
                        {"topics":[
                          {"name":"bills"},
                          {"name":"orders","partitions":1}]}\
                        """);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body())
                .contains("line 3: Topic orders has 2 partitions and cannot be reduced to 1");
        assertThat(get("/topics/bills").statusCode()).isEqualTo(404);
    }

    @Test
    void aFileInAnotherTextEncodingIsAccepted() throws Exception {
        String file = "\ufeff{\r\n\"topics\": [\r\n{\"name\": \"a\"}\r\n]}\r\n";
        assertThat(put("/topic-definitions", file).body()).contains("\"created_count\":1");
        var utf16 =
                BodyPublishers.ofByteArray(
                        file.replace("\"a\"", "\"b\"").getBytes(StandardCharsets.UTF_16LE));
        assertThat(
                        client.send(
                                        HttpRequest.newBuilder(
                                                        gateway.uri(CLUSTER + "/topic-definitions"))
                                                .PUT(utf16)
                                                .build(),
                                        BodyHandlers.ofString())
                                .body())
                .contains("\"created_count\":1");
        assertThat(put("/topic-definitions", file.replace("}", ",}")).body())
                .contains("line 3, column 14: ");
    }

    @Test
    void aFileWhoseTopicDiffersFromThePathIsRejected() throws Exception {
        assertThat(put("/topic-definitions/bills", "{\"name\":\"orders\"}").body())
                .contains("The path names topic bills, but the file defines orders");
        assertThat(put("/topic-definitions?dryrun=true", "{\"name\":\"orders\"}").body())
                .contains("Unknown query parameter dryrun");
        assertThat(get("/topics/orders").statusCode()).isEqualTo(404);
        assertThat(get("/topic-definitions/orders").statusCode()).isEqualTo(404);
    }

    @Test
    void moreTopicsThanOneBatchAreCreated() throws Exception {
        var file = new StringBuilder("{\"topics\":[");
        for (int i = 0; i < 150; i++) {
            file.append(i == 0 ? "" : ",").append("{\"name\":\"many-").append(i).append("\"}");
        }
        assertThat(put("/topic-definitions", file.append("]}").toString()).body())
                .contains("\"created_count\":150");
        assertThat(get("/topics/many-149").statusCode()).isEqualTo(200);
    }

    @Test
    void theRoutesAreInTheOpenApiDocument() throws Exception {
        var request = HttpRequest.newBuilder(gateway.uri("/openapi.json")).build();
        assertThat(client.send(request, BodyHandlers.ofString()).body())
                .contains("/v3/clusters/{cluster}/topic-definitions/{topic}")
                .contains("/v3/clusters/{cluster}/topics/{topic}/records:delete");
    }

    private HttpResponse<String> get(String path) throws Exception {
        return client.send(
                HttpRequest.newBuilder(gateway.uri(CLUSTER + path)).build(),
                BodyHandlers.ofString());
    }

    private void delete(String path) throws Exception {
        client.send(
                HttpRequest.newBuilder(gateway.uri(CLUSTER + path)).DELETE().build(),
                BodyHandlers.discarding());
    }

    private HttpResponse<String> put(String path, String body) throws Exception {
        return client.send(
                HttpRequest.newBuilder(gateway.uri(CLUSTER + path))
                        .PUT(BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }
}
