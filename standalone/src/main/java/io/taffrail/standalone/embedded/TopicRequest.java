package io.taffrail.standalone.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Creates a topic over HTTP. It uses HttpURLConnection, which leaves no thread behind in the test
 * process.
 */
record TopicRequest(String topic, int partitions) {

    private static final Pattern CLUSTER_ID = Pattern.compile("\"cluster_id\":\"([^\"]+)\"");

    private record Response(int status, String text) {}

    /**
     * @throws IllegalStateException if the topic cannot be created, with the cluster's reason
     */
    void send(String httpUrl) throws IOException {
        String clusters = httpUrl + "/v3/clusters";
        Matcher id = CLUSTER_ID.matcher(request(clusters, null).text);
        Response response =
                id.find() ? request(clusters + "/" + id.group(1) + "/topics", json()) : null;
        if (response == null || response.status >= 300) {
            String reason = response == null ? "the cluster did not return its id" : response.text;
            throw new IllegalStateException("topic " + topic + " could not be created: " + reason);
        }
    }

    private String json() {
        String name = topic.replace("\\", "\\\\").replace("\"", "\\\"");
        return "{\"topic_name\":\"%s\",\"partitions_count\":%d}".formatted(name, partitions);
    }

    /**
     * @param body null for a GET
     */
    private static Response request(String url, @Nullable String body) throws IOException {
        var connection = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestProperty("Connection", "close");
        if (body != null) {
            connection.setDoOutput(true);
            connection.setRequestProperty("Content-Type", "application/json");
            try (var out = connection.getOutputStream()) {
                out.write(body.getBytes(UTF_8));
            }
        }
        int status = connection.getResponseCode();
        try (InputStream in =
                status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return new Response(status, in == null ? "" : new String(in.readAllBytes(), UTF_8));
        }
    }
}
