package io.taffrail.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.Seeds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Under any faults, acknowledged records are stored once, in order, and identically on all
 * replicas.
 */
class ClusterSimulationTest {

    private static final int SEEDS = 1_000;

    @Test
    void nothingAcknowledgedIsLostWhateverFails() {
        Seeds.assertCovered(runSeeds(0, SEEDS), CoveredPath.values());
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void nothingAcknowledgedIsLostInASwarm() {
        Seeds.explore("ClusterSimulationTest#oneSeed", seed -> new ClusterSimulation(seed).run());
    }

    @Test
    void aRestartedSequenceIsStoredOrRejected() {
        assertThat(
                        Seeds.run(
                                "ClusterSimulationTest#oneSeedWithRestartedSequences",
                                0,
                                SEEDS / 10,
                                seed -> new RestartedSequenceSimulation(seed).run()))
                .anyMatch(rejections -> rejections > 0);
    }

    @Test
    void oneSeedWithRestartedSequences() {
        assertThat(new RestartedSequenceSimulation(Long.getLong("seed", 0L)).run()).isPositive();
    }

    @Test
    void aSeedGivesTheSameRunEachTime() {
        var first = new ClusterSimulation(11);
        var second = new ClusterSimulation(11);
        assertThat(first.run()).isEqualTo(second.run());
        assertThat(first.events()).isEqualTo(second.events());
    }

    /** Replays one seed: {@code -Dtest=ClusterSimulationTest#oneSeed -Dseed=…}. */
    @Test
    void oneSeed() {
        assertThat(new ClusterSimulation(Long.getLong("seed", 7L)).run()).isNotEmpty();
    }

    private static List<Map<CoveredPath, Integer>> runSeeds(long first, int count) {
        return Seeds.run(
                "ClusterSimulationTest#oneSeed",
                first,
                count,
                seed -> new ClusterSimulation(seed).run());
    }
}
