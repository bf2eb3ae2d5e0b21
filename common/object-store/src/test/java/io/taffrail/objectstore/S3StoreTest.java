package io.taffrail.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the client sends to a compatible server. System tests use a real one. */
class S3StoreTest {

    private final List<Headers> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private RandomAccessStore store;

    @BeforeEach
    void start() throws IOException {
        System.setProperty("aws.accessKeyId", "the-access-key");
        System.setProperty("aws.secretAccessKey", "the-secret");
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        respond("/bucket/prefix/put", _ -> "", 200);
        respond("/bucket/prefix/missing", _ -> "<Error><Code>NoSuchKey</Code></Error>", 404);
        respond(
                "/bucket/prefix/denied",
                _ ->
                        "<Error><Code>InvalidAccessKeyId</Code><Message>the-access-key</Message></Error>",
                403);
        respond(
                "/bucket",
                query ->
                        query.contains("continuation-token=next")
                                ? page("b", "<IsTruncated>false</IsTruncated>")
                                : page(
                                        "a",
                                        "<IsTruncated>true</IsTruncated><NextContinuationToken>next</NextContinuationToken>"),
                200);
        server.start();
        store = open("s3://bucket/prefix/", Purpose.BACKUP);
    }

    private RandomAccessStore open(String url, Purpose purpose) {
        String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
        return StoreLocation.of(
                        url,
                        new GivenS3Options(endpoint, null, null, null, null),
                        purpose,
                        Map.of())
                .open();
    }

    private static String page(String key, String rest) {
        return "<ListBucketResult><Contents><Key>prefix/data/%s</Key><Size>3</Size></Contents>%s</ListBucketResult>"
                .formatted(key, rest);
    }

    private void respond(String path, UnaryOperator<String> bodyOfQuery, int status) {
        server.createContext(
                path,
                exchange -> {
                    try (exchange) {
                        exchange.getRequestBody().readAllBytes();
                        requests.add(exchange.getRequestHeaders());
                        byte[] body =
                                bodyOfQuery
                                        .apply(String.valueOf(exchange.getRequestURI().getQuery()))
                                        .getBytes(StandardCharsets.UTF_8);
                        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
    }

    @AfterEach
    void stop() {
        store.close();
        server.stop(0);
        List.of("aws.accessKeyId", "aws.secretAccessKey").forEach(System::clearProperty);
    }

    @Test
    void anUploadHasAnMd5AndNeitherChunksNorTrailingChecksums() throws IOException {
        store.put("put", "abcdef".getBytes(StandardCharsets.UTF_8), 3);

        Headers sent = requests.getFirst();
        // The digest of "abc" from RFC 1321.
        assertThat(
                        HexFormat.of()
                                .formatHex(
                                        Base64.getDecoder().decode(sent.getFirst("Content-MD5"))))
                .isEqualTo("900150983cd24fb0d6963f7d28e17f72");
        assertThat(sent.getFirst("Content-Length")).isEqualTo("3");
        assertThat(sent.keySet())
                .noneMatch(name -> name.matches("(?i).*(checksum|trailer|encoding).*"));
    }

    @Test
    void aListingFollowsTheTokenOfAShortPage() throws IOException {
        Map<String, Long> sizes = new TreeMap<>();
        store.list("data/", "", sizes::put);

        assertThat(sizes).isEqualTo(Map.of("data/a", 3L, "data/b", 3L));
    }

    @Test
    void deletingAMissingObjectSucceedsButAMissingBucketIsReported() throws IOException {
        respond("/bucket/prefix/gone", _ -> "<Error><Code>NoSuchBucket</Code></Error>", 404);

        store.delete("missing");

        assertThatThrownBy(() -> store.delete("gone")).hasMessageContaining("404 (NoSuchBucket)");
    }

    @Test
    void theRegionOfABucketElsewhereIsNamed() {
        server.createContext(
                "/bucket/prefix/moved",
                exchange -> {
                    try (exchange) {
                        exchange.getResponseHeaders().add("x-amz-bucket-region", "eu-west-1");
                        exchange.sendResponseHeaders(400, -1);
                    }
                });

        assertThatThrownBy(() -> store.get("moved"))
                .hasMessageContaining("in region eu-west-1, not us-east-1");
    }

    /** The server is the proxy, so that the name is never resolved. */
    @Test
    void aVirtualHostedAddressHasTheBucketInTheHostName() throws IOException {
        respond("/put", _ -> "", 200);
        System.setProperty("http.proxyHost", "127.0.0.1");
        System.setProperty("http.proxyPort", Integer.toString(server.getAddress().getPort()));
        var options =
                new GivenS3Options(
                        "http://storage.invalid",
                        "auto",
                        S3Options.Credentials.environment,
                        S3Options.Addressing.virtual,
                        null);
        try (ObjectStore hosted =
                StoreLocation.of("s3://bucket", options, Purpose.BACKUP, Map.of()).open()) {
            hosted.put("put", new byte[1], 1);
        } finally {
            List.of("http.proxyHost", "http.proxyPort").forEach(System::clearProperty);
        }

        assertThat(requests.getFirst().getFirst("Host")).isEqualTo("bucket.storage.invalid");
        assertThat(requests.getFirst().getFirst("Authorization")).contains("/auto/s3/");
    }

    @Test
    void aDenialIsNotAMissingObjectAndRepeatsNoCredential() throws IOException {
        assertThat(store.get("missing")).isNull();
        assertThatThrownBy(() -> store.get("denied"))
                .hasMessageContaining("403 (InvalidAccessKeyId)")
                .hasMessageNotContaining("the-access-key")
                .hasNoCause();
        assertThatThrownBy(() -> open("s3://key:se/cret@bucket", Purpose.BACKUP))
                .hasMessageNotContaining("cret@");
    }

    @Test
    void aRangeIsRequestedAndCanEndAfterTheObject() throws IOException {
        server.createContext(
                "/bucket/prefix/range",
                exchange -> {
                    try (exchange) {
                        requests.add(exchange.getRequestHeaders());
                        exchange.getResponseHeaders().add("Content-Range", "bytes 4-5/6");
                        exchange.sendResponseHeaders(206, 2);
                        exchange.getResponseBody().write("ef".getBytes(StandardCharsets.UTF_8));
                    }
                });
        respond("/bucket/prefix/short", _ -> "<Error><Code>InvalidRange</Code></Error>", 416);

        assertThat(store.get("range", 4, 10)).asString().isEqualTo("ef");
        assertThat(requests.getFirst().getFirst("Range")).isEqualTo("bytes=4-13");
        assertThat(store.get("short", 4, 10)).isEmpty();
        assertThat(store.get("missing", 4, 10)).isNull();
        assertThat(store.get("put")).isEmpty();
    }

    @Test
    void aServerThatIgnoresTheRangeStillGivesTheRightBytes() throws IOException {
        respond("/bucket/prefix/whole", _ -> "abcdef", 200);

        assertThat(store.get("whole", 2, 3)).asString().isEqualTo("cde");
        assertThat(store.get("whole", 9, 3)).isEmpty();
        assertThat(store.get("whole", 0, 0)).isEmpty();
    }

    @Test
    void aBrokenDownloadIsNotAShortObject() {
        server.createContext(
                "/bucket/prefix/cut",
                exchange -> {
                    exchange.sendResponseHeaders(200, 6);
                    exchange.getResponseBody().write(new byte[3]);
                    exchange.getResponseBody().flush();
                    // The server closes the connection after an exception.
                    throw new IOException("broken");
                });

        assertThatThrownBy(() -> store.get("cut", 0, 6)).isInstanceOf(IOException.class);
    }

    @Test
    void aFolderListingSkipsPagesWithoutANewName() throws IOException {
        String more =
                "<IsTruncated>true</IsTruncated><NextContinuationToken>%s</NextContinuationToken>";
        String folder = "<CommonPrefixes><Prefix>prefix/data/%s</Prefix></CommonPrefixes>";
        List<String> queries = new CopyOnWriteArrayList<>();
        server.removeContext("/bucket");
        respond(
                "/bucket",
                query -> {
                    queries.add(query);
                    if (query.contains("token=third")) {
                        return page("d", folder.formatted("c/") + more.formatted("fourth"));
                    }
                    return "<ListBucketResult>%s</ListBucketResult>"
                            .formatted(
                                    query.contains("token=second")
                                            ? more.formatted("third")
                                            : folder.formatted("b/") + more.formatted("second"));
                },
                200);

        assertThat(store.listFolder("data/", "b/"))
                .isEqualTo(new Listing(List.of("c/", "d"), true));
        assertThat(queries)
                .hasSize(3)
                .first()
                .asString()
                .contains("delimiter=/", "prefix=prefix/data/", "start-after=prefix/data/b/");
    }

    @Test
    void theObjectThatAConsoleCreatesForAFolderIsNotListed() throws IOException {
        server.removeContext("/bucket");
        respond("/bucket", _ -> page("", "<IsTruncated>false</IsTruncated>"), 200);

        assertThat(store.listFolder("data/", "")).isEqualTo(new Listing(List.of(), false));
    }
}
