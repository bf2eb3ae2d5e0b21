package io.taffrail.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.taffrail.cli.Captured;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The doctor's check of the object store, against a bucket that denies one permission. */
@Tag("slow")
class StorageCheckTest {

    private final Map<String, byte[]> objects = new ConcurrentHashMap<>();
    private volatile String denied = "";
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        System.setProperty("aws.accessKeyId", "the-access-key");
        System.setProperty("aws.secretAccessKey", "the-secret");
        System.setProperty("aws.disableEc2Metadata", "true");
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/bucket", this::serve);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        List.of("aws.accessKeyId", "aws.secretAccessKey").forEach(System::clearProperty);
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] sent = exchange.getRequestBody().readAllBytes();
            String key = exchange.getRequestURI().getPath().replaceFirst("^/bucket/?", "");
            String permission =
                    switch (exchange.getRequestMethod()) {
                        case "PUT" -> "s3:PutObject";
                        case "DELETE" -> "s3:DeleteObject";
                        default -> key.isEmpty() ? "s3:ListBucket" : "s3:GetObject";
                    };
            boolean isDenied = permission.equals(denied);
            byte[] body =
                    isDenied
                            ? bytes(
                                    "<Error><Code>AccessDenied</Code><Message>the-access-key</Message></Error>")
                            : apply(permission, key, sent);
            exchange.sendResponseHeaders(isDenied ? 403 : 200, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private byte[] apply(String permission, String key, byte[] sent) {
        switch (permission) {
            case "s3:PutObject" -> objects.put(key, sent);
            case "s3:DeleteObject" -> objects.remove(key);
            case "s3:GetObject" -> {
                return objects.get(key);
            }
            default -> {
                return bytes(
                        objects.keySet().stream()
                                .map("<Contents><Key>%s</Key><Size>16</Size></Contents>"::formatted)
                                .collect(
                                        Collectors.joining(
                                                "", "<ListBucketResult>", "</ListBucketResult>")));
            }
        }
        return new byte[0];
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private String doctor(String setting) {
        String endpoint =
                "taffrail.storage.s3-endpoint=http://127.0.0.1:" + server.getAddress().getPort();
        return Captured.run(
                        "doctor",
                        "-b",
                        "127.0.0.1:1",
                        "--http",
                        "http://127.0.0.1:1",
                        "--set",
                        setting,
                        "--set",
                        endpoint)
                .output();
    }

    @Test
    void aUsableBucketIsLeftEmpty() {
        assertThat(doctor("taffrail.storage.url=s3://bucket/tiers"))
                .contains("✓ storage: objects in s3://bucket/tiers/ can be");
        assertThat(objects).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3:PutObject", "s3:GetObject", "s3:ListBucket", "s3:DeleteObject"})
    void aMissingPermissionIsNamed(String permission) {
        denied = permission;

        assertThat(doctor("taffrail.storage.url=s3://bucket/tiers"))
                .contains("✗ storage: ", "Grant the permission " + permission + ".")
                .doesNotContain("the-access-key");
    }

    @Test
    void invalidSettingsAreRejected() {
        assertThat(doctor("taffrail.storage.url=s3://key:hunter2@bucket"))
                .contains("✗ storage: taffrail.storage.url must not contain credentials")
                .doesNotContain("hunter2");
        assertThat(doctor("taffrail.storage.uri=s3://bucket"))
                .contains("--set does not accept taffrail.storage.uri");
    }
}
