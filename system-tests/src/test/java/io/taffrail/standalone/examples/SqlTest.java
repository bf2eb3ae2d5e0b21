package io.taffrail.standalone.examples;

import io.taffrail.standalone.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** It fetches Flink, and starts a cluster of it. */
@Tag("swarm")
class SqlTest {

    @Test
    void everyCommandPrintsWhatTheReadmeSays() throws Exception {
        try (var example = Example.copy("sql", Node.shared())) {
            example.followReadme();
        }
    }
}
