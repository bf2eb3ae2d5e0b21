package io.taffrail.systemtest.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.bench.conformance.Conformance;
import io.taffrail.systemtest.Node;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares with results of Kafka 4.3.1, which {@code bench/conformance --record} wrote. */
@Tag("system")
class ConformanceTest {

    private static final Path RECORDED = Path.of("src/test/resources/conformance/kafka.txt");

    @Test
    void generatedTransactionsHaveTheResultsOfKafka() throws Exception {
        var report = Conformance.compare(Node.shared().bootstrapServers(), RECORDED);

        assertThat(report.unexplained()).isEmpty();
        assertThat(report.steps()).isGreaterThan(5_000);
    }

    /** These results are from Kafka 4.4.0. */
    @Test
    void generatedStreamsHeartbeatsHaveTheResultsOfKafka() throws Exception {
        var report =
                Conformance.compareStreamsGroups(
                        Node.shared().bootstrapServers(),
                        RECORDED.resolveSibling("kafka-streams.txt"));

        assertThat(report.unexplained()).isEmpty();
        assertThat(report.steps()).isGreaterThan(1_000);
    }
}
