package io.taffrail.systemtest.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.NodePackages;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.manual.Manual;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the schemas guide, and a third-party serializer. */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SchemasTest {

    /** Schemas of the serializer's script, in the order of its topics. */
    private static final List<String> SCHEMAS =
            List.of(
                    """
                    {"schema":"{\\"type\\":\\"record\\",\\"name\\":\\"Order\\",\\"namespace\\":\\"shop\\",\\"fields\\":[{\\"name\\":\\"id\\",\\"type\\":\\"long\\"}]}"}\
                    """,
                    """
                    {"schemaType":"JSON","schema":"{\\"type\\":\\"object\\",\\"properties\\":{\\"id\\":{\\"type\\":\\"integer\\"}},\\"required\\":[\\"id\\"]}"}\
                    """,
                    """
                    {"schemaType":"PROTOBUF","schema":"syntax = \\"proto3\\"; package shop; message Order { int32 id = 1; }"}\
                    """);

    private static final List<String> TOPICS = List.of("as-avro", "as-json", "as-protobuf");

    @TempDir private static Path directory;
    private static Standalone node;

    @BeforeAll
    static void start() throws Exception {
        node = Standalone.start(Node.options(directory.resolve("data")));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    @Order(1) // The guide shows the schema ids of an empty registry.
    void everyCommandPrintsTheDocumentedOutput() throws Exception {
        List<ConsoleStep> steps = Manual.SCHEMAS.steps();
        var softly = new SoftAssertions();
        assertThat(steps).hasSizeGreaterThan(12);
        for (ConsoleStep step : steps) {
            softly.assertThat(run(step.command()).strip())
                    .as(step.command())
                    .matches(ConsoleStep.pattern(step.output()));
        }
        softly.assertAll();
    }

    private static String run(String command) throws Exception {
        if (!command.startsWith("taffrail ")) {
            String typed =
                    command.replace("localhost:8080", node.httpUrl().substring("http://".length()))
                            .replace("localhost:9092", node.bootstrapServers())
                            .replace("curl ", "curl -s ");
            return Program.shell("cd " + directory + "; " + typed).output();
        }
        String[] parts = command.substring("taffrail ".length()).split(" > ");
        List<String> words = new ArrayList<>();
        for (String word : words(parts[0])) {
            boolean isFile = word.endsWith(".avsc");
            words.add(isFile ? directory.resolve(word).toString() : word);
        }
        boolean asksHttp = words.getFirst().equals("schema");
        words.addAll(
                asksHttp
                        ? List.of("--http", node.httpUrl())
                        : List.of("-b", node.bootstrapServers()));
        String printed = TaffrailCommand.run(words.toArray(String[]::new)).output();
        if (parts.length == 1) {
            return printed;
        }
        Files.writeString(directory.resolve(parts[1]), printed);
        return "";
    }

    private static List<String> words(String line) {
        return Pattern.compile("\\S+").matcher(line).results().map(MatchResult::group).toList();
    }

    @Test
    void aSerializerAndTheApisReadEachOthersRecords() throws Exception {
        NodePackages.install();
        for (int i = 0; i < TOPICS.size(); i++) {
            String topic = TOPICS.get(i);
            assertThat(post("/subjects/" + topic + "-value/versions", SCHEMAS.get(i)))
                    .contains("\"version\":1");
            assertThat(post("/topics/" + topic + "/records", "{\"id\":2}")).contains("offset");
        }
        List<String> command = new ArrayList<>();
        command.add("node");
        command.add(NodePackages.DIRECTORY.resolve("schemas.js").toString());
        command.add(node.httpUrl());
        command.add(node.bootstrapServers());
        command.addAll(TOPICS);

        Program serializer = Program.run(command.toArray(String[]::new));

        for (String topic : TOPICS) {
            assertThat(serializer.output().lines())
                    .contains(topic + " {\"id\":1}", topic + " {\"id\":2}");
            assertThat(get("/topics/" + topic + "/records"))
                    .containsPattern("\"value\":\\{\"id\":\"?2.*\"value\":\\{\"id\":\"?1");
        }
    }

    private static String post(String path, String body) throws Exception {
        return send(HttpRequest.newBuilder(uri(path)).POST(BodyPublishers.ofString(body)).build());
    }

    private static String get(String path) throws Exception {
        return send(HttpRequest.newBuilder(uri(path)).build());
    }

    private static URI uri(String path) {
        return URI.create(node.httpUrl() + path);
    }

    private static String send(HttpRequest request) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request, BodyHandlers.ofString()).body();
        }
    }
}
