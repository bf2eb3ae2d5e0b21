package io.taffrail.simulation.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.Seeds;
import io.taffrail.simulation.mirror.StandbySimulation.Tally;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A healthy standby is a complete one, whatever operators have done. */
class StandbySimulationTest {

    private static final String REPLAY = "StandbySimulationTest#oneSeed";

    @Test
    void aHealthyStandbyHasTheStateOfItsPrimary() {
        List<Tally> tallies =
                Seeds.run(
                        REPLAY,
                        0,
                        Integer.getInteger("seeds", 20),
                        seed -> new StandbySimulation(seed).run());

        assertThat(tallies).allMatch(each -> each.healthy() > 0);
        if (Seeds.areAllRun()) {
            assertThat(tallies).anyMatch(each -> each.unhealthy() > 0);
        }
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void aHealthyStandbyHasTheStateOfItsPrimaryInASwarm() {
        Seeds.explore(REPLAY, seed -> new StandbySimulation(seed).run());
    }

    @Test
    @Tag("slow")
    void oneSeed() {
        long seed = Long.getLong("seed", 1);

        assertThat(new StandbySimulation(seed).run()).isEqualTo(new StandbySimulation(seed).run());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a revocation is neither copied nor reported, copy.mirror.AccessCopy, report, NOTHING",
        "a tried consumer keeps its offset, copy.mirror.PositionCopy, isAhead, NOTHING",
        "a deleted group stays, copy.mirror.PositionCopy, deleteSurplus, NOTHING",
        "an erasure is marked but not applied, copy.mirror.ErasureCopy, start, NOTHING",
        "an erased record is a divergence, copy.mirror.Chunk, isRewrittenAt, NOTHING",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void findsPlantedBugs(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        BugHunt.in(StandbySimulation.class, new MutantLoader(className, method, behaviour))
                .mustFind(what, Integer.getInteger("seeds", 300));
    }
}
