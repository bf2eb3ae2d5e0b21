package io.taffrail.gateway.rest.v2;

import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import io.taffrail.gateway.app.MemoryGateway;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** A client of the v2 API that creates consumer instances and calls them by path. */
final class ConsumerProbe {

    static final String V2 = "application/vnd.kafka.v2+json";
    static final String JSON_V2 = "application/vnd.kafka.json.v2+json";

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final MemoryGateway gateway;

    ConsumerProbe(MemoryGateway gateway) {
        this.gateway = gateway;
    }

    HttpResponse<String> request(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(URI.create(gateway.uri(path).toString()))
                        .timeout(Duration.ofSeconds(20))
                        .method(
                                method,
                                body.isEmpty()
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return CLIENT.send(request.build(), BodyHandlers.ofString());
    }

    HttpResponse<String> post(String path, String body) throws IOException, InterruptedException {
        return request("POST", path, body, "Content-Type", V2);
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return request("GET", path, "");
    }

    /** Creates an instance and returns its path. */
    String consumer(String group, String settings) throws IOException, InterruptedException {
        var response = post("/consumers/" + group, settings);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return URI.create(JsonPath.read(response.body(), "$.base_uri")).getPath();
    }

    /** Creates an instance that reads a topic from its start as a member of the group. */
    String subscribed(String group, String topic, String settings)
            throws IOException, InterruptedException {
        String path =
                consumer(
                        group,
                        "{\"format\":\"json\",\"auto.offset.reset\":\"earliest\","
                                + settings
                                + "}");
        var response = post(path + "/subscription", "{\"topics\":[\"" + topic + "\"]}");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
        return path;
    }

    void produce(String topic, String... values) throws IOException, InterruptedException {
        for (String value : values) {
            var response = post("/topics/" + topic + "/records", value);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        }
    }

    /** Sends a GET, closes the sending side, and returns what arrives until the connection ends. */
    String abandon(String path) throws IOException {
        try (var connection = new Socket("localhost", gateway.port())) {
            connection.setSoTimeout(20_000);
            connection
                    .getOutputStream()
                    .write(
                            ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
            connection.shutdownOutput();
            return new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static List<Object> values(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonPath.read(response.body(), "$[*].value");
    }

    static int errorCode(HttpResponse<String> response) {
        assertThat(response.headers().firstValue("Content-Type")).hasValue(V2);
        return JsonPath.read(response.body(), "$.error_code");
    }
}
