package io.taffrail.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests every API over TLS, because streams and sockets take over their connection from Tomcat. */
@Tag("slow")
class HttpsTest {

    private static final Duration SOON = Duration.ofSeconds(30);

    private static TestCertificate first;
    private static TestCertificate alice;
    private static SecuredGateway secured;

    @TempDir static Path directory;

    @BeforeAll
    static void start() throws Exception {
        first = TestCertificate.make(directory, "first", "/CN=first");
        alice = TestCertificate.make(directory, "alice", "/CN=alice");
        var settings = new HashMap<>(first.ofServer());
        settings.put("server.ssl.trust-certificate", "file:" + alice.certificate());
        settings.put("server.ssl.client-auth", "want");
        settings.put(
                "taffrail.gateway.broker-properties.[ssl.principal.mapping.rules]",
                "RULE:^CN=(.*)$/$1/");
        secured = SecuredGateway.start(settings);
        secured.gateway().cluster().addTopic("orders", 1);
        for (Operation operation : new Operation[] {Operation.READ, Operation.WRITE}) {
            secured.allow("alice", operation, ResourceKind.TOPIC, "orders");
        }
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    private static HttpClient client(TestCertificate server) throws Exception {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(server.client(alice))
                .build();
    }

    private static URI uri(String scheme, String path) {
        return URI.create(scheme + "://localhost:" + secured.gateway().port() + path);
    }

    private static HttpResponse<String> post(HttpClient client, String body) throws Exception {
        return client.send(
                HttpRequest.newBuilder(uri("https", "/topics/orders/records"))
                        .POST(BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }

    @Test
    void aClientCertificateNamesTheUserAndStreamsCarryTheRecords() throws Exception {
        try (HttpClient client = client(first)) {
            var request =
                    HttpRequest.newBuilder(uri("https", "/topics/orders/sse?from=latest")).build();
            var stream = client.send(request, BodyHandlers.ofInputStream());
            assertThat(stream.statusCode()).isEqualTo(200);

            assertThat(post(client, "streamed").statusCode()).isEqualTo(201);

            try (var lines =
                    new BufferedReader(
                            new InputStreamReader(stream.body(), StandardCharsets.UTF_8))) {
                assertThat(lines.lines().anyMatch(line -> line.contains("streamed"))).isTrue();
            }
        }
    }

    @Test
    void socketsCarryLongRecordsBothWays() throws Exception {
        String text = "x".repeat(200_000);
        BlockingQueue<String> heard = new LinkedBlockingQueue<>();
        try (HttpClient client = client(first)) {
            WebSocket socket =
                    client.newWebSocketBuilder()
                            .buildAsync(uri("wss", "/topics/orders/ws"), new Listener(heard))
                            .join();
            socket.sendText(
                            "{\"type\":\"produce\",\"id\":\"a\",\"topic\":\"orders\",\"records\":[{\"value\":\""
                                    + text
                                    + "\"}]}",
                            true)
                    .join();

            String frame = "";
            while (!frame.contains(text)) {
                frame = String.valueOf(heard.poll(SOON.toSeconds(), TimeUnit.SECONDS));
                assertThat(frame).isNotEqualTo("null");
            }
            socket.abort();
        }
    }

    @Test
    void inTransitionThePortAlsoServesPlaintext() throws Exception {
        TestCertificate own = TestCertificate.make(directory, "transition", "/CN=transition");
        var settings = new HashMap<>(own.ofServer());
        settings.put("taffrail.security.transition", "true");
        String text = "x".repeat(200_000);
        try (SecuredGateway both = SecuredGateway.start(settings);
                HttpClient client = client(own)) {
            both.gateway().cluster().addTopic("orders", 1);
            for (String tls : new String[] {"", "s"}) {
                String topic = tls + "://localhost:" + both.gateway().port() + "/topics/orders";
                BlockingQueue<String> heard = new LinkedBlockingQueue<>();
                WebSocket socket =
                        client.newWebSocketBuilder()
                                .buildAsync(
                                        URI.create("ws" + topic + "/ws?from=earliest"),
                                        new Listener(heard))
                                .join();

                var post =
                        HttpRequest.newBuilder(URI.create("http" + topic + "/records"))
                                .POST(BodyPublishers.ofString(text + tls))
                                .build();
                assertThat(client.send(post, BodyHandlers.ofString()).statusCode()).isEqualTo(201);

                String frame = "";
                while (!frame.contains(text + tls)) {
                    frame = String.valueOf(heard.poll(SOON.toSeconds(), TimeUnit.SECONDS));
                    assertThat(frame).isNotEqualTo("null");
                }
                socket.abort();
            }
        }
    }

    @Test
    void theConfiguredProtocolsAndCiphersApply() throws Exception {
        String cipher = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
        var settings = new HashMap<>(first.ofServer());
        settings.put("server.ssl.enabled-protocols", "TLSv1.2");
        settings.put("server.ssl.ciphers", cipher);
        try (SecuredGateway restricted = SecuredGateway.start(settings);
                HttpClient client = client(first)) {
            URI health =
                    URI.create("https://localhost:" + restricted.gateway().port() + "/healthz");

            SSLSession session =
                    client.send(HttpRequest.newBuilder(health).build(), BodyHandlers.discarding())
                            .sslSession()
                            .orElseThrow();

            assertThat(session.getProtocol()).isEqualTo("TLSv1.2");
            assertThat(session.getCipherSuite()).isEqualTo(cipher);
        }
    }

    private static final class Listener implements WebSocket.Listener {

        private final BlockingQueue<String> heard;
        private final StringBuilder text = new StringBuilder();

        Listener(BlockingQueue<String> heard) {
            this.heard = heard;
        }

        @Override
        public @Nullable CompletionStage<?> onText(
                WebSocket socket, CharSequence part, boolean isLast) {
            text.append(part);
            if (isLast) {
                heard.add(text.toString());
                text.setLength(0);
            }
            socket.request(1);
            return null;
        }
    }

    @Test
    void aNewCertificateIsPresentedWithoutARestart() throws Exception {
        TestCertificate second = TestCertificate.make(directory, "second", "/CN=second");
        Path kept = Files.copy(first.certificate(), directory.resolve("kept.crt"));
        Path keptKey = Files.copy(first.key(), directory.resolve("kept.key"));
        try {
            replace(second.certificate(), first.certificate());
            replace(second.key(), first.key());

            await().atMost(SOON).until(() -> isTrusted(second));
        } finally {
            replace(kept, first.certificate());
            replace(keptKey, first.key());
        }
        await().atMost(SOON).until(() -> isTrusted(first));
    }

    private static void replace(Path by, Path file) throws IOException {
        Files.copy(by, file, StandardCopyOption.REPLACE_EXISTING);
    }

    private static boolean isTrusted(TestCertificate server) throws Exception {
        try (HttpClient client = client(server)) {
            return post(client, "again").statusCode() == 201;
        } catch (IOException e) {
            return false;
        }
    }
}
