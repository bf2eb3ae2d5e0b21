package io.taffrail.simulation.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.Seeds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Under any operator actions and faults, no record is lost and no deleted record reappears. */
class OperatorSimulationTest {

    private static final int SEEDS = 80;

    @Test
    void noRecordIsLostOrRevived() {
        Seeds.assertCovered(runSeeds(0, SEEDS), Action.values());
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void noRecordIsLostOrRevivedInASwarm() {
        Seeds.explore("OperatorSimulationTest#oneSeed", seed -> new OperatorSimulation(seed).run());
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void noRecordIsLostByPlannedRebalances() {
        long first = Long.getLong("seed", 0);
        int rebalances = 0;
        for (long seed = first; seed < first + Integer.getInteger("seeds", 40); seed++) {
            OperatorSimulation simulation = OperatorSimulation.withRebalances(seed);
            try {
                rebalances +=
                        simulation.actions().contains(Action.REASSIGN)
                                ? simulation.run().getOrDefault(Action.REASSIGN, 0)
                                : 0;
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError("seed %d (%s)".formatted(seed, simulation), failure);
            }
        }
        assertThat(rebalances).isPositive();
    }

    @Test
    void anEmptyLogIsElectedOverOneThatMissedADeletion() {
        assertThat(runSeeds(622_468_399, 1).getFirst()).containsKey(Action.EMPTY_DIRECTORY);
    }

    @Test
    void aSeedGivesTheSameRunEachTime() {
        var first = new OperatorSimulation(11);
        var second = new OperatorSimulation(11);
        assertThat(first.run()).isEqualTo(second.run());
        assertThat(first.events()).isEqualTo(second.events());
    }

    /** Replays one seed; {@code -Dlog=INFO} prints what happens. */
    @Test
    void oneSeed() {
        runSeeds(Long.getLong("seed", 7L), 1);
    }

    private static List<Map<Action, Integer>> runSeeds(long first, int count) {
        return Seeds.run(
                "OperatorSimulationTest#oneSeed",
                first,
                count,
                seed -> new OperatorSimulation(seed).run());
    }
}
