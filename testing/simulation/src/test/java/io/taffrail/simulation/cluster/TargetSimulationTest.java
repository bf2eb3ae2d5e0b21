package io.taffrail.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Under any faults, each target gets all records of its key, in order, and no others. */
class TargetSimulationTest {

    private static final int SEEDS = 10;

    @Test
    void everyTargetGetsItsRecordsWhateverFails() {
        var tallies =
                Seeds.run(
                        "TargetSimulationTest#oneSeed",
                        Long.getLong("seed", 0),
                        Integer.getInteger("seeds", SEEDS),
                        seed -> new TargetSimulation(seed).run());

        assertThat(tallies.stream().mapToLong(QueueSimulation.Tally::records).sum()).isPositive();
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void everyTargetGetsItsRecordsInASwarm() {
        Seeds.explore("TargetSimulationTest#oneSeed", seed -> new TargetSimulation(seed).run());
    }

    @Test
    void oneSeed() {
        long seed = Long.getLong("seed", 2);
        assertThat(new TargetSimulation(seed).run()).isEqualTo(new TargetSimulation(seed).run());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a disabled target's record is finished before its position is stored, TargetHealth, remembers, TRUE",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void findsPlantedBugs(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        BugHunt.in(
                        TargetSimulation.class,
                        new MutantLoader("gateway.delivery." + className, method, behaviour))
                .mustFind(what, Integer.getInteger("seeds", 1_000));
    }
}
