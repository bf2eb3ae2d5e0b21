package io.taffrail.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.cli.Captured;
import io.taffrail.cli.command.GatewayClient;
import io.taffrail.cli.connector.ConnectClient;
import io.taffrail.cli.connector.RecordedWorker;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The mock worker also stands for the gateway, of which connectors need only the cluster id. */
class ConnectorSetupTest {

    private static final String FILE =
            """
            # zoë's sink
            connectors:
              - name: archive
                config:
                  connector.class: Sink
                  connection.password: hunter2
                  table.name.format: $${topic}
            """;

    @AutoClose
    private final RecordedWorker worker =
            new RecordedWorker()
                    .knows("GET /", "{\"kafka_cluster_id\":\"ours\"}")
                    .knows("GET /v3/clusters", "{\"data\":[{\"cluster_id\":\"ours\"}]}")
                    .knows("GET /connectors?expand=status", "{}")
                    .knows("GET /connector-plugins?connectorsOnly=true", "[{\"class\":\"Sink\"}]");

    private final List<String> notes = new ArrayList<>();

    @TempDir private Path directory;

    ConnectorSetupTest() throws IOException {}

    private Captured apply(byte[] content) throws IOException {
        return Captured.run(
                "apply",
                Files.write(directory.resolve("f.yaml"), content).toString(),
                "--http",
                worker.url(),
                "--connect",
                worker.url());
    }

    private Captured apply() throws IOException {
        return apply(FILE.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8,false,false",
        "UTF-8,true,true",
        "UTF-16LE,true,true",
        "UTF-16BE,true,false"
    })
    void aFileWorksAsAnEditorSavesIt(String encoding, boolean hasMark, boolean hasCrLf)
            throws IOException {
        String text =
                (hasMark ? "\uFEFF" : "") + (hasCrLf ? FILE.replace("\n", " \r\n") : FILE.strip());

        assertThat(apply(text.getBytes(Charset.forName(encoding))).output())
                .contains("created connector archive", "connection.password: (hidden)")
                .doesNotContain("hunter2");
        assertThat(worker.changes())
                .containsExactly(
                        "PUT /connectors/archive/config {\"connection.password\":\"hunter2\",\"connector.class\":\"Sink\",\"name\":\"archive\",\"table.name.format\":\"${topic}\"}");
    }

    @Test
    void aChangedPasswordIsAppliedAndOtherSettingsStay() throws IOException {
        worker.knows(
                "GET /connectors/archive/config",
                "{\"name\":\"archive\",\"connector.class\":\"Sink\",\"connection.password\":\"former\",\"table.name.format\":\"${topic}\",\"tasks.max\":\"2\"}");

        assertThat(apply().output())
                .startsWith(
                        "changed connector archive\n  connection.password: (hidden) -> (hidden)\n0 created");
        assertThat(worker.changes())
                .singleElement()
                .asString()
                .contains("hunter2", "\"tasks.max\":\"2\"");
    }

    @Test
    void theWorkerOfAnotherClusterIsNeitherChangedNorExported() throws IOException {
        worker.knows("GET /", "{\"kafka_cluster_id\":\"theirs\"}");

        assertThat(apply().output()).contains("belongs to cluster theirs");
        assertThat(worker.changes()).isEmpty();
        assertThatThrownBy(this::export).hasMessageContaining("belongs to cluster theirs");
    }

    @ParameterizedTest
    @CsvSource({"STOPPED,STOPPED,0", "PAUSED,PAUSED,0", "RUNNING,,0", "UNASSIGNED,,1"})
    void anExportKeepsAConnectorFromRunning(String state, String exported, int noteCount)
            throws InterruptedException {
        worker.knows(
                        "GET /connectors?expand=status",
                        "{\"archive\":{\"status\":{\"connector\":{\"state\":\"%s\"}}}}"
                                .formatted(state))
                .knows("GET /connectors/archive/config", "{\"connector.class\":\"Sink\"}");

        assertThat(export().getFirst().get("initial_state")).isEqualTo(exported);
        assertThat(notes).hasSize(noteCount);
    }

    private List<Map<String, @Nullable Object>> export() throws InterruptedException {
        ConnectClient connect =
                CommandLine.populateCommand(new ConnectClient(), "--connect", worker.url());
        // Connectors need no Kafka client, so this one supports no call.
        var unused =
                (Admin)
                        Proxy.newProxyInstance(
                                Admin.class.getClassLoader(),
                                new Class<?>[] {Admin.class},
                                (_, method, _) -> {
                                    throw new UnsupportedOperationException(method.getName());
                                });
        try (var api = new Api(GatewayClient.at(worker.url()))) {
            return new ConnectorSetup()
                    .export(
                            new Exporting(
                                    api, unused, connect, Prefixes.ALL, Set.of(), notes::add));
        }
    }

    @Test
    void theWorkersErrorHasTheLineButNotTheSecret() throws IOException {
        worker.knows(
                "PUT /connector-plugins/Sink/config/validate",
                "{\"configs\":[{\"value\":{\"name\":\"connection.password\",\"errors\":[\"hunter2 is wrong\"]}}]}");

        assertThat(apply().output()).contains("f.yaml:6: connection.password: (hidden) is wrong");
        assertThat(worker.changes()).isEmpty();
    }
}
