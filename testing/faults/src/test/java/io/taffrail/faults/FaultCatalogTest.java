package io.taffrail.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.faults.FaultTable.Load;
import java.util.List;
import org.junit.jupiter.api.Test;

class FaultCatalogTest {

    @Test
    void eachFaultHasAUniqueName() {
        assertThat(FaultCatalog.all()).extracting(Fault::name).doesNotHaveDuplicates();
    }

    @Test
    void onlyNetworkPartitionsNeedANetwork() {
        assertThat(Fault.named("network"))
                .extracting(Fault::name)
                .contains("cut", "minority", "flapping", "loss")
                .doesNotContain("kill-leader", "disk-full");
    }

    @Test
    void anyFaultCanBeInjectedWhileReplicasMove() {
        assertThat(Fault.named("cut+moves"))
                .singleElement()
                .satisfies(fault -> {
                    assertThat(fault.name()).isEqualTo("cut+moves");
                    assertThat(fault.isMoving()).isTrue();
                    assertThat(fault.needsNamespaces()).isTrue();
                });
        assertThat(Fault.named("all+moves")).hasSameSizeAs(Fault.named("all"));
        assertThat(Fault.named("rust+moves")).isEmpty();
    }

    @Test
    void aRowCountsRoundsAndReportsTheirMedianAndWorstGap() {
        var load =
                new Load(
                        50,
                        2,
                        new CheckResult(),
                        List.of(kafkaGap(30), kafkaGap(10), kafkaGap(20)));

        assertThat(FaultTable.row("pull-plug", "leader", List.of(load, load)))
                .startsWith("| pull-plug | leader | 6 | 100 | 4 | 0 |")
                .contains("| 20, 30 |");
    }

    private static RoundGaps kafkaGap(long ms) {
        return new RoundGaps(List.of(new Gaps.Gap("a/0", ms, 0)), List.of());
    }

    @Test
    void aFlippedBitIsInTheWrittenDataAndNotInTheTrailingZeros() {
        assertThat(BitFlips.writtenBytes(new byte[] {0, 3, 0, 0})).isEqualTo(2);
        assertThat(BitFlips.writtenBytes(new byte[] {0, 0})).isEqualTo(1);
    }

    @Test
    void workloadsAreSelectedByName() {
        assertThat(Feature.parse("all"))
                .contains(Feature.QUEUE, Feature.TRAILING_MARKER)
                .doesNotContain(Feature.LIBRDKAFKA);
        assertThat(Feature.parse("log,queue")).containsExactly(Feature.QUEUE);
        assertThatThrownBy(() -> Feature.parse("queues"))
                .hasMessageContainingAll("queues", "slow-reader");
    }

    @Test
    void theSeedOrdersAMixInWhichABrokerJoinsOnce() {
        List<Fault> faults = Fault.named("features");
        List<Fault> schedule = FaultCatalog.mix(faults, 2, 7);

        assertThat(schedule)
                .isEqualTo(FaultCatalog.mix(faults, 2, 7))
                .isNotEqualTo(FaultCatalog.mix(faults, 2, 8))
                .hasSize(2 * faults.size() - 1);
        assertThat(schedule).extracting(Fault::name).containsOnlyOnce("join");
    }
}
