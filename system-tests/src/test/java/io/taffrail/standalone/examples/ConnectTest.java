package io.taffrail.standalone.examples;

import io.taffrail.standalone.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** It fetches Kafka Connect, and starts two workers, of which it kills one. */
@Tag("swarm")
class ConnectTest {

    @Test
    void everyCommandPrintsWhatTheReadmeSays() throws Exception {
        try (var example = Example.copy("connect", Node.shared())) {
            try {
                example.followReadme();
            } finally {
                example.follow("./run stop", "");
            }
        }
    }
}
