package io.taffrail.simulation.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.KnownSeeds;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.Seeds;
import io.taffrail.simulation.mirror.MirrorSimulation.Tally;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A promoted topic equals the source's, and nothing is skipped silently. */
class MirrorSimulationTest {

    private static final int SEEDS = 20;

    @Test
    void aPromotedTopicEqualsItsSourceWhateverFails() {
        run(Long.getLong("seed", 0), Integer.getInteger("seeds", SEEDS));
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void aPromotedTopicEqualsItsSourceInASwarm() {
        Seeds.explore("MirrorSimulationTest#oneSeed", seed -> new MirrorSimulation(seed).run());
    }

    @Test
    @Tag("slow")
    void theMirrorMissesATombstoneInSomeRun() {
        assertThat(
                        KnownSeeds.OF_PROJECT.find(
                                MirrorSimulation.class,
                                "the mirror misses a tombstone",
                                SEEDS + 300,
                                seed ->
                                        new MirrorSimulation(seed)
                                                .run()
                                                .stopped()
                                                .toString()
                                                .contains("tombstone")))
                .isPresent();
    }

    @Test
    @Tag("slow")
    void oneSeed() {
        long seed = Long.getLong("seed", 1);
        assertThat(new MirrorSimulation(seed).run()).isEqualTo(new MirrorSimulation(seed).run());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a gap is skipped silently, copy.mirror.CopyStep, reportGap, NOTHING",
        "a divergence goes unnoticed, copy.mirror.CopyStep, differs, NOTHING",
        "a missed tombstone goes unnoticed, copy.mirror.PartitionCopy, onCompactionSeen, NOTHING",
        "deleted records stay, copy.mirror.PositionCopy, moveStarts, NOTHING",
        "a promotion leaves out the queues, copy.mirror.FinalCopy, copyQueues, NOTHING",
        "a key is ahead of its record, copy.mirror.Copier, hasReached, TRUE",
        "a promotion ignores open claims, copy.mirror.KeyCopy, requireEndedClaims, NOTHING",
        "a promotion ignores writers, copy.mirror.Promotion, requireIdle, NOTHING",
        "a promotion does not wait for the records, copy.mirror.FinalCopy, isComplete, TRUE",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void findsPlantedBugs(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        BugHunt.in(MirrorSimulation.class, new MutantLoader(className, method, behaviour))
                .mustFind(what, Integer.getInteger("seeds", 300));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "aborted records are copied, copy.kafka.LogRequests, abortedIn, NOTHING",
        "a group is ahead of the records, copy.mirror.PositionCopy, isCopied, TRUE",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void findsRarePlantedBugs(String what, String className, String method, Behaviour behaviour)
            throws Exception {
        findsPlantedBugs(what, className, method, behaviour);
    }

    private static void run(long first, int count) {
        var tallies =
                Seeds.run(
                        "MirrorSimulationTest#oneSeed",
                        first,
                        count,
                        seed -> new MirrorSimulation(seed).run());
        assertThat(tallies.stream().mapToInt(Tally::records).sum()).isPositive();
        if (Seeds.areAllRun()) {
            assertThat(tallies.stream().mapToInt(Tally::crashes).sum()).isPositive();
            assertThat(tallies.stream().mapToInt(Tally::gaps).sum()).isPositive();
            assertThat(tallies).anyMatch(tally -> tally.stopped().size() == 1);
        }
    }
}
