package io.taffrail.cli.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.cli.Captured;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs the commands against a worker whose responses follow Kafka's documentation. */
class ConnectorCommandTest {

    private static final String RUNNING =
            """
            {"name":"archive","connector":{"state":"RUNNING","worker_id":"w1:8083"},
             "tasks":[{"id":0,"state":"RUNNING","worker_id":"w1:8083"}],"type":"sink"}
            """;
    private static final String FAILED =
            """
            {"name":"orders","connector":{"state":"RUNNING","worker_id":"w1:8083"},
             "tasks":[{"id":0,"state":"RUNNING","worker_id":"w1:8083"},
                      {"id":1,"state":"FAILED","worker_id":"w2:8083",
                       "trace":"org.apache.kafka.connect.errors.ConnectException: cannot write\\n\\tat a.B.c(B.java:1)\\nCaused by: java.nio.file.NoSuchFileException: /missing/orders.txt\\n\\t... 7 more\\n"}],
             "type":"source"}
            """;
    private static final String CONFIG =
            """
            {"name":"orders","connector.class":"FileStreamSource","file":"/in/orders.txt","topic":"orders",
             "db.pass":"one","producer.override.sasl.jaas.config":"two","api.token":"${directory:/s:t}",
             "url":"jdbc:sqlserver://db;user=a;password=three"}
            """;
    private static final String CLASS = "org.apache.kafka.connect.file.FileStreamSourceConnector";
    private static final String PLUGINS =
            "[{\"class\":\"%s\",\"type\":\"source\",\"version\":\"4.3.1\"},{\"class\":\"org.apache.kafka.connect.file.FileStreamSinkConnector\",\"type\":\"sink\",\"version\":\"4.3.1\"}]"
                    .formatted(CLASS);

    @TempDir private Path directory;
    private RecordedWorker worker;

    @BeforeEach
    void start() throws IOException {
        worker = new RecordedWorker();
        worker.knows(
                        "GET /connectors?expand=status",
                        "{\"orders\":{\"status\":"
                                + FAILED
                                + "},\"archive\":{\"status\":"
                                + RUNNING
                                + "}}")
                .knows("GET /connectors/orders/status", FAILED)
                .knows("GET /connectors/archive/status", RUNNING)
                .knows("GET /connectors/orders/config", CONFIG)
                .knows("GET /connectors/orders/topics", "{\"orders\":{\"topics\":[\"orders\"]}}")
                .knows(
                        "GET /connector-plugins/FileStreamSource/config",
                        "[{\"name\":\"db.pass\",\"type\":\"PASSWORD\"}]")
                .knows("GET /connector-plugins?connectorsOnly=true", PLUGINS)
                .knows(
                        "PUT /connector-plugins/FileStreamSource/config/validate",
                        "{\"error_count\":0,\"configs\":[]}");
    }

    @AfterEach
    void stop() {
        worker.close();
    }

    private Captured run(String... command) {
        return Captured.run(worker.words(command));
    }

    @Test
    void listExitsWithStatusOneIfSomethingHasFailed() {
        Captured list = run("list");

        assertThat(list.exitCode()).isEqualTo(1);
        assertThat(list.output().lines())
                .containsExactly(
                        "NAME     TYPE    STATE    TASKS                TOPICS",
                        "archive  sink    running  1 running            -",
                        "orders   source  running  1 running, 1 failed  orders");
        JsonNode orders = run("list", "--format", "json").json().getLast();
        assertThat(orders.path("tasks_failed").asInt()).isEqualTo(1);
    }

    @Test
    void aDescriptionHasTheCauseOfAFailureAndNoSecret() {
        Captured shown = run("describe", "orders");

        assertThat(shown.exitCode()).isEqualTo(1);
        assertThat(shown.output())
                .contains(
                        "task 1 has failed:\n",
                        "Caused by: java.nio.file.NoSuchFileException: /missing/orders.txt",
                        "/in/orders.txt",
                        "${directory:/s:t}",
                        "jdbc:sqlserver://db;user=a;password=(hidden)")
                .doesNotContain("one", "two", "three", "B.java");
        assertThat(run("describe", "orders", "--format", "json").output())
                .contains("B.java:1")
                .doesNotContain("\"one\"", "three");
    }

    @Test
    void aNameThatAWorkerCannotManageIsRejectedButListed() {
        for (String name : List.of("b/c d", "50%", "a\\b", "..")) {
            Captured created = run("create", name, "-c", "connector.class=FileStreamSource");

            assertThat(created.exitCode()).as(name).isNotZero();
            assertThat(created.output()).contains("cannot manage a connector named '" + name + "'");
        }
        assertThat(worker.changes()).noneMatch(each -> each.contains(" /connectors"));

        worker.knows("GET /connectors?expand=status", "{\"b/c\":{\"status\":" + RUNNING + "}}");
        assertThat(run("list").output()).containsPattern("b/c +sink +running");
    }

    @Test
    void aConnectorIsCreatedFromSettingsOrAFile() throws IOException {
        assertThat(run("create", "new", "-c", "connector.class=FileStreamSource").output())
                .isEqualTo("created new\n");
        Path file =
                Files.writeString(
                        directory.resolve("paused.json"),
                        "{\"name\":\"paused\",\"initial_state\":\"PAUSED\",\"config\":{\"connector.class\":\"FileStreamSource\",\"tasks.max\":1}}");
        assertThat(run("create", file.toString()).output()).isEqualTo("created paused\n");

        assertThat(worker.changes())
                .hasSize(2)
                .satisfies(
                        changes ->
                                assertThat(changes.getFirst())
                                        .isEqualTo(
                                                "PUT /connectors/new/config {\"connector.class\":\"FileStreamSource\",\"name\":\"new\"}"),
                        changes ->
                                assertThat(changes.getLast())
                                        .startsWith("POST /connectors ")
                                        .contains(
                                                "\"initial_state\":\"PAUSED\"",
                                                "\"tasks.max\":\"1\""));
    }

    @Test
    void anExistingConnectorIsUpdatedAndTheChangesAreShown() throws IOException {
        Path file = Files.writeString(directory.resolve("orders.json"), CONFIG);
        assertThat(run("create", file.toString()).output())
                .isEqualTo("orders already has this configuration\n");

        String[] change = {
            "create", file.toString(), "-c", "topic=sales", "-c", "api.token=four", "--dry-run"
        };
        assertThat(run(change).output().lines())
                .containsExactly(
                        "SETTING    BEFORE             AFTER",
                        "api.token  ${directory:/s:t}  (hidden)",
                        "topic      orders             sales",
                        "would change orders");
        assertThat(worker.changes()).isEmpty();
    }

    @Test
    void writingMaskedValuesBackKeepsTheSecrets() throws IOException {
        JsonNode described = run("describe", "orders", "--format", "json").json().getFirst();
        Path file =
                Files.writeString(
                        directory.resolve("orders.json"), described.path("config").toString());

        assertThat(run("create", file.toString(), "--name", "copy").output())
                .contains("Specify its full value");
        assertThat(run("create", file.toString(), "-c", "topic=sales").exitCode()).isZero();

        assertThat(worker.changes())
                .singleElement()
                .asString()
                .contains("\"db.pass\":\"one\"", "password=three")
                .doesNotContain("(hidden)");
    }

    @Test
    void anErrorIsShownNextToItsSetting() {
        worker.knows(
                "PUT /connector-plugins/FileStreamSource/config/validate",
                """
                {"error_count":1,"configs":[
                 {"definition":{"name":"file","type":"STRING"},"value":{"name":"file","value":null,"errors":[]}},
                 {"definition":{"name":"topic","type":"STRING"},"value":{"name":"topic","value":null,"errors":["Missing required configuration"]}}]}
                """);
        Captured rejected = run("create", "new", "-c", "connector.class=FileStreamSource");

        assertThat(rejected.exitCode()).isEqualTo(1);
        assertThat(rejected.output().lines())
                .containsExactly(
                        "SETTING  ERROR",
                        "topic    Missing required configuration",
                        "The configuration of new is invalid. Correct these settings.");
        assertThat(worker.changes()).isEmpty();
    }

    @Test
    void anUnknownClassIsRejectedWithTheClosestMatch() {
        assertThat(run("create", "new", "-c", "connector.class=FileStremSource").output())
                .contains(
                        "FileStremSource is not installed. Did you mean org.apache.kafka.connect.file.FileStreamSourceConnector?");
        assertThat(run("create", "new", "-c", "tasks.max=1").output())
                .contains("connector.class is required");
    }

    @Test
    void onlyTheNamedConnectorsAreChanged() {
        assertThat(run("pause", "orders", "archive").output())
                .isEqualTo("paused orders\npaused archive\n");
        assertThat(run("restart", "orders", "--failed").output())
                .isEqualTo("restarted orders: task 1\n");
        assertThat(run("restart", "archive", "--failed").output())
                .isEqualTo("archive has no failures to restart\n");
        assertThat(run("restart", "orders", "--task", "0").exitCode()).isZero();
        assertThat(run("restart", "orders", "--task", "7").output())
                .contains("orders has no task 7. Its tasks: task 0, task 1");
        assertThat(run("delete", "orders", "--dry-run").output())
                .isEqualTo("would delete orders\n");
        assertThat(run("delete", "archive", "other").output())
                .contains("Connector other does not exist");

        assertThat(worker.changes())
                .containsExactly(
                        "PUT /connectors/orders/pause",
                        "PUT /connectors/archive/pause",
                        "POST /connectors/orders/restart?includeTasks=true&onlyFailed=true",
                        "POST /connectors/orders/tasks/0/restart");
    }

    @Test
    void aRequestIsRetriedDuringARebalance() {
        worker.rebalances(2);
        assertThat(run("resume", "orders").output()).isEqualTo("resumed orders\n");
    }

    @Test
    void anUnreachableWorkerIsReportedWithItsAddress() {
        worker.hangUp();

        assertThat(run("list").output())
                .contains("Cannot connect to a Kafka Connect worker at " + worker.url());
        assertThat(Captured.run("connector", "list", "--connect", "somewhere").output())
                .contains("Use http://HOST:PORT");
    }
}
