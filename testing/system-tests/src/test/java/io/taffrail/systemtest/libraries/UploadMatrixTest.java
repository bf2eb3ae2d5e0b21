package io.taffrail.systemtest.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Common HTTP libraries, with their default settings, upload lines without stating a length. */
@Tag("system")
@Timeout(600)
class UploadMatrixTest {

    private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("upload.seconds", 240));
    private static final Pattern RESULT = Pattern.compile("\"offset\":");

    /** More than the socket buffers hold, of both the lines and their results. */
    private static final int MANY = 200_000;

    /** Plain {@code ./test --swarm} uploads a million. */
    private static final int MOST = Integer.getInteger("upload.lines", MANY);

    private static Path directory;
    private static Deployment defaults;
    private static Deployment http2;

    enum Client {
        CURL("with_curl.sh"),
        REQUESTS("with_requests.py"),
        AIOHTTP("with_aiohttp.py"),
        HTTP_CLIENT("WithHttpClient.java"),
        OKHTTP("WithOkHttp.java"),
        REST_CLIENT("WithRestClient.java"),
        FETCH("with_fetch.mjs"),
        CHROMIUM("with_chromium.mjs");

        final String source;

        Client(String file) {
            this.source = "upload/" + file;
        }
    }

    @BeforeAll
    static void prepare(@TempDir Path temporary) throws Exception {
        directory = temporary;
        defaults = new Deployment(Files.createDirectory(directory.resolve("defaults")));
        http2 = new Deployment(Files.createDirectory(directory.resolve("http2")), Deployment.HTTP2);
    }

    @AfterAll
    static void stop() {
        try (Deployment _ = http2) {
            defaults.close();
        }
    }

    @Test
    void curlUploadsBehindNginx() throws Exception {
        eachClientUploadsOnOneRoute(Client.CURL, Route.NGINX);
    }

    @ParameterizedTest
    @CsvSource({
        "REQUESTS,CADDY",
        "AIOHTTP,NGINX_TLS",
        "HTTP_CLIENT,DIRECT_TLS",
        "OKHTTP,DIRECT",
        "REST_CLIENT,HAPROXY",
        "FETCH,TRAEFIK",
        "CHROMIUM,NGINX_TLS"
    })
    @Tag("swarm")
    @Tag("uploads")
    void eachClientUploadsOnOneRoute(Client client, Route route) throws Exception {
        assertStored(defaults, client, route, MANY);
        assertRejected(defaults, client, route);
    }

    @Test
    void aSlowStartOfCurlDoesNotStallALaterBurstBehindNginx() throws Exception {
        String url =
                defaults.url(Route.NGINX)
                        + "/topics/"
                        + defaults.newTopic(Route.NGINX, Map.of())
                        + "/records";

        Program upload = defaults.programs().run(LIMIT, "upload/burst_with_curl.sh", url);

        assertThat(end(upload)).contains("{\"summary\":{\"ok\":300020,\"failed\":0}}");
    }

    @Test
    void anUploadThatPausesIsStoredBehindEveryProxy() throws Exception {
        assertStoredAfterPause(5);
    }

    @Tag("swarm")
    @Tag("uploads")
    @Test
    void anUploadMayBeQuietForLongerThanTheDefaultTimeoutsOfProxies() throws Exception {
        assertStoredAfterPause(70);
    }

    private static void assertStoredAfterPause(int seconds) throws Exception {
        String path = "/topics/" + defaults.newTopic(Route.DIRECT, Map.of()) + "/records";
        List<String> arguments = new ArrayList<>(List.of(Integer.toString(seconds)));
        for (Route route : List.of(Route.NGINX, Route.CADDY, Route.TRAEFIK, Route.HAPROXY)) {
            for (String api : List.of("", "/v3/clusters/local")) {
                arguments.add(defaults.url(route) + api + path);
                // nginx can stall a burst after an early response.
                if (route != Route.NGINX) {
                    arguments.add(defaults.url(route) + api + path + "?results=stream");
                }
            }
        }

        Program uploads =
                defaults.programs()
                        .run(LIMIT, "upload/with_pause.py", arguments.toArray(String[]::new));

        assertThat(uploads.output().lines())
                .containsExactlyElementsOf(
                        arguments.stream().skip(1).map("200 2001 "::concat).toList());
    }

    @ParameterizedTest
    @EnumSource(names = {"NGINX", "CADDY", "TRAEFIK", "HAPROXY"})
    void aProgramThatAsksForResultsGetsEachBeforeItsNextLine(Route route) throws Exception {
        String url =
                defaults.url(route) + "/topics/" + defaults.newTopic(route, Map.of()) + "/records";
        assertThat(defaults.programs().run(LIMIT, "upload/interactive.mjs", url).output())
                .contains("{\"summary\":{\"ok\":5,\"failed\":0}}");
    }

    @Test
    void curlPrintsResultsWhileItFollowsALog() throws Exception {
        Route route = Route.DIRECT;
        String url =
                defaults.url(route) + "/topics/" + defaults.newTopic(route, Map.of()) + "/records";
        Path log = Files.write(directory.resolve(route + ".log"), List.of("one", "two", "three"));

        try (var curl =
                defaults.programs().start("upload/follow_with_curl.sh", url, log.toString())) {
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(300))
                    .untilAsserted(() -> {
                        Files.writeString(log, "more\n", StandardOpenOption.APPEND);
                        assertThat(curl.output()).contains("\"offset\":0,", "\"offset\":3,");
                    });
        }
    }

    static Stream<Arguments> all() {
        return Stream.of(Client.values())
                .flatMap(client ->
                        Stream.of(Route.values()).map(route -> Arguments.of(client, route)));
    }

    @Tag("swarm")
    @Tag("uploads")
    @ParameterizedTest
    @MethodSource("all")
    void everyClientUploadsOnEveryRoute(Client client, Route route) throws Exception {
        for (int count : List.of(10, 10_000, MOST)) {
            assertStored(defaults, client, route, count);
        }
        assertRejected(defaults, client, route);
    }

    /** Python's libraries and Node's fetch do not offer HTTP/2. */
    @Tag("swarm")
    @Tag("uploads")
    @ParameterizedTest
    @CsvSource({
        "CURL,DIRECT_TLS",
        "HTTP_CLIENT,DIRECT",
        "HTTP_CLIENT,DIRECT_TLS",
        "OKHTTP,DIRECT_TLS",
        "REST_CLIENT,DIRECT_TLS",
        "CHROMIUM,DIRECT_TLS"
    })
    void withHttp2Enabled(Client client, Route route) throws Exception {
        assertStored(http2, client, route, MOST);
        assertRejected(http2, client, route);
    }

    @ParameterizedTest
    @ValueSource(strings = {"with_requests.py", "with_fetch.mjs", "WithHttpClient.java"})
    void theGuideShowsTheProgram(String file) throws Exception {
        assertThat(Files.readString(SourceTree.resolve("docs/guides/uploads.md")))
                .contains(
                        "\n"
                                + Files.readString(ClientPrograms.SOURCES.resolve("upload/" + file))
                                + "```");
    }

    private static void assertStored(Deployment on, Client client, Route route, int count)
            throws Exception {
        String topic = on.newTopic(route, Map.of());
        Program upload = upload(on, client, route, topic, count);
        assertThat(upload.exitCode()).as(end(upload)).isZero();
        assertThat(RESULT.matcher(upload.output()).results().count()).isEqualTo(count);

        var partition = List.of(new TopicPartition(topic, 0));
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        on.node(route).bootstrapServers(),
                        "max.poll.records",
                        50_000);
        try (var reader =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            assertThat(reader.endOffsets(partition).values()).containsExactly((long) count);
            reader.assign(partition);
            reader.seekToBeginning(partition);
            for (int next = 0; next < count; ) {
                for (var record : reader.poll(Duration.ofSeconds(1))) {
                    assertThat(record.value()).isEqualTo(line(next++));
                }
            }
        }
        on.admin(route).deleteTopics(List.of(topic)).all().get();
    }

    private static void assertRejected(Deployment on, Client client, Route route) throws Exception {
        String topic = on.newTopic(route, Map.of("max.message.bytes", "80"));
        Program upload = upload(on, client, route, topic, 1_000);
        assertThat(end(upload).strip()).endsWith("413");
    }

    private static Program upload(
            Deployment on, Client client, Route route, String topic, int count) throws Exception {
        if (client == Client.CHROMIUM) {
            Installed.assumeChromium();
        }
        Path file = directory.resolve(count + ".ndjson");
        if (!Files.exists(file)) {
            Files.write(file, IntStream.range(0, count).mapToObj(UploadMatrixTest::line).toList());
        }
        String url = on.url(route) + "/topics/" + topic + "/records";
        return on.programs().run(LIMIT, client.source, url, file.toString());
    }

    private static String line(int number) {
        return "{\"n\":" + number + ",\"text\":\"" + "x".repeat(80) + "\"}";
    }

    private static String end(Program program) {
        return program.output().substring(Math.max(0, program.output().length() - 1_000));
    }
}
