package io.taffrail.simulation.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.Seeds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Under any operator actions and faults, no record is lost and no deleted record reappears. */
class OperatorSimulationTest {

    private static final int SEEDS = 60;

    @Test
    void noRecordIsLostOrRevived() {
        Seeds.assertCovered(runSeeds(0, SEEDS), Action.values());
    }

    @Test
    @Tag("swarm")
    void noRecordIsLostOrRevivedInASwarm() {
        Seeds.assertCovered(
                runSeeds(Long.getLong("seed", SEEDS), Integer.getInteger("seeds", 10_000)),
                Action.values());
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "41, a revived key",
        "291, a truncated segment that was compacted",
        "3073, a repair that never ended",
        "3921, offsets of a deleted topic kept its successor offline",
        "4548, a truncation that met damage",
        "12800, an abort behind damage",
        "101095, a gap that no other replica could fill",
        "103494, a damaged record cost all later ones",
        "201939, damage before a truncated segment",
        "205934, a disk failed at a start",
        "208300, a new replica discarded a complete log",
        "204984, a truncated closed segment cost all later ones",
        "301558, a truncated closed segment cost all later ones",
        "407422, a truncated closed segment without indexes",
        "301095, a compacted batch was repaired in place",
        "403615, a compacted batch was repaired in place",
        "402046, only a replica that had deleted them could repair records",
        "403117, damage before a truncation passed for a torn write",
        "406068, the ISR shrank under an outdated minimum",
        "406970, a compaction resumed in an emptied segment",
        "407574, a longer log replaced the last eligible one after a power loss",
        "409683, a log was salvaged before its doubt was durable",
        "410653, a damaged abort marker",
    })
    void aSeedThatFoundAFaultPasses(long seed, String fault) {
        runSeeds(seed, 1);
    }

    @Test
    @Tag("slow")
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
