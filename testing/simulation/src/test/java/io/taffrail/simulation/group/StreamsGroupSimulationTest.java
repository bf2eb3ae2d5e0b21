package io.taffrail.simulation.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Under any faults, an active task has one owner, a process has one copy of a task, and offsets
 * never decrease.
 */
class StreamsGroupSimulationTest {
    private static final String REPLAY = "StreamsGroupSimulationTest#oneSeed";
    private static final int SEEDS = 200;

    @Test
    void taskInvariantsHoldWhateverFails() {
        var runs = Seeds.run(REPLAY, 0, SEEDS, seed -> new StreamsGroupSimulation(seed).run());

        assertThat(runs.stream().flatMap(run -> run.keySet().stream()))
                .contains(
                        CoveredGroupPath.COMMITTED,
                        CoveredGroupPath.COMMIT_REJECTED,
                        CoveredGroupPath.LOST,
                        CoveredGroupPath.MOVED);
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void taskInvariantsHoldInASwarm() {
        Seeds.explore(REPLAY, seed -> new StreamsGroupSimulation(seed).run());
    }

    /** Replays {@code -Dseed=…}, which gives the same run each time. */
    @Test
    void oneSeed() {
        long seed = Long.getLong("seed", 7L);
        assertThat(new StreamsGroupSimulation(seed).run())
                .isEqualTo(new StreamsGroupSimulation(seed).run());
    }
}
