package io.taffrail.systemtest.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.cli.command.CommandConfig;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Nodes that have joined each other, with TLS, passwords and ACLs as {@code taffrail secure} sets
 * them up.
 */
final class SecuredCluster implements AutoCloseable {

    final Path adminConfig;

    final List<GrowingNode> nodes = new ArrayList<>();
    private final Properties settings;
    private final HttpClient http;
    private final String adminAuthorization;
    private final AtomicInteger turn = new AtomicInteger();

    SecuredCluster(Path directory, int size) throws Exception {
        this(directory, size, Map.of());
    }

    SecuredCluster(Path directory, int size, Map<String, String> environment) throws Exception {
        this(directory, size, environment, GrowingNode.LAUNCHER);
    }

    SecuredCluster(Path directory, int size, Map<String, String> environment, Path launcher)
            throws Exception {
        Files.createDirectories(directory);
        for (int number = 1; number <= size; number++) {
            var node = new GrowingNode(directory, number, true);
            node.environment.put("TAFFRAIL_GATEWAY_WEBHOOKTARGETS", "http://127.0.0.1:*");
            node.environment.put("TAFFRAIL_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
            node.environment.putAll(environment);
            nodes.add(node);
        }
        GrowingNode first = nodes.getFirst();
        adminConfig = first.data.resolve("clients/client.properties");
        try {
            Program secured =
                    Program.run(launcher.toString(), "secure", "--data", first.data.toString());
            assertThat(secured.exitCode()).as(secured.output()).isZero();
            first.up(launcher, size > 1 ? new String[] {"--cluster"} : new String[0]);
            for (GrowingNode node : nodes.subList(1, size)) {
                node.up(
                        launcher,
                        "--join",
                        first.http,
                        "--invitation",
                        json("cluster invite").path("invitation").asString());
            }
            run(
                    size > 2
                            ? "cluster rebalance --replication-factor 3 --min-insync-replicas 2"
                            : "cluster info");
        } catch (Exception | AssertionError e) {
            close();
            throw e;
        }
        settings = CommandConfig.current().settings();
        adminAuthorization = CommandConfig.current().authorization().orElseThrow();
        HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        CommandConfig.current().configureTls(client);
        http = client.build();
    }

    GrowingNode first() {
        return nodes.getFirst();
    }

    String brokers() {
        return nodes.stream().map(each -> each.kafka).collect(Collectors.joining(","));
    }

    /** Runs a command as the administrator. */
    Program attempt(String line) {
        return TaffrailCommand.run(
                "--command-config %s -b %s --http %s %s"
                        .formatted(adminConfig, brokers(), nodes.getFirst().http, line)
                        .split(" "));
    }

    String run(String line) {
        Program result = afterElections(() -> attempt(line), Program::output);
        assertThat(result.exitCode()).as("%s: %s", line, result.output()).isZero();
        return result.output();
    }

    /** A pause on a busy machine can cause an election, during which changes are rejected. */
    private static <T> T afterElections(Callable<T> request, Function<T, String> text) {
        return await().dontCatchUncaughtExceptions()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(10))
                .until(
                        request,
                        result -> !text.apply(result).contains("is not the active controller"));
    }

    JsonNode json(String line) {
        // Kafka clients in this process log to the captured stream.
        String output = run(line + " --format json").replaceAll("(?m)^\\d\\d:\\d\\d:.*$", "");
        return JsonMapper.shared().readTree(output);
    }

    /** As the administrator. */
    Properties kafka() {
        var all = (Properties) settings.clone();
        all.put("bootstrap.servers", brokers());
        return all;
    }

    Properties kafka(String user, String password) {
        Properties all = kafka();
        all.put(
                "sasl.jaas.config",
                all.getProperty("sasl.jaas.config")
                        .replaceFirst(
                                "username=\".*\"",
                                "username=\"%s\" password=\"%s\"".formatted(user, password)));
        return all;
    }

    /** Sends a request to each node in turn. */
    HttpResponse<String> send(
            String authorization, String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        String url = nodes.get(Math.floorMod(turn.incrementAndGet(), nodes.size())).http;
        var request =
                HttpRequest.newBuilder(URI.create(url + path))
                        .timeout(Duration.ofSeconds(30))
                        .header("Authorization", authorization)
                        .method(method, HttpRequest.BodyPublishers.ofString(body));
        return http.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** A request of the administrator, which must succeed. In its JSON, ' stands for ". */
    String call(String method, String path, String body) throws Exception {
        HttpResponse<String> response =
                afterElections(
                        () ->
                                send(
                                        adminAuthorization,
                                        method,
                                        path,
                                        body.replace('\'', '"'),
                                        "Content-Type",
                                        "application/json"),
                        HttpResponse::body);
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.body();
    }

    /** Sends the start of a request of the administrator to the first node. */
    Socket begin(String methodAndPath, String rest) throws IOException {
        URI url = URI.create(first().http);
        Socket socket =
                http.sslContext().getSocketFactory().createSocket(url.getHost(), url.getPort());
        socket.setSoTimeout(60_000);
        socket.getOutputStream()
                .write(
                        "%s HTTP/1.1\r\nHost: %s\r\nAuthorization: %s\r\n%s"
                                .formatted(
                                        methodAndPath, url.getAuthority(), adminAuthorization, rest)
                                .getBytes(UTF_8));
        return socket;
    }

    /** Kills the nodes. */
    @Override
    public void close() {
        nodes.forEach(GrowingNode::close);
    }
}
