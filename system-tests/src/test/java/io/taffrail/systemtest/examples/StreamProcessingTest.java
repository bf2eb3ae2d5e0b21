package io.taffrail.systemtest.examples;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import java.nio.file.Path;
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
    void mavenStartsItWithOnlyItsDirectory(@TempDir Path data) throws Exception {
        try (Standalone node = Standalone.start(Node.options(data));
                var example = Example.copy("stream-processing", node)) {
            example.followReadme();
        }
    }
}
