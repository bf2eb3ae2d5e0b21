package io.taffrail.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.TaffrailCommand;
import java.io.IOException;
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
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A node that requires SASL, and the clients of its administrator. */
final class SecuredSite implements AutoCloseable {

    private final Standalone node;
    private final Path directory;
    private final HttpClient client = HttpClient.newHttpClient();

    SecuredSite(Path directory, Map<String, String> more) throws Exception {
        var settings = new HashMap<>(more);
        settings.put("listener.security.protocol.map", "KAFKA:SASL_PLAINTEXT");
        settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-512");
        settings.put("offsets.topic.num.partitions", "2");
        settings.put("transaction.state.log.num.partitions", "1");
        settings.put("share.coordinator.state.topic.num.partitions", "2");
        settings.put("log.retention.check.interval.ms", "100");
        this.directory = Files.createDirectories(directory);
        Path data = directory.resolve("data");
        this.node =
                Files.exists(data)
                        ? SecuredNode.restart(data, settings)
                        : SecuredNode.start(data, settings, _ -> {});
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

    Program runAs(String user, String... words) throws IOException {
        Path file = directory.resolve(user + ".properties");
        try (var out = Files.newBufferedWriter(file)) {
            kafka(user).store(out, null);
        }
        return TaffrailCommand.run(
                Stream.concat(
                                Stream.of(
                                        "--command-config",
                                        file.toString(),
                                        "--http",
                                        node.httpUrl()),
                                Stream.of(words))
                        .toArray(String[]::new));
    }

    /** The command must succeed. */
    String run(String... words) throws IOException {
        Program program = runAs(SecuredNode.ADMIN, words);
        assertThat(program.exitCode()).as(program.output()).isZero();
        return program.output();
    }

    /**
     * @param body JSON in which ' stands for "
     */
    HttpResponse<String> send(String method, String path, String body, String... headers) {
        String credentials =
                Base64.getEncoder()
                        .encodeToString(
                                (SecuredNode.ADMIN + ":" + SecuredNode.PASSWORD)
                                        .getBytes(StandardCharsets.UTF_8));
        var request =
                HttpRequest.newBuilder(URI.create(node.httpUrl() + path))
                        .header("Authorization", "Basic " + credentials)
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(body.replace('\'', '"')));
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return await().pollDelay(Duration.ZERO)
                .pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> client.send(request.build(), BodyHandlers.ofString()),
                        response -> response.statusCode() != 503);
    }

    JsonNode call(String method, String path, String body, String... headers) {
        HttpResponse<String> response = send(method, path, body, headers);
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isLessThan(300);
        return JsonMapper.shared().readTree(response.body());
    }

    /**
     * The offset and value of each record of partition 0, as Kafka's consumer reads them without
     * isolation.
     */
    List<String> read(String user, String topic) {
        var partition = new TopicPartition(topic, 0);
        List<String> records = new ArrayList<>();
        try (var consumer =
                new KafkaConsumer<>(
                        kafka(user), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(each -> records.add(each.offset() + " " + each.value()));
            }
        }
        return records;
    }

    @Override
    public void close() {
        client.close();
        node.close();
    }
}
