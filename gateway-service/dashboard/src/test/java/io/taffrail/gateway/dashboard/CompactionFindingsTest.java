package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.dashboard.ClusterViews.Problem;
import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.BrokerCompaction.Log;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CompactionFindingsTest {

    @Test
    void aBrokerThatCompactsHasNoProblem() {
        assertThat(problems(new BrokerCompaction(1, 0, 9, 1, List.of()))).isEmpty();
        assertThat(problems(BrokerCompaction.NONE)).isEmpty();
    }

    @Test
    void theSummaryOfTheClusterReportsADeadCompactor() {
        assertThat(CompactionFindings.of(2, new BrokerCompaction(1, 1, 9, 1, List.of())))
                .extracting(Finding::brief)
                .containsExactly("Broker 2 has stopped compacting logs");
    }

    @Test
    void aDeadCompactorIsNamedWithItsRemedy() {
        assertThat(problems(new BrokerCompaction(1, 1, 9, 1, List.of())))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.what()).isEqualTo("Broker 2 has stopped compacting logs");
                    assertThat(problem.advice()).startsWith("Restart the broker.");
                });
        assertThat(problems(new BrokerCompaction(3, 1, 9, 1, List.of())))
                .extracting(Problem::what)
                .containsExactly("Broker 2 is compacting logs with 2 of 3 threads");
    }

    @Test
    void aLogThatCannotBeCompactedIsNamedWithTheReason() {
        Log failed = log("prices", 3, "batch 17 is damaged");
        assertThat(problems(new BrokerCompaction(1, 0, 9, 1, List.of(failed))))
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.what()).isEqualTo("Broker 2 cannot compact prices-3");
                    assertThat(problem.effect()).isEqualTo("batch 17 is damaged.");
                });
        var two = List.of(failed, log("rates", 0, "the disk is full"));
        assertThat(problems(new BrokerCompaction(1, 0, 9, 1, two)))
                .extracting(Problem::what)
                .containsExactly("Broker 2 cannot compact 2 partitions");
    }

    private static List<Problem> problems(BrokerCompaction compaction) {
        return CompactionFindings.of(2, compaction).stream().map(Finding::problem).toList();
    }

    private static Log log(String topic, int partition, @Nullable String failure) {
        return new Log(topic, partition, true, 0, 0, 100, -1, 0, failure);
    }
}
