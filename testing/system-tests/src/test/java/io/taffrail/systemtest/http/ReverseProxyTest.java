package io.taffrail.systemtest.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.FreePorts;
import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.libraries.Nginx;
import io.taffrail.systemtest.libraries.ReverseProxy;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Timeout(300)
@Tag("swarm")
@Tag("proxies")
class ReverseProxyTest {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static UpOptions options;
    private static Standalone node;
    private static ReverseProxy proxy;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        options =
                new UpOptions(
                        directory.resolve("data"),
                        FreePorts.next(),
                        FreePorts.next(),
                        "127.0.0.1",
                        Map.of());
        node = Standalone.start(options);
        proxy = Nginx.start(directory, node.httpPort());
    }

    @AfterAll
    static void stop() {
        try (ReverseProxy _ = proxy) {
            node.close();
        }
    }

    @Test
    void anEventSourceResumesAfterARestart(@TempDir Path directory) throws Exception {
        Installed.assumeChromium();
        post("/topics/live/records", "before");
        try (var caddy = ReverseProxy.caddy(directory.resolve("caddy"), node.httpPort());
                var traefik = ReverseProxy.traefik(directory.resolve("traefik"), node.httpPort());
                var haproxy = ReverseProxy.haproxy(directory.resolve("haproxy"), node.httpPort())) {
            List<String> urls = List.of(proxy.url(), caddy.url(), traefik.url(), haproxy.url());
            Path received = directory.resolve("received");
            var command =
                    new ProcessBuilder(
                            "node",
                            SourceTree.resolve("web-ui/dev/eventSource.mjs").toString(),
                            "live");
            command.command().addAll(urls);
            Process browser =
                    command.redirectOutput(received.toFile()).redirectErrorStream(true).start();
            try (var _ = browser.getOutputStream()) {
                awaitLines(received, urls, "before");
                node.close();
                try {
                    await().atMost(PATIENCE)
                            .until(() ->
                                    Files.readString(proxy.log())
                                            .matches(
                                                    "(?s).*connect\\(\\) failed[^\\n]*/live/sse.*"));
                    assertThat(get("/topics/live/records").statusCode()).isEqualTo(502);
                    awaitLines(received, urls.subList(1, urls.size()), "closed");
                } finally {
                    node = Standalone.start(options);
                }
                post("/topics/live/records", "after");
                awaitLines(received, urls, "after");
                awaitLines(received, urls, "before");
            }
            assertThat(browser.waitFor()).isZero();
            assertThat(Files.readAllLines(received)).doesNotContain(proxy.url() + " closed");
        }
    }

    private static void awaitLines(Path file, List<String> urls, String event) {
        List<String> lines = urls.stream().map(url -> url + " " + event).toList();
        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(Files.readAllLines(file)).containsOnlyOnceElementsOf(lines));
    }

    @Test
    void theTokenOfTwoThousandPartitionsWorksInEveryPlace() throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", node.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic("wide", 2_000, (short) 1))).all().get();
        }
        post("/topics/wide/records?partition=1999", "first");
        // As long as a token with ten-digit offsets.
        String start =
                IntStream.range(0, 2_000)
                        .mapToObj(each -> each + "=0000000000")
                        .collect(joining(",", "wide:", ""));
        String page = "/topics/wide/records?from=" + URLEncoder.encode(start, UTF_8);

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(get(page).body()).contains("first", ",1999=1\""));
        var events = send(request(page).header("Accept", "application/cloudevents-batch+json"));
        assertThat(events.headers().firstValue("Kafka-Next").orElseThrow()).endsWith(",1999=1");
        var stream = send(request("/topics/wide/sse?limit=1").header("Last-Event-ID", start));
        assertThat(stream.body()).contains("first", ",1999=1\n");
    }

    @Test
    void aRequestAboveTheHeaderLimitGetsAnErrorWithTheLimit() throws Exception {
        String padding = "x".repeat(45_000);
        for (var response :
                List.of(
                        get("/topics/live/records?from=" + padding),
                        send(request("/topics/live/sse").header("Last-Event-ID", padding)))) {
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body())
                    .contains("43008 bytes", "server.max-http-request-header-size");
        }
    }

    private static void post(String path, String value) throws Exception {
        var response =
                send(
                        request(path)
                                .header("Content-Type", "text/plain")
                                .POST(BodyPublishers.ofString(value)));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return send(request(path));
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(proxy.url() + path));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }
}
