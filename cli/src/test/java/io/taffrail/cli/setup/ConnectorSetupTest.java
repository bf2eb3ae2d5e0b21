package io.taffrail.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.cli.Captured;
import io.taffrail.cli.connector.RecordedWorker;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file with only connectors needs no gateway. */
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
                    .knows("GET /connectors?expand=status", "{}")
                    .knows("GET /connector-plugins?connectorsOnly=true", "[{\"class\":\"Sink\"}]");

    @TempDir private Path directory;

    ConnectorSetupTest() throws IOException {}

    private Captured apply(byte[] content) throws IOException {
        return Captured.run(
                "apply",
                Files.write(directory.resolve("f.yaml"), content).toString(),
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
    void theWorkersErrorHasTheLineButNotTheSecret() throws IOException {
        worker.knows(
                "PUT /connector-plugins/Sink/config/validate",
                "{\"configs\":[{\"value\":{\"name\":\"connection.password\",\"errors\":[\"hunter2 is wrong\"]}}]}");

        assertThat(apply().output()).contains("f.yaml:6: connection.password: (hidden) is wrong");
        assertThat(worker.changes()).isEmpty();
    }
}
