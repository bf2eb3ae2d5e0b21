package io.taffrail.systemtest.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A node with authentication and ACLs, a stub Connect worker, and their clients. */
final class SecuredCalls implements AutoCloseable {

    static final String CLUSTER = "/v3/clusters/local";

    private static final String CONNECT_URL = "taffrail.gateway.connect-url";

    private static SecuredCalls shared;

    private final Path directory;
    private final HttpServer worker;
    private final List<String> workerChanges = new CopyOnWriteArrayList<>();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> strayLogs = new ArrayList<>();
    private final Standalone node;

    /** For tests that use their own names, and add no administrator. */
    static synchronized SecuredCalls shared() throws Exception {
        if (shared == null) {
            Path directory = Files.createTempDirectory("taffrail-test");
            shared = new SecuredCalls(directory);
            Node.closeAtExit(shared::close, directory);
        }
        return shared;
    }

    SecuredCalls(Path directory) throws Exception {
        this(directory, Map.of());
    }

    SecuredCalls(Path directory, Map<String, String> moreSettings) throws Exception {
        var settings = new HashMap<>(moreSettings);
        settings.put("listener.security.protocol.map", "KAFKA:SASL_PLAINTEXT");
        settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-512");
        settings.put("offsets.topic.num.partitions", "1");
        this.directory = directory;
        worker = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        worker.createContext(
                "/",
                exchange -> {
                    String path = exchange.getRequestURI().getPath();
                    if (!exchange.getRequestMethod().equals("GET") && !path.endsWith("/validate")) {
                        workerChanges.add(exchange.getRequestMethod() + " " + path);
                    }
                    byte[] body =
                            (path.equals("/connector-plugins") ? "[{\"class\":\"Sink\"}]" : "{}")
                                    .getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        worker.start();
        System.setProperty(CONNECT_URL, workerUrl());
        System.setProperty(AllowList.SETTING, workerUrl());
        try {
            node = SecuredNode.start(directory.resolve("data"), settings, this::prepareStrayLogs);
        } finally {
            System.clearProperty(CONNECT_URL);
            System.clearProperty(AllowList.SETTING);
        }
    }

    /** A broker finds stray logs when it starts. */
    private void prepareStrayLogs(Standalone open) {
        TaffrailCommand.run("topic", "create", "copied", "-p", "1", "-b", open.bootstrapServers());
        TaffrailCommand.run("produce", "copied", "a", "--stored", "-b", open.bootstrapServers());
        for (String copy : List.of("a", "b", "c", "d")) {
            strayLogs.add(directory.resolve("data/broker/stray_" + copy).toString());
            Program.run(
                    "cp",
                    "-a",
                    directory.resolve("data/broker/copied-0").toString(),
                    strayLogs.getLast());
        }
    }

    String takeStrayLog() {
        return strayLogs.removeFirst();
    }

    String workerUrl() {
        return "http://127.0.0.1:" + worker.getAddress().getPort();
    }

    /** The last request that changed something on the worker, and how many there were. */
    String workerState() {
        return workerChanges.size()
                + " "
                + (workerChanges.isEmpty() ? "" : workerChanges.getLast());
    }

    String httpUrl() {
        return node.httpUrl();
    }

    /**
     * @param path relative to the cluster's path, unless it starts with a slash
     * @param body JSON in which ' stands for "
     */
    HttpResponse<String> send(String user, String method, String path, String body) {
        String credentials =
                Base64.getEncoder()
                        .encodeToString(
                                (user + ":" + SecuredNode.PASSWORD)
                                        .getBytes(StandardCharsets.UTF_8));
        var request =
                HttpRequest.newBuilder(
                                URI.create(
                                        node.httpUrl()
                                                + (path.startsWith("/")
                                                        ? path
                                                        : CLUSTER + "/" + path)))
                        .header("Authorization", "Basic " + credentials)
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(body.replace('\'', '"')));
        // A coordinator that is still loading returns a retriable error.
        return await().pollDelay(Duration.ZERO)
                .pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> client.send(request.build(), BodyHandlers.ofString()),
                        response -> !response.body().contains("\"error_code\":50003"));
    }

    /** As the administrator. The request must succeed. */
    JsonNode call(String method, String path, String body) {
        HttpResponse<String> response = send(SecuredNode.ADMIN, method, path, body);
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isLessThan(300);
        return JsonMapper.shared().readTree(response.body());
    }

    Properties kafka(String user) {
        var properties = new Properties();
        properties.put("bootstrap.servers", node.bootstrapServers());
        properties.put("security.protocol", "SASL_PLAINTEXT");
        properties.put("sasl.mechanism", "SCRAM-SHA-512");
        properties.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(user, SecuredNode.PASSWORD));
        return properties;
    }

    /**
     * Runs a command whose brokers are in its configuration file. The output includes standard
     * error.
     */
    Program run(String user, String input, List<String> words) {
        Path file = directory.resolve(user + ".properties");
        PrintStream before = System.err;
        var errors = new ByteArrayOutputStream();
        try (var out = Files.newBufferedWriter(file)) {
            kafka(user).store(out, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
        try {
            Program run =
                    TaffrailCommand.runWithInput(
                            input,
                            Stream.concat(
                                            Stream.of("--command-config", file.toString()),
                                            words.stream())
                                    .toArray(String[]::new));
            return new Program(
                    run.exitCode(), run.output() + errors.toString(StandardCharsets.UTF_8));
        } finally {
            System.setErr(before);
        }
    }

    @Override
    public void close() {
        client.close();
        node.close();
        worker.stop(0);
    }
}
