package io.taffrail.systemtest.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.bench.conformance.Conformance;
import io.taffrail.systemtest.Node;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares with results of Kafka 4.3.1, which {@code bench/conformance --suite share --record}
 * wrote.
 */
@Tag("system")
class ShareConformanceTest {

    @Test
    void generatedShareRequestsHaveTheResultsOfKafka() throws Exception {
        var report =
                Conformance.compareShareGroups(
                        Node.shared().bootstrapServers(),
                        Path.of("src/test/resources/conformance/kafka-share.txt"));

        assertThat(
                        report.unexplained().stream()
                                .map(each ->
                                        each.lines().findFirst().orElseThrow()
                                                + each.substring(each.lastIndexOf('\n') + 1)))
                .isEmpty();
        assertThat(report.steps()).isGreaterThan(1_000);
    }
}
