package io.taffrail.systemtest.examples;

import io.taffrail.systemtest.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
@Tag("swarm")
@Tag("clients")
class LiveOrdersTest {

    @Test
    void everyCommandPrintsTheDocumentedOutput() throws Exception {
        try (var example = Example.copy("live-orders", Node.shared())) {
            example.followReadme();
        }
    }
}
