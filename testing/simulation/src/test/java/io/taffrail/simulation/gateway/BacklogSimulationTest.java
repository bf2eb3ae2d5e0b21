package io.taffrail.simulation.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Under any faults, the records that wait in the log are delivered, in the order of their keys. */
class BacklogSimulationTest {

    private static final String REPLAY = "BacklogSimulationTest#oneSeed";
    private static final int SEEDS = 8;

    @Test
    void failingKeysLoseNothingAndDelayNoOther() {
        var tallies =
                Seeds.run(
                        REPLAY,
                        Long.getLong("seed", 0),
                        Integer.getInteger("seeds", SEEDS),
                        seed -> new BacklogSimulation(seed).run());

        assertThat(tallies).anyMatch(each -> each.rewinds() > 0);
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void failingKeysLoseNothingInASwarm() {
        Seeds.explore(REPLAY, seed -> new BacklogSimulation(seed).run());
    }

    @Test
    @Tag("slow")
    void oneSeed() {
        long seed = Long.getLong("seed", 7L);

        assertThat(new BacklogSimulation(seed).run()).isEqualTo(new BacklogSimulation(seed).run());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a backlog is not stored, queue.state.Backlogs, stored, NOTHING",
        "a pass advances a stopped backlog, queue.state.BacklogPass, isStopped, NOTHING",
        "a new record overtakes its key's backlog, queue.state.Backlogs, contains, NOTHING",
        "an aborted record is delivered, storage.read.AbortedBatches, contains, NOTHING",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void findsAPlantedBug(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        BugHunt.in(
                        BacklogSimulation.class,
                        new MutantLoader("broker." + className, method, behaviour))
                .mustFind(what, 100);
    }
}
