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
    @Tag("simulations")
    void acknowledgedRecordsSurviveASwarm() {
        Seeds.explore(
                "GroupCommitSimulationTest#oneSeed",
                seed -> {
                    new GroupCommitSimulation(seed).run();
                    return seed;
                });
    }

    @Test
    void oneSeed() {
        assertThatCode(new GroupCommitSimulation(Long.getLong("seed", 1))::run)
                .doesNotThrowAnyException();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a sync in place does not reach the disk, segment.SegmentFile, sync, NOTHING",
        "a truncated log that was synced in place stays in the journal, journal.Journal, forget, NOTHING",
        "a truncation does not limit the running sync, log.LogSync, onTruncated, NOTHING",
        "a sync leaves the tail in memory, segment.BufferedFile, write, NOTHING",
        "a tail is written after its truncation, segment.BufferedFile, writeThrough, NOTHING",
        "a buffer is reused during a read, segment.TailChunks, retain, NOTHING",
        "a tail is held without disk space, segment.SegmentFile, preallocate, TRUE",
        "an idle log keeps its memory, segment.BufferedFile, onTick, NOTHING",
        "a tail stays in memory when syncs are deferred, segment.Segment, drain, NOTHING",
        "frames become obsolete before their segments are synced, journal.UnsyncedSegments, add, NOTHING",
        "a damaged last frame goes unnoticed after a kill, journal.LastFrame, write, NOTHING",
        "a paced sync does not reach the disk, segment.SegmentFile, syncJournaled, NOTHING",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void aPlantedBugIsFound(String what, String className, String methodName, Behaviour behaviour)
            throws Exception {
        var mutant = new MutantLoader("broker.storage." + className, methodName, behaviour);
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
