package io.taffrail.systemtest.examples;

import io.taffrail.systemtest.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class LogAggregationTest {

    @Test
    void everyCommandPrintsTheDocumentedOutput() throws Exception {
        try (var example = Example.copy("log-aggregation", Node.shared())) {
            example.followReadme();
        }
    }
}
