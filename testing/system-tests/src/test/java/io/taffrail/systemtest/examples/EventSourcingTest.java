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
class EventSourcingTest {

    @Test
    void everyCommandPrintsTheDocumentedOutput() throws Exception {
        try (var example = Example.copy("event-sourcing", Node.shared())) {
            example.withoutMaven("shop.OrderService", Libraries.OF_SPRING).followReadme();
        }
    }

    @Test
    void mavenStartsItWithOnlyItsDirectory(@TempDir Path data) throws Exception {
        try (Standalone node = Standalone.start(Node.options(data));
                var example = Example.copy("event-sourcing", node)) {
            example.followReadme();
        }
    }
}
