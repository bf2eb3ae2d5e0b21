package io.taffrail.simulation.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.Seeds;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With a faulty object store, no record is lost, revived or duplicated, and no orphan survives. */
class TierSimulationTest {
    private static final int SEEDS = 40;

    @Test
    void bothTiersAreOneLog() {
        Seeds.assertCovered(runSeeds(0, SEEDS), pathsOfFaults());
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void bothTiersAreOneLogInASwarm() {
        Seeds.explore("TierSimulationTest#oneSeed", seed -> new TierSimulation(seed).run());
    }

    private static TierPath[] pathsOfFaults() {
        return EnumSet.complementOf(EnumSet.of(TierPath.CRASHED_AT_STEP)).toArray(TierPath[]::new);
    }

    @Test
    @Tag("slow")
    void aLeaderMayCrashAfterAnyStep() {
        assertThat(crashAtEachStep(0, 5)).isGreaterThan(5);
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void aLeaderMayCrashAfterAnyStepInASwarm() {
        for (long seed = 0; seed < 10; seed++) {
            assertThat(crashAtEachStep(seed, 1)).isPositive();
        }
    }

    /** Returns the number of runs with a crash. */
    private static int crashAtEachStep(long seed, int stride) {
        for (int step = 0; ; step += stride) {
            try {
                if (!TierSimulation.crashingAt(seed, step)
                        .run()
                        .containsKey(TierPath.CRASHED_AT_STEP)) {
                    return step / stride;
                }
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError(
                        "seed %d with a crash at step %d%n  replay: ./test --swarm simulations '-Dtest=TierSimulationTest#aLeaderMayCrash*'"
                                .formatted(seed, step),
                        failure);
            }
        }
    }

    @Test
    @Tag("slow")
    void aSeedGivesTheSameRunEachTime() {
        var first = new TierSimulation(11);
        var second = new TierSimulation(11);

        assertThat(first.run()).isEqualTo(second.run());
        assertThat(first.events()).isEqualTo(second.events());
    }

    /** Replays one seed; {@code -Dlog=INFO} prints what happens. */
    @Test
    void oneSeed() {
        runSeeds(Long.getLong("seed", 7L), 1);
    }

    private static List<Map<TierPath, Integer>> runSeeds(long first, int count) {
        return Seeds.run(
                "TierSimulationTest#oneSeed", first, count, seed -> new TierSimulation(seed).run());
    }
}
