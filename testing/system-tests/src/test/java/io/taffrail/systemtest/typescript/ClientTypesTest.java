package io.taffrail.systemtest.typescript;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("system")
class ClientTypesTest {
    private static final String FILE = "clients/typescript/src/api.ts";
    private static final List<String> BODIES =
            List.of(
                    "AppendedRecord",
                    "BatchResults",
                    "PendingPage",
                    "Problem",
                    "RecordEnvelope",
                    "ScheduledRecord",
                    "TopicRecord",
                    "WorkQueueRecord",
                    "WorkQueueResults");

    @Test
    void theClientTypesMatchTheServedDocuments() throws IOException {
        String expected =
                "// Generated from /openapi.json and /asyncapi.json by ClientTypesTest. Do not edit.\n\n"
                        + new TypeScriptTypes()
                                .add(document("/openapi.json"), BODIES)
                                .add(
                                        document("/asyncapi.json"),
                                        List.of("ClientFrame", "ServerFrame"))
                                .source();
        Files.writeString(Path.of("target", "api.ts"), expected);

        assertThat(Files.readString(SourceTree.resolve(FILE)).equals(expected))
                .as(
                        "The types are out of date. Run: cp testing/system-tests/target/api.ts %s",
                        FILE)
                .isTrue();
    }

    private static JsonNode document(String path) throws IOException {
        try (InputStream in = URI.create(Node.shared().httpUrl() + path).toURL().openStream()) {
            return JsonMapper.shared().readTree(in);
        }
    }
}
