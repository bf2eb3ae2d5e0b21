package io.taffrail.systemtest.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.Node;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Tag("swarm")
@Tag("clients")
class StreamProcessingTest {

    @Test
    void everyCommandPrintsTheDocumentedOutput() throws Exception {
        try (var example = Example.copy("stream-processing", Node.shared())) {
            example.withoutMaven("shop.Revenue", Libraries.OF_STREAMS).followReadme();
        }
    }

    @Test
    void itAlsoRunsInAStreamsGroup(@TempDir Path data) throws Exception {
        var shortSessions =
                Map.of(
                        "group.streams.min.session.timeout.ms",
                        "10000",
                        "group.streams.session.timeout.ms",
                        "10000");
        try (Standalone node =
                        Standalone.start(new UpOptions(data, 0, 0, "127.0.0.1", shortSessions));
                var example = Example.copy("stream-processing", node)) {
            example.run("export GROUP_PROTOCOL=streams");
            example.withoutMaven("shop.Revenue", Libraries.OF_STREAMS).followReadme();
            assertThat(example.run("curl localhost:8080/ui/v1/groups/revenue"))
                    .contains("\"protocol\":\"streams\"");
        }
    }

    @Test
    void mavenStartsItWithOnlyItsDirectory(@TempDir Path data) throws Exception {
        try (Standalone node = Standalone.start(Node.options(data));
                var example = Example.copy("stream-processing", node)) {
            example.followReadme();
        }
    }
}
