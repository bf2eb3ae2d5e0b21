package io.taffrail.simulation.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.Seeds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Under any faults, a partition has one owner, offsets never decrease, and rebalances end. */
class GroupSimulationTest {

    private static final int SEEDS = 200;

    @Test
    void groupInvariantsHoldWhateverFails() {
        Seeds.assertCovered(runSeeds(0, SEEDS), CoveredGroupPath.values());
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void groupInvariantsHoldInASwarm() {
        Seeds.explore("GroupSimulationTest#oneSeed", seed -> new GroupSimulation(seed).run());
    }

    @Test
    void aSeedGivesTheSameRunEachTime() {
        var first = new GroupSimulation(11);
        var second = new GroupSimulation(11);
        assertThat(first.run()).isEqualTo(second.run());
        assertThat(first.events()).isEqualTo(second.events());
    }

    /** Replays one seed: {@code -Dtest=GroupSimulationTest#oneSeed -Dseed=…}. */
    @Test
    void oneSeed() {
        assertThat(new GroupSimulation(Long.getLong("seed", 7L)).run()).isNotEmpty();
    }

    private static List<Map<CoveredGroupPath, Integer>> runSeeds(long first, int count) {
        return Seeds.run(
                "GroupSimulationTest#oneSeed",
                first,
                count,
                seed -> new GroupSimulation(seed).run());
    }
}
