package io.taffrail.simulation.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever an operator does while the cluster fails, no record is lost and none returns. */
class OperatorSimulationTest {

    private static final int SEEDS = 60;

    @Test
    void noRecordIsLostOrRevived() {
        assertThat(runSeeds(0, SEEDS)).containsOnlyKeys(Action.values());
    }

    @Test
    @Tag("swarm")
    void noRecordIsLostOrRevivedInASwarm() {
        assertThat(runSeeds(Long.getLong("seed", SEEDS), Integer.getInteger("seeds", 10_000)))
                .containsOnlyKeys(Action.values());
    }

    /**
     * In order: a revived key, a truncated segment that was compacted, a repair that never ended,
     * the offsets of a deleted topic that kept its successor offline, a truncation that met damage,
     * an abort behind damage, a gap that no other replica could fill, a damaged record that cost
     * all later ones, damage before a truncated segment, a disk that failed at a start, and a new
     * replica that discarded a complete log.
     */
    @ParameterizedTest
    @ValueSource(longs = {41, 291, 3073, 3921, 4548, 12800, 101095, 103494, 201939, 205934, 208300})
    void aSeedThatFoundAFaultPasses(long seed) {
        runSeeds(seed, 1);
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

    private static Map<Action, Integer> runSeeds(long first, int count) {
        var done = new EnumMap<Action, Integer>(Action.class);
        long events = 0;
        for (long seed = first; seed < first + count; seed++) {
            var simulation = new OperatorSimulation(seed);
            try {
                simulation.run().forEach((action, n) -> done.merge(action, n, Integer::sum));
            } catch (Throwable failure) {
                throw new AssertionError(
                        "seed %d (%s): %s%n  replay: mvn -Pquick -pl bench/simulation -am test -Dsurefire.failIfNoSpecifiedTests=false -Dtest=OperatorSimulationTest#oneSeed -Dseed=%d"
                                .formatted(seed, simulation, failure.getMessage(), seed),
                        failure);
            }
            events += simulation.events();
        }
        System.out.printf("%d seeds, %d events, %s%n", count, events, done);
        return done;
    }
}
