package io.taffrail.simulation.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import io.taffrail.simulation.Seeds;
import io.taffrail.simulation.compaction.CompactionSimulation.Event;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A compacted log keeps the latest record of each key under any faults during compaction. */
class CompactionSimulationTest {

    private static final int SEEDS = 400;

    @Test
    void eachKeyKeepsItsLatestRecord() {
        Seeds.assertCovered(runSeeds(0, SEEDS), Event.values());
    }

    @Test
    @Tag("swarm")
    @Tag("simulations")
    void eachKeyKeepsItsLatestRecordInASwarm() {
        Seeds.explore(
                "CompactionSimulationTest#oneSeed", seed -> new CompactionSimulation(seed).run());
    }

    /** Replays one seed: {@code -Dtest=CompactionSimulationTest#oneSeed -Dseed=…}. */
    @Test
    void oneSeed() throws Exception {
        assertThat(new CompactionSimulation(Long.getLong("seed", 7L)).run()).isNotEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the journal remembers what was compacted, storage.journal.Journal, forget",
        "what a crash interrupts is not finished, storage.log.SegmentReplacement, finish",
        "tombstones go at once, storage.compact.KeptRecords, saturatedSum",
        "producers are forgotten with their records, storage.compact.KeptRecords, isLastOfProducer",
        "offsets are left out, storage.compact.KeptRecords, leaveGap",
        "a cut log still counts as compacted, storage.directory.DirectoryCheckpoints, beforeTruncation",
        "a new segment is not synced, storage.segment.Segment, filesToSync",
        "records of other keys go too, storage.compact.KeyOffsets, slotOf",
        "aborted records win keys, storage.read.AbortedBatches, lookAhead",
        "an index of aborted transactions is lost with the power, storage.log.ProducerRecovery, add",
        "what is not replicated counts as ended, storage.producer.UnstableTransactions, awaitReplication",
    })
    @Tag("swarm")
    @Tag("planted-bugs")
    void aPlantedBugIsFound(String what, String className, String methodName) throws Exception {
        var mutant = new MutantLoader("broker." + className, methodName, Behaviour.NOTHING);
        BugHunt.in(CompactionSimulation.class, mutant).mustFind(what, SEEDS);
    }

    private static List<Map<Event, Integer>> runSeeds(long first, int count) {
        return Seeds.run(
                "CompactionSimulationTest#oneSeed",
                first,
                count,
                seed -> new CompactionSimulation(seed).run());
    }
}
