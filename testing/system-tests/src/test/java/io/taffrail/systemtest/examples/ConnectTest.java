package io.taffrail.systemtest.examples;

import io.taffrail.systemtest.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Downloads Kafka Connect, starts two workers, and kills one. */
@Tag("swarm")
@Tag("clients")
class ConnectTest {

    @Test
    void everyCommandPrintsTheDocumentedOutput() throws Exception {
        try (var example = Example.copy("connect", Node.shared())) {
            try {
                example.followReadme();
            } finally {
                example.follow("./run stop", "");
            }
        }
    }
}
