package io.taffrail.systemtest.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Node;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A compacted topic that is followed as a table while a Kafka client changes it. */
@Tag("system")
@Tag("smoke")
class TableTest {

    private static final String TOPIC = "followed-table";
    private static final int KEYS = 1_000;
    private static final int CHANGES = 5_000;

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    /** The latest value of each key, as received over a socket. */
    private static final class Follower implements WebSocket.Listener {

        private final Map<String, String> values = new ConcurrentHashMap<>();
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean isLast) {
            text.append(part);
            if (isLast) {
                for (JsonNode each :
                        JsonMapper.shared().readTree(text.toString()).path("records")) {
                    String key = each.get("key").asString();
                    if (each.get("value").isNull()) {
                        values.remove(key);
                    } else {
                        values.put(key, each.get("value").asString());
                    }
                }
                text.setLength(0);
            }
            socket.request(1);
            return null;
        }
    }

    @Test
    void twoSocketsEndWithTheSameTableAsTheWriter() throws Exception {
        String brokers = Node.shared().bootstrapServers();
        try (var admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            admin.createTopics(
                            List.of(
                                    new NewTopic(TOPIC, 3, (short) 1)
                                            .configs(Map.of("cleanup.policy", "compact"))))
                    .all()
                    .get();
        }
        Map<String, String> expected = new HashMap<>();
        var first = new Follower();
        var second = new Follower();
        var strings = new StringSerializer();
        try (var producer =
                new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", brokers), strings, strings)) {
            var random = new Random(1);
            change(producer, expected, random);
            WebSocket one = follow(first);
            change(producer, expected, random);
            WebSocket other = follow(second);
            change(producer, expected, random);

            await().atMost(Duration.ofSeconds(30)).until(() -> first.values.equals(expected));
            await().atMost(Duration.ofSeconds(30)).until(() -> second.values.equals(expected));
            one.abort();
            other.abort();
        }
        String known = expected.keySet().iterator().next();
        HttpResponse<String> read = send("GET", known, "");
        assertThat(read.body()).contains(expected.get(known));
        String tag = read.headers().firstValue("ETag").orElseThrow();
        assertThat(send("PUT", known, "new", "If-Match", tag).statusCode()).isEqualTo(200);
        assertThat(send("PUT", known, "late", "If-Match", tag).statusCode()).isEqualTo(412);
        assertThat(send("GET", known, "").body()).contains("\"value\":\"new\"");
        assertThat(send("PUT", "unknown", "1", "If-None-Match", "*").statusCode()).isEqualTo(201);
    }

    private static void change(
            KafkaProducer<String, String> producer, Map<String, String> table, Random random) {
        for (int i = 0; i < CHANGES; i++) {
            String key = "k" + random.nextInt(KEYS);
            String value = random.nextInt(10) == 0 ? null : "v" + random.nextInt(1 << 30);
            producer.send(new ProducerRecord<>(TOPIC, key, value));
            if (value == null) {
                table.remove(key);
            } else {
                table.put(key, value);
            }
        }
        producer.flush();
    }

    private static WebSocket follow(Follower follower) {
        String url = Node.shared().httpUrl().replace("http", "ws");
        return CLIENT.newWebSocketBuilder()
                .buildAsync(
                        URI.create(
                                url
                                        + "/topics/"
                                        + TOPIC
                                        + "/ws?from=table&batch=500&key_format=string&value=string"),
                        follower)
                .join();
    }

    private static HttpResponse<String> send(
            String method, String key, String body, String... headers) throws Exception {
        var request =
                HttpRequest.newBuilder(
                                URI.create(
                                        Node.shared().httpUrl()
                                                + "/topics/"
                                                + TOPIC
                                                + "/table/"
                                                + key))
                        .method(method, BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return CLIENT.send(request.build(), BodyHandlers.ofString());
    }
}
