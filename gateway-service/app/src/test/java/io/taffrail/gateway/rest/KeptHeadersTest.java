package io.taffrail.gateway.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The HTTP headers and fields of an ordinary POST that become keys and record headers. */
@Tag("slow")
class KeptHeadersTest {

    private static final String PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final String NDJSON = "application/x-ndjson";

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

    private static String records(String topic) {
        gateway.cluster().addTopic(topic, 1);
        return "/topics/" + topic + "/records";
    }

    private static List<String> stored(String topic, String pointer) throws Exception {
        return JsonMapper.shared()
                .readTree(http.records(topic))
                .get("records")
                .valueStream()
                .map(each -> each.at(pointer).asString(""))
                .toList();
    }

    @Test
    void chosenHeadersAreKeptButCredentialsAreNot() throws Exception {
        String path = records("kept");
        http.post(
                path + "?keep_headers=X-Event,X-Absent,Content-Type&keep_content_type",
                "1",
                "X-Event",
                "push",
                "X-Other",
                "no",
                "Content-Type",
                "text/plain");

        assertThat(http.records("kept"))
                .contains("\"headers\":{\"content-type\":\"text/plain\",\"x-event\":\"push\"}");
        for (String option : List.of("keep_headers=authorization", "key_from=header:X-API-Key")) {
            assertThat(http.post(path + "?" + option, "1").body())
                    .contains("would store a credential");
        }
    }

    @Test
    void theKeyComesFromAHeaderOrFromEachValue() throws Exception {
        String path = records("keys") + "?key_from=";
        http.post(path + "header:X-User", "1", "X-User", "ann");
        http.post(path + "/u/id", "{\"u\":{\"id\":\"\\u00e9\"}}");
        http.post(path + "/id", "{\"id\":\"a\"}\n{\"id\":\"b\"}", "Content-Type", NDJSON);
        http.post(path + "/id&mode=array", "[{\"id\":12}]");
        http.post(path + "/id&mode=csv", "id\nc\n");

        assertThat(stored("keys", "/key")).containsExactly("ann", "é", "a", "b", "12", "c");
    }

    @Test
    void aBatchWithAMissingKeyStoresNothing() throws Exception {
        String path = records("lacking") + "?key_from=";

        assertThat(
                        http.post(path + "/id", "{\"id\":1}\n{\"id\":null}", "Content-Type", NDJSON)
                                .body())
                .contains("line 2: key_from is /id");
        assertThat(http.post(path + "/id&mode=array", "[{\"id\":1},{}]").body())
                .contains("element 1: key_from");
        assertThat(
                        List.of(
                                http.post(path + "/id", "text"),
                                http.post(path + "header:X-User", "1"),
                                http.post(path + "/id&mode=record", "{\"value\":{\"id\":1}}")))
                .map(HttpResponse::statusCode)
                .containsOnly(400);
        assertThat(stored("lacking", "/key")).isEmpty();
    }

    @Test
    void everyKindOfPostPassesItsTraceToRecordsWithoutOne() throws Exception {
        String path = records("traced");
        String[] trace = {
            "traceparent",
            PARENT,
            "tracestate",
            "a=1",
            "tracestate",
            " b=2",
            "Content-Type",
            "application/json"
        };
        http.post(path + "?keep_headers=traceparent", "1", trace);
        http.send(
                "POST",
                path + "?mode=record",
                BodyPublishers.ofInputStream(
                        () -> new ByteArrayInputStream("{\"value\":1}\n".getBytes(UTF_8))),
                trace);
        http.post("/transactions", "{\"records\":[{\"topic\":\"traced\",\"value\":1}]}", trace);
        http.post("/v3/clusters/local" + path, "{\"value\":{\"type\":\"JSON\",\"data\":1}}", trace);
        http.post(
                path + "?mode=record",
                "{\"value\":1,\"headers\":{\"a\":\"b\"}}\n{\"value\":1,\"headers\":{\"traceparent\":\"own\"}}",
                trace);

        assertThat(stored("traced", "/headers/traceparent"))
                .containsExactly(PARENT, PARENT, PARENT, PARENT, PARENT, "own");
        assertThat(stored("traced", "/headers/tracestate"))
                .containsExactly("a=1,b=2", "a=1,b=2", "a=1,b=2", "a=1,b=2", "a=1,b=2", "");
    }

    @Test
    void anInvalidTraceIsDropped() throws Exception {
        String path = records("untraced");
        for (String parent :
                List.of(
                        "x",
                        PARENT.toUpperCase(Locale.ROOT),
                        PARENT + "-00",
                        "ff" + PARENT.substring(2),
                        "00-" + "0".repeat(32) + PARENT.substring(35))) {
            http.post(path, "1", "traceparent", parent, "tracestate", "a=1");
        }
        http.post(path, "1", "traceparent", PARENT, "tracestate", "no value");

        assertThat(stored("untraced", "/headers/traceparent"))
                .containsExactly("", "", "", "", "", PARENT);
        assertThat(stored("untraced", "/headers/tracestate")).containsOnly("");
    }

    @Test
    void aRetryCanHaveAnotherTraceAndOtherKeptHeadersButNotAnotherKey() throws Exception {
        String path = records("retried") + "?keep_headers=X-Signature&key_from=header:X-User";
        http.post(
                path,
                "1",
                "Idempotency-Key",
                "k",
                "X-User",
                "ann",
                "X-Signature",
                "1",
                "traceparent",
                PARENT);

        assertThat(
                        http.post(
                                        path,
                                        "1",
                                        "Idempotency-Key",
                                        "k",
                                        "X-User",
                                        "ann",
                                        "X-Signature",
                                        "2",
                                        "traceparent",
                                        PARENT.replace('b', 'c'))
                                .statusCode())
                .isEqualTo(201);
        assertThat(http.post(path, "1", "Idempotency-Key", "k", "X-User", "bob").statusCode())
                .isEqualTo(422);
        assertThat(stored("retried", "/headers/traceparent")).containsExactly(PARENT);
    }
}
