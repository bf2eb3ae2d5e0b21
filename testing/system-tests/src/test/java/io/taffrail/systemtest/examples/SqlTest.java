package io.taffrail.systemtest.examples;

import io.taffrail.systemtest.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Downloads Flink, and starts a Flink cluster. */
@Tag("alone")
@Tag("swarm")
@Tag("clients")
class SqlTest {

    @Test
    void everyCommandPrintsTheDocumentedOutput() throws Exception {
        try (var example = Example.copy("sql", Node.shared())) {
            example.followReadme();
        }
    }
}
