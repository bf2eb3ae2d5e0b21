package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import io.taffrail.gateway.app.MemoryGateway;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bodies with a Content-Encoding, text in various charsets, and bodies that are too large. */
@Tag("slow")
class PackedBodiesTest {

    private static final int BODY_BYTES_MAX = 64 * 1024;
    private static MemoryGateway gateway;
    private static HttpProbe http;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of("taffrail.gateway.body-bytes-max", "64KB"));
        gateway.cluster().addTopic("packed", 1);
        gateway.cluster().addTopic("garbled", 1);
        http = new HttpProbe(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd", "GZIP", "Zstd", "identity"})
    void aCompressedBodyIsStoredDecompressed(String encoding) throws Exception {
        String value = "packed with " + encoding;
        var response =
                http.post(
                        "/topics/packed/records",
                        pack(encoding, value.getBytes(StandardCharsets.UTF_8)),
                        "Content-Encoding",
                        encoding);
        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(http.records("packed")).contains('"' + value + '"');
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd"})
    void aStreamOfLinesMayBeCompressed(String encoding) throws Exception {
        byte[] body = pack(encoding, "1\n2\n3\n".getBytes(StandardCharsets.UTF_8));
        var response = stream(encoding, body, 200);
        assertThat(response).endsWith("{\"summary\":{\"ok\":3,\"failed\":0}}\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd"})
    void aBodyThatDoesNotMatchItsEncodingIsABadRequest(String encoding) throws Exception {
        var response =
                http.post("/topics/packed/records", "plain text", "Content-Encoding", encoding);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("Content-Encoding: " + encoding);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd"})
    void aTruncatedCompressedBodyIsABadRequest(String encoding) throws Exception {
        byte[] whole = pack(encoding, "cut in the middle of it".getBytes(StandardCharsets.UTF_8));
        byte[] half = Arrays.copyOf(whole, whole.length - 6);
        var response = http.post("/topics/packed/records", half, "Content-Encoding", encoding);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(http.records("packed")).doesNotContain("cut in the middle");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd"})
    void aStreamThatDoesNotMatchItsEncodingEndsWithAnError(String encoding) throws Exception {
        String response = stream(encoding, "1\n2\n".getBytes(StandardCharsets.UTF_8), 400);
        assertThat(response)
                .contains("\"error\":{\"error_code\":400")
                .endsWith("{\"summary\":{\"ok\":0,\"failed\":0}}\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "zstd"})
    void aBodyThatDecompressesBeyondTheLimitIsTooLarge(String encoding) throws Exception {
        byte[] bomb = pack(encoding, new byte[BODY_BYTES_MAX + 1]);
        assertThat(bomb.length).isLessThan(BODY_BYTES_MAX / 100);
        var response = http.post("/topics/packed/records", bomb, "Content-Encoding", encoding);
        assertThat(response.statusCode()).isEqualTo(413);
        assertThat(response.body()).contains(Integer.toString(BODY_BYTES_MAX));
    }

    @ParameterizedTest
    @CsvSource({
        "\ufeff,UTF-8,",
        "\ufeff,UTF-16LE,",
        "\ufeff,UTF-16BE,",
        "\ufeff,UTF-32LE,",
        "'',UTF-16LE,;charset=utf-16le",
        "'',UTF-16BE,;charset=utf-16be",
        "'',ISO-8859-1,; charset=iso-8859-1",
        "'',windows-1252,;Charset=\"windows-1252\""
    })
    void linesAreReadInAnyCharsetAndLineEnding(
            String mark, Charset charset, @Nullable String declared) throws Exception {
        String topic = "saved" + Math.abs(Objects.hash(mark, charset, declared));
        gateway.cluster().addTopic(topic, 1);
        String type = "application/x-ndjson" + (declared == null ? "" : declared);
        byte[] body = (mark + "{\"a\":\"é\"}\r\n \t\r\n\n{\"a\":2}\r3").getBytes(charset);
        String path = "/topics/" + topic + "/records";
        assertThat(http.post(path, body, "Content-Type", type).body())
                .endsWith("\"ok\":3,\"failed\":0}\n");
        var streamed =
                http.send(
                        "POST",
                        path,
                        BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)),
                        "Content-Type",
                        type);
        assertThat(streamed.body()).endsWith("{\"summary\":{\"ok\":3,\"failed\":0}}\n");
        assertThat(http.records(topic).split("\"value\":\\{\"a\":\"é\"}", -1)).hasSize(3);
        assertThat(http.records(topic).split("\"value\":\\{\"a\":2}", -1)).hasSize(3);
    }

    @Test
    void textInAnUndeclaredCharsetIsRejectedWithItsPosition() throws Exception {
        byte[] body = "{\"a\":1}\n{\"a\":\"é\"}\n{\"a\":3}\n".getBytes(StandardCharsets.ISO_8859_1);
        String path = "/topics/packed/records";
        var response = http.post(path, body, "Content-Type", "application/x-ndjson");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body())
                .contains("line 2, column 7: byte 0xE9 is not UTF-8", "charset=");
        assertThat(stream("identity", body, 400))
                .contains("line 2, column 7")
                .endsWith("{\"summary\":{\"ok\":2,\"failed\":1}}\n");
        assertThat(
                        http.post(path, body, "Content-Type", "application/x-ndjson;charset=latin")
                                .statusCode())
                .isEqualTo(415);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"a\":1},|line 2, column 8: unexpected comma",
                "{\"a\":NaN}|line 2, column 6: NaN is not a JSON literal",
                "[|each line must be a complete value"
            })
    void aLineThatBeginsAsJsonMustBeJson(String line, String message) throws Exception {
        byte[] body = ("[INFO] 1 started\n" + line + "\n").getBytes(StandardCharsets.UTF_8);
        var response =
                http.post("/topics/packed/records", body, "Content-Type", "application/x-ndjson");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(message);
        assertThat(stream("identity", body, 400))
                .contains(message)
                .endsWith("{\"summary\":{\"ok\":1,\"failed\":1}}\n");
    }

    @ParameterizedTest
    @CsvSource({"```json/{}/{}, 1", "# orders//{}/{}, 1", "{}/{}/```, 3", "{}/end of part/{}, 2"})
    void aLineAmongObjectsMustBeJson(String lines, int line) throws Exception {
        byte[] body = lines.replace('/', '\n').getBytes(StandardCharsets.UTF_8);
        String path = "/topics/fenced-" + Math.abs(lines.hashCode() % 10_000) + "/records";

        var response = http.post(path, body, "Content-Type", "application/x-ndjson");

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("invalid JSON at line " + line, "mode=text");
        assertThat(stream("identity", body, 400))
                .contains("invalid JSON at line " + line)
                .endsWith("{\"summary\":{\"ok\":2,\"failed\":1}}\n");
        assertThat(http.post(path + "?mode=text", body).body())
                .contains("\"offset\":0", "\"ok\":3");
    }

    @ParameterizedTest
    @CsvSource({"started/{}/stopped", "# Notes/text/{}", "# a/# b/# c", "{}/7/null"})
    void textWithAnObjectAndObjectsWithOtherJsonAreStored(String lines) throws Exception {
        byte[] body = lines.replace('/', '\n').getBytes(StandardCharsets.UTF_8);

        assertThat(
                        http.post(
                                        "/topics/packed/records",
                                        body,
                                        "Content-Type",
                                        "application/x-ndjson")
                                .body())
                .contains("\"ok\":3");
        assertThat(stream("identity", body, 200))
                .endsWith("{\"summary\":{\"ok\":3,\"failed\":0}}\n");
    }

    @Test
    void textModeStoresLinesThatStartLikeJson() throws Exception {
        assertThat(http.post("/topics/braces/records?mode=text", "{main} started\n[\"x\n").body())
                .contains("\"ok\":2");
        assertThat(http.records("braces")).contains("\"value\":\"{main} started\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /topics/garbled/records | application/x-ndjson | Köln
                    /topics/garbled/records | application/x-ndjson | {"a":"Köln"}
                    /topics/garbled/records?results=stream | application/x-ndjson | Köln
                    /topics/garbled/records?mode=record | application/json | {"value":"Köln"}
                    /topics/garbled/records?mode=array | application/json | ["Köln"]
                    /topics/garbled/records?mode=csv&header_line=1 | text/csv | Köln
                    /topics/garbled/records | application/cloudevents+json | {"specversion":"1.0","id":"ö","source":"/s","type":"t"}
                    /topics/garbled/records | application/cloudevents-batch+json | [{"specversion":"1.0","id":"ö","source":"/s","type":"t"}]
                    /topics/garbled | application/vnd.kafka.json.v2+json | {"records":[{"value":"Köln"}]}
                    /subjects/garbled/versions | application/json | {"schema":"{\\"type\\":\\"int\\",\\"doc\\":\\"ö\\"}"}
                    """)
    void textInAnUndeclaredEncodingIsNeverStored(String path, String type, String text)
            throws Exception {
        for (String charset : List.of("windows-1252", "utf-16le")) {
            var response = http.post(path, text.getBytes(charset), "Content-Type", type);
            assertThat(response.body()).contains("UTF-8", "charset=" + charset);
        }
        assertThat(http.records("garbled")).contains("\"records\":[]");
    }

    @Test
    void aBodyThatIsOneRecordKeepsItsBytes() throws Exception {
        gateway.cluster().addTopic("opaque", 1);
        byte[] body = "\ufeff1".getBytes(StandardCharsets.UTF_16LE);
        http.post(
                "/topics/opaque/records", body, "Content-Type", "application/json;charset=utf-16");
        assertThat(http.records("opaque")).contains("{\"base64\":\"//4xAA==\"}");
    }

    @Test
    void aSequenceIsSplitAtItsSeparators() throws Exception {
        gateway.cluster().addTopic("sequence", 1);
        String type = "application/json-seq";
        String path = "/topics/sequence/records";
        String body = "\u001e{\n \"a\": 1\n}\n\u001e{\"a\":\n2}\n";
        assertThat(http.post(path, body, "Content-Type", type).body()).contains("\"ok\":2");
        assertThat(http.records("sequence")).contains("{  \"a\": 1 }", "{\"a\": 2}");
        var streamed =
                http.send(
                        "POST",
                        path,
                        BodyPublishers.ofInputStream(() ->
                                new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8))),
                        "Content-Type",
                        type);
        assertThat(streamed.body())
                .contains("\"offset\":2", "\"offset\":3")
                .endsWith("{\"summary\":{\"ok\":2,\"failed\":0}}\n");
        assertThat(http.post(path, "\u001e1\n\u001e{\n]", "Content-Type", type).body())
                .contains("line 3, column 1");
        assertThat(http.post(path, "1\n2\n", "Content-Type", type).body())
                .contains("does not start with a record separator");
    }

    @Test
    void aClientThatSendsTheWholeBodyFirstStillReceives413() throws Exception {
        for (String path :
                new String[] {"/topics/packed/records", "/topics/packed", "/consumers/g"}) {
            try (var connection = new Socket("localhost", gateway.port())) {
                connection.setSoTimeout(10_000);
                String head =
                        "POST "
                                + path
                                + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 20000000\r\n"
                                + "Content-Type: application/vnd.kafka.json.v2+json\r\n\r\n";
                connection.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
                connection.getOutputStream().write(new byte[20_000_000]);
                assertThat(
                                new String(
                                        connection.getInputStream().readNBytes(12),
                                        StandardCharsets.US_ASCII))
                        .isEqualTo("HTTP/1.1 413");
            }
        }
    }

    @Test
    void aContentLengthAboveTheLimitIsTooLarge() throws Exception {
        var response = http.post("/topics/packed/records", new byte[BODY_BYTES_MAX + 1]);
        assertThat(response.statusCode()).isEqualTo(413);
        assertThat(response.headers().firstValue("Content-Type"))
                .hasValue("application/problem+json");
    }

    @Test
    void aBodyOfUnknownLengthIsTooLargeOnceItExceedsTheLimit() throws Exception {
        byte[] body = new byte[BODY_BYTES_MAX + 1];
        var response =
                http.send(
                        "POST",
                        "/topics/packed/records",
                        BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)));
        assertThat(response.statusCode()).isEqualTo(413);
    }

    @Test
    void anUnknownEncodingIs415ForAStreamToo() throws Exception {
        for (String type : new String[] {"text/plain", "application/x-ndjson"}) {
            var response =
                    http.send(
                            "POST",
                            "/topics/packed/records",
                            BodyPublishers.ofInputStream(
                                    () -> new ByteArrayInputStream(new byte[] {'1', '\n'})),
                            "Content-Type",
                            type,
                            "Content-Encoding",
                            "br");
            assertThat(response.statusCode()).isEqualTo(415);
            assertThat(response.body()).contains("gzip, zstd or none");
        }
    }

    private static String stream(String encoding, byte[] body, int status)
            throws IOException, InterruptedException {
        var response =
                http.send(
                        "POST",
                        "/topics/packed/records",
                        BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body)),
                        "Content-Type",
                        "application/x-ndjson",
                        "Content-Encoding",
                        encoding);
        assertThat(response.statusCode()).isEqualTo(status);
        return response.body();
    }

    private static byte[] pack(String encoding, byte[] plain) throws IOException {
        return switch (encoding.toLowerCase(java.util.Locale.ROOT)) {
            case "zstd" -> Zstd.compress(plain);
            case "gzip" -> {
                var packed = new ByteArrayOutputStream();
                try (var gzip = new GZIPOutputStream(packed)) {
                    gzip.write(plain);
                }
                yield packed.toByteArray();
            }
            default -> plain;
        };
    }
}
