package io.taffrail.gateway.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import io.taffrail.gateway.app.MemoryGateway;
import io.taffrail.gateway.clusterclient.ClusterAdmin.NewTopic;
import io.taffrail.gateway.ws.SocketProbe;
import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Every write format stores the same bytes for a generated record, or gives the same error. */
class WriteFormatsTest {

    private static final String V3 = "/v3/clusters/memory-cluster-id/topics/";
    private static final String JSON = "application/json";
    private static final String LINES = "application/x-ndjson";
    private static final int RECORD_BYTES_MAX = 2_000;
    private static final int[] CHARACTERS = "ab ,;\"'\\{}[]=+&%é漢😀".codePoints().toArray();
    private static final Pattern ERROR = Pattern.compile("\"(?:status|error_code)\":([45]\\d\\d)");

    private static MemoryGateway gateway;
    private static HttpProbe http;
    private static int topics;

    /** A record whose value is an object with one text field. */
    private record Sample(String key, int partition, String field, String text) {

        String value() {
            return "{" + json(field) + ":" + json(text) + "}";
        }

        String query() {
            return "partition=" + partition + (key == null ? "" : "&key=" + HttpProbe.encoded(key));
        }

        String fields() {
            return "\"key\":%s,\"partition\":%d,\"value\":%s"
                    .formatted(json(key), partition, value());
        }

        String v2() {
            return "{\"records\":[{\"key\":%s,\"partition\":%d,\"value\":%s}]}"
                    .formatted(base64(key), partition, base64(value()));
        }

        String v3() {
            String typedKey =
                    key == null ? "null" : "{\"type\":\"STRING\",\"data\":" + json(key) + "}";
            return "\"key\":%s,\"partition_id\":%d,\"value\":{\"type\":\"JSON\",\"data\":%s}"
                    .formatted(typedKey, partition, value());
        }

        String csv() {
            return field + "\n\"" + text.replace("\"", "\"\"") + "\"\n";
        }
    }

    /** Returns the response, or the frame that reports the result. */
    private interface Format {
        String send(String topic, Sample sample, List<String> headers) throws Exception;
    }

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        http = new HttpProbe(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static Map<String, Format> formats() {
        Map<String, Format> all = new LinkedHashMap<>();
        all.put("plain", (t, s, h) -> post(records(t, s.query()), JSON, s.value(), h));
        all.put("lines", (t, s, h) -> post(records(t, s.query()), LINES, s.value(), h));
        all.put("line stream", (t, s, h) -> stream(records(t, s.query()), s.value(), h));
        all.put(
                "records",
                (t, s, h) -> post(records(t, "mode=record"), LINES, "{" + s.fields() + "}", h));
        all.put(
                "csv",
                (t, s, h) ->
                        post(
                                records(t, "mode=csv&separator=,&" + s.query()),
                                "text/csv",
                                s.csv(),
                                h));
        all.put("cloudevent", (t, s, h) -> post(records(t, s.query()), JSON, s.value(), event(h)));
        all.put(
                "v2",
                (t, s, h) ->
                        post("/topics/" + t, "application/vnd.kafka.binary.v2+json", s.v2(), h));
        all.put("v3 stream", (t, s, h) -> post(V3 + t + "/records", JSON, "{" + s.v3() + "}", h));
        all.put(
                "v3 batch",
                (t, s, h) ->
                        post(
                                V3 + t + "/records:batch",
                                JSON,
                                "{\"entries\":[{\"id\":\"1\"," + s.v3() + "}]}",
                                h));
        all.put(
                "transaction",
                (t, s, h) ->
                        post(
                                "/transactions",
                                JSON,
                                "{\"records\":[{\"topic\":\"" + t + "\"," + s.fields() + "}]}",
                                h));
        all.put(
                "socket",
                (t, s, _) ->
                        frame(
                                "/ws",
                                "{\"type\":\"produce\",\"id\":\"1\",\"topic\":\""
                                        + t
                                        + "\",\"records\":[{"
                                        + s.fields()
                                        + "}]}"));
        all.put(
                "topic socket",
                (t, s, _) ->
                        frame("/topics/" + t + "/produce?mode=record", "{" + s.fields() + "}"));
        return all;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void allFormatsAgree(boolean hasSchema) throws Exception {
        var random = new Random(Long.getLong("seed", 1));
        Map<Sample, String> samples = new LinkedHashMap<>();
        for (int i = 0; i < 8; i++) {
            samples.put(new Sample(text(random, 1 + i), 0, "name", text(random, 1 + 9 * i)), "ok");
        }
        samples.put(new Sample(null, 0, "name", text(random, 5)), "422");
        samples.put(new Sample("k", 1, "name", text(random, 5)), "404");
        samples.put(new Sample("k", 0, "name", text(random, RECORD_BYTES_MAX + 1)), "413");
        samples.put(new Sample("k", 0, "other", text(random, 5)), hasSchema ? "422" : "ok");

        var softly = new SoftAssertions();
        String reference = null;
        for (var format : formats().entrySet()) {
            for (boolean isKeyed : List.of(false, true)) {
                String topic = createTopic(hasSchema);
                String name = format.getKey() + (isKeyed ? " with an Idempotency-Key" : "");
                int number = 0;
                for (var sample : samples.entrySet()) {
                    List<String> headers =
                            isKeyed
                                    ? List.of("Idempotency-Key", topic + "-" + number++)
                                    : List.of();
                    String response = format.getValue().send(topic, sample.getKey(), headers);
                    var error = ERROR.matcher(response);
                    softly.assertThat(error.find() ? error.group(1) : "ok")
                            .as("%s: %s", name, response)
                            .isEqualTo(sample.getValue());
                }
                String stored = stored(topic);
                reference = reference == null ? stored : reference;
                softly.assertThat(stored).as(name).isEqualTo(reference);
            }
        }
        softly.assertAll();
        Sample first = samples.keySet().iterator().next();
        assertThat(reference).contains(base64(first.key()));
        assertThat(reference.contains(base64(first.value()))).isEqualTo(!hasSchema);
    }

    @Test
    void aKeyedCsvImportIsReplayedAfterItsSchemaHasChanged() throws Exception {
        String topic = createTopic(false);
        String path = records(topic, "mode=csv&key=k");
        List<String> key = List.of("Idempotency-Key", "import");
        String first = post(path, "text/csv", "other\nx\n", key);
        addSchema(topic);

        assertThat(post(path, "text/csv", "other\nx\n", key)).isEqualTo(first).contains("\"ok\":1");
    }

    @Test
    void keyFormatAppliesToAKeyColumnAndIsRejectedForRecordObjects() throws Exception {
        String topic = createTopic(false);
        post(
                records(topic, "mode=csv&key_column=id&key_format=base64"),
                "text/csv",
                "id,name\n/wA=,x\n",
                List.of());
        assertThat(stored(topic)).contains("{\"base64\":\"/wA=\"}");

        assertThat(
                        post(
                                records(topic, "mode=record&key_format=base64"),
                                LINES,
                                "{\"key\":\"/wA=\",\"value\":1}",
                                List.of()))
                .contains("\"status\":400", "key_format");
    }

    private static String createTopic(boolean hasSchema) {
        String topic = "formats-" + topics++;
        var settings =
                Map.of("cleanup.policy", "compact", "max.message.bytes", "" + RECORD_BYTES_MAX);
        gateway.cluster()
                .createTopic(new NewTopic(topic, 1, (short) 1, Map.of(), settings), false)
                .join();
        if (hasSchema) {
            addSchema(topic);
        }
        return topic;
    }

    private static void addSchema(String topic) {
        gateway.addSchema(
                topic + "-value",
                "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"name\",\"type\":\"string\"}]}");
    }

    /** The keys and values, in base64. */
    private static String stored(String topic) throws Exception {
        String page =
                http.get(records(topic, "limit=100&key_format=base64&value_format=base64")).body();
        return JsonPath.read(page, "$.records[*]['key','value']").toString().replace("\\/", "/");
    }

    private static String records(String topic, String query) {
        return "/topics/" + topic + "/records?" + query;
    }

    private static List<String> event(List<String> headers) {
        return with(
                headers, "ce-specversion", "1.0", "ce-id", "1", "ce-source", "/", "ce-type", "t");
    }

    private static String post(String path, String type, String body, List<String> headers)
            throws Exception {
        return result(
                http.post(path, body, with(headers, "Content-Type", type).toArray(String[]::new)));
    }

    private static String stream(String path, String body, List<String> headers) throws Exception {
        return result(
                http.send(
                        "POST",
                        path,
                        BodyPublishers.ofInputStream(
                                () -> new ByteArrayInputStream(body.getBytes(UTF_8))),
                        with(headers, "Content-Type", LINES).toArray(String[]::new)));
    }

    private static String result(HttpResponse<String> response) {
        return "\"status\":" + response.statusCode() + " " + response.body();
    }

    private static String frame(String path, String frame) throws InterruptedException {
        try (var socket = SocketProbe.open(gateway, path)) {
            socket.say(frame);
            return socket.hear("produced");
        }
    }

    private static List<String> with(List<String> headers, String... more) {
        List<String> all = new ArrayList<>(headers);
        all.addAll(List.of(more));
        return all;
    }

    private static String text(Random random, int length) {
        var text = new StringBuilder("x");
        random.ints(length, 0, CHARACTERS.length).forEach(i -> text.appendCodePoint(CHARACTERS[i]));
        return text.append('x').toString();
    }

    private static String json(String text) {
        return JsonMapper.shared().writeValueAsString(text);
    }

    private static String base64(String text) {
        return text == null
                ? "null"
                : json(Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
    }
}
