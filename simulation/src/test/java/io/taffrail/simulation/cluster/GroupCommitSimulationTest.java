package io.taffrail.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Acknowledged records survive and no log waits for long, however each group is synced. */
class GroupCommitSimulationTest {

    private static final int SEEDS = 100;

    @Test
    void acknowledgedRecordsSurvive() {
        runSeeds(0, SEEDS);
    }

    @Test
    @Tag("swarm")
    void acknowledgedRecordsSurviveASwarm() {
        runSeeds(SEEDS, Integer.getInteger("seeds", 10_000));
    }

    @Test
    void oneSeed() {
        assertThatCode(new GroupCommitSimulation(Long.getLong("seed", 1))::run)
                .doesNotThrowAnyException();
    }

    @ParameterizedTest(name = "{0}")
    @Tag("slow")
    @CsvSource({
        "a sync in place does not reach the disk, segment.SegmentFile, sync",
        "a bulk group is dropped, directory.GroupCommit, syncInPlace",
        "a bulk group never ends, directory.GroupCommit, onSyncedInPlace",
        "a postponed log is forgotten, directory.GroupCommit, resume",
        "a truncated log that was synced in place stays in the journal, journal.Journal, forget",
        "a truncation does not limit the running sync, log.LogSync, onTruncated",
    })
    void aPlantedBugIsFound(String what, String className, String methodName) throws Exception {
        var mutant = new MutantLoader("broker.storage." + className, methodName, Behaviour.NOTHING);
        BugHunt.in(GroupCommitSimulation.class, mutant).mustFind(what, 500);
    }

    private static void runSeeds(long first, int count) {
        assertThat(
                        Seeds.run(
                                "GroupCommitSimulationTest#oneSeed",
                                first,
                                count,
                                seed -> {
                                    new GroupCommitSimulation(seed).run();
                                    return seed;
                                }))
                .isNotEmpty();
    }
}
