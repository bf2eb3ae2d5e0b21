package io.taffrail.systemtest.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.TaffrailCommand;
import io.taffrail.systemtest.http.ConsoleStep;
import io.taffrail.systemtest.manual.Manual;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the commands of the command line guides in this process, which avoids starting JVMs. */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CommandPageTest {

    private static final String SHOW_FILE = "cat ";

    @TempDir private static Path data;
    private static Standalone node;

    /** A dedicated node, because the page shows the output of a new cluster. */
    @BeforeAll
    static void start() throws Exception {
        node = Standalone.start(Node.options(data));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** Runs first, because the pages show the output of a new cluster. */
    @Test
    @Order(1)
    @Tag("smoke")
    void everyCommandPrintsTheDocumentedOutput() throws Exception {
        List<ConsoleStep> steps = Manual.COMMANDS.steps();
        var softly = new SoftAssertions();
        assertThat(steps).hasSizeGreaterThan(15);
        for (ConsoleStep step : steps) {
            if (step.command().startsWith(SHOW_FILE)) {
                String name = step.command().substring(SHOW_FILE.length());
                Files.writeString(data.resolve(name), step.output());
                continue;
            }
            softly.assertThat(run(words(step.command())).strip())
                    .as(step.command())
                    .matches(ConsoleStep.pattern(step.output()));
        }
        softly.assertAll();
    }

    /**
     * Splits the words as a shell does, so a quoted string is one word. File names resolve to this
     * test's files.
     */
    private static String[] words(String command) {
        return Pattern.compile("'([^']*)'|\\S+")
                .matcher(command.substring("taffrail ".length()))
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .map(word ->
                        word.matches("@.+\\.csv") ? "@" + data.resolve(word.substring(1)) : word)
                .toArray(String[]::new);
    }

    @Test
    void aJsonListHasOneLinePerItem() {
        run("topic", "create", "lines-a", "lines-b", "-p", "1");

        assertThat(jsonOf("topic", "list"))
                .extracting(line -> line.path("topic").asString())
                .contains("lines-a", "lines-b");
        // The history is written asynchronously, after the log.
        await().untilAsserted(() ->
                assertThat(jsonOf("cluster", "events", "--type", "topic", "-n", "2"))
                        .extracting(line -> line.path("subject").asString())
                        .containsExactlyInAnyOrder("lines-a", "lines-b"));
        assertThat(jsonOf("broker", "list"))
                .singleElement()
                .satisfies(broker -> assertThat(broker.path("state").asString()).isEqualTo("up"));
        assertThat(jsonOf("topic", "alter", "lines-a", "-p", "3"))
                .singleElement()
                .satisfies(change -> assertThat(change.path("after").asString()).isEqualTo("3"));
        assertThat(jsonOf("topic", "delete", "lines-a", "lines-b")).hasSize(2);
    }

    @Test
    void aDryRunChangesNothing() {
        run("topic", "create", "tried", "-p", "1");
        runSuccessfully("topic", "alter", "tried", "-p", "5", "-c", "retention.ms=7", "--dry-run");
        runSuccessfully("topic", "delete", "tried", "--dry-run");
        runSuccessfully("produce", "tried", "a", "--dry-run");
        runSuccessfully("bench", "--dry-run");
        runSuccessfully("broker", "drain", "1", "--dry-run");

        JsonNode topic = jsonOf("topic", "describe", "tried").getFirst();
        assertThat(topic.path("partitions")).hasSize(1);
        assertThat(topic.path("configs").isEmpty()).isTrue();
        assertThat(topic.path("partitions").path(0).path("end_offset").asLong()).isZero();
        assertThat(jsonOf("broker", "list").getFirst().path("state").asString()).isEqualTo("up");
        assertThat(run("topic", "list")).doesNotContain("bench");
    }

    @Test
    void topicsAreExportedToAFileAndImported(@TempDir Path directory) throws Exception {
        run("topic", "create", "moved", "-p", "2", "-c", "retention.ms=86400000");
        Path file =
                Files.writeString(
                        directory.resolve("topics.json"), run("topic", "export", "moved"));
        assertThat(run("topic", "import", file.toString()))
                .isEqualTo("topics: 0 created, 0 changed, 1 unchanged\n");
        run("topic", "delete", "moved");

        assertThat(run("topic", "import", file.toString()))
                .contains("moved  partitions    -       2")
                .endsWith("topics: 1 created, 0 changed, 0 unchanged\n");
        assertThat(run("topic", "export", "moved")).isEqualTo(Files.readString(file));
        Files.writeString(
                file, Files.readString(file).replace("\"partitions\": 2", "\"partitions\": 1"));
        assertThat(run("topic", "import", file.toString()))
                .contains("line 5: Topic moved has 2 partitions and cannot be reduced to 1");
    }

    @Test
    void recordsOfATopicWithASchemaAreJson() throws Exception {
        run("topic", "create", "typed", "-p", "1");
        String schema = "{\"schema\":\"{\\\"type\\\":\\\"map\\\",\\\"values\\\":\\\"int\\\"}\"}";
        var registration =
                HttpRequest.newBuilder(
                                URI.create(node.httpUrl() + "/subjects/typed-value/versions"))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(schema))
                        .build();
        try (var client = HttpClient.newHttpClient()) {
            assertThat(client.send(registration, BodyHandlers.ofString()).statusCode())
                    .isEqualTo(200);
        }

        run("produce", "typed", "{\"a\":1}");
        assertThat(run("produce", "typed", "{\"a\":\"x\"}"))
                .contains("the value does not match schema ", "a is \"x\"");
        assertThat(run("consume", "typed", "--search", "/a=1")).isEqualTo("{\"a\":1}\n");
        assertThat(run("consume", "typed", "--search", "/a=1", "--stored"))
                .startsWith("\0\0\0\0")
                .hasSize(11);
    }

    @Test
    void sqlReadsCommittedRecordsOfAllPartitionsByTheirSchemas() throws Exception {
        run("topic", "create", "asked", "-p", "3");
        String schema =
                "{\"type\":\"record\",\"name\":\"Asked\",\"fields\":[{\"name\":\"n\",\"type\":\"int\"}]}";
        Path file = Files.writeString(data.resolve("asked.avsc"), schema);
        run("schema", "register", "asked-value", file.toString());
        assertThat(run("sql", "select sum(n), '=1' as f from asked", "--format", "csv", "--raw"))
                .isEqualTo("sum(n),f\r\n,=1\r\n");
        List<String> produce = new ArrayList<>(List.of("produce", "asked"));
        for (int i = 0; i < 300; i++) {
            produce.add("{\"n\":" + i + "}");
        }
        run(produce.toArray(String[]::new));

        assertThat(run("sql", "select count(*), sum(n) from asked", "--format", "csv"))
                .isEqualTo("count_star(),sum(n)\r\n300,44850\r\n");
        assertThat(run("sql", "from asked", "--format", "parquet"))
                .startsWith("PAR1")
                .endsWith("PAR1");
        assertThat(
                        run(
                                "sql",
                                "select count(*) as n from asked",
                                "--max-records",
                                "30",
                                "--format",
                                "json"))
                .isEqualTo("{\"n\":30}\n");
        assertThat(run("sql", "select count(*) as n from asked", "--from", "end"))
                .isEqualTo("n\n0\n");
        assertThat(run("sql", "drop view asked")).contains("only read-only statements");
    }

    @Test
    void aCsvFileWithAnInvalidRowAppendsNothing() throws Exception {
        run("topic", "create", "sheet", "-p", "1");
        Path file = Files.writeString(data.resolve("sheet.csv"), "a,b\n1,2\n3\n");

        assertThat(run("produce", "sheet", "--csv", "@" + file)).contains("Line 3", "--pad-rows");
        run("produce", "sheet", "--csv", "--pad-rows", "@" + file);

        assertThat(run("consume", "sheet", "-o", "start", "-e"))
                .containsOnlyOnce("{\"a\":\"1\",\"b\":\"2\"}")
                .contains("{\"a\":\"3\",\"b\":null}");
    }

    @Test
    void produceRespectsTheLimitsOfTheClientConfiguration() throws Exception {
        Path file =
                Files.writeString(
                        data.resolve("small.properties"), "\uFEFFmax.request.size=150\r\n");

        assertThat(run("--command-config", file.toString(), "produce", "small", "x".repeat(300)))
                .contains("max.request.size");
    }

    @Test
    void purgedRecordsAreGone() {
        run("topic", "create", "purged", "-p", "1");
        run("produce", "purged", "a", "b", "c");
        assertThat(run("topic", "purge", "purged", "--before", "purged:0=2"))
                .endsWith("deleted 2 records of purged\n");
        assertThat(run("topic", "purge", "purged", "--before", "2100-01-01T00:00:00Z", "--dry-run"))
                .contains("is in the future");
        assertThat(
                        run(
                                "topic",
                                "purge",
                                "purged",
                                "--before",
                                Instant.now().plusSeconds(30).toString(),
                                "--dry-run"))
                .endsWith("would delete 1 record of purged\n");
        assertThat(run("topic", "purge", "purged", "--before", "earliest"))
                .contains("'earliest' is not a valid position");
        run("topic", "alter", "purged", "-c", "cleanup.policy=compact,delete");
        assertThat(run("topic", "purge", "purged", "--before", "end", "--dry-run"))
                .endsWith("would delete up to 1 record of purged\n");
        run("topic", "alter", "purged", "-c", "cleanup.policy=compact");
        assertThat(run("topic", "purge", "purged", "--before", "end", "--dry-run"))
                .contains("because its cleanup.policy is compact");
    }

    private static List<JsonNode> jsonOf(String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        command.addAll(List.of("--format", "json"));
        return run(command.toArray(String[]::new))
                .lines()
                .map(JsonMapper.shared()::readTree)
                .toList();
    }

    private static void runSuccessfully(String... words) {
        Program done = execute(words);
        assertThat(done.exitCode()).as(done.output()).isZero();
    }

    /** The output of a command, on either stream. */
    private static String run(String... words) {
        return execute(words).output();
    }

    private static Program execute(String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        boolean asksHttp =
                List.of("cluster", "broker", "stray", "transaction", "schema", "inbound")
                                .contains(words[0])
                        || String.join(" ", words).startsWith("topic import");
        if (!asksHttp) {
            command.addAll(List.of("-b", node.bootstrapServers()));
        }
        boolean asksBoth =
                List.of("doctor", "consume", "produce", "sql").contains(words[0])
                        || String.join(" ", words).startsWith("topic describe");
        if (asksHttp || asksBoth) {
            command.addAll(List.of("--http", node.httpUrl()));
        }
        return TaffrailCommand.run(command.toArray(String[]::new));
    }
}
