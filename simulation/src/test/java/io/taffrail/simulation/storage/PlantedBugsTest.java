package io.taffrail.simulation.storage;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A passing simulation is meaningful only if it also finds planted bugs. */
@Tag("slow")
class PlantedBugsTest {

    private static final int SEEDS = 300;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an acknowledgement does not wait for the disk, journal.SyncTask, run",
        "the sequence check is skipped, log.ProducerCheck, check",
        "recovery skips the checksums, log.LogRecovery, findFault",
        "recovery takes indexes for whole, log.LogRecovery, rebuildMissingIndexes",
        "a write that did not fit is left there, segment.Segment, undoWrite",
        "a cut does not lower the recovery point, directory.DirectoryCheckpoints, beforeCut",
        "snapshots of a log that was cut survive, log.LogState, deleteSnapshotsOutside",
        "a follower does not check what it is sent, log.ReplicatedBatch, judge",
        "deleted records come back, directory.DirectoryCheckpoints, note",
        "producers are not found again, log.ProducerRecovery, replay",
        "an index keeps entries of a log that was cut, segment.IndexFile, truncateTo",
        "the epochs of recovered records are forgotten, log.LogRecovery, rebuildEpochs",
        "holes between segments are kept, log.LogRecovery, deleteAfter",
        "a frame leaves out its tails, journal.JournalFrame, add",
        "a tail's copy lacks its bytes, log.TailCopy, copy",
        "the journal is not written, journal.JournalRegion, write",
        "what the journal has is not put back, journal.JournalReplay, restore",
        "the journal remembers a log that was cut, journal.Journal, forget",
        "recovered bytes are not made durable, log.LogRecovery, makeDurable",
        "what was aborted is forgotten in a crash, log.ProducerRecovery, add",
        "what was aborted in a log that was cut stays so, segment.AbortedIndex, truncateTo",
    })
    void isFound(String what, String className, String methodName) throws Exception {
        hunt(className, methodName).mustFind(what, SEEDS);
    }

    @ParameterizedTest(name = "{0}")
    @Tag("swarm")
    @CsvSource({
        "a sync that runs while its log is cut goes into the journal, journal.SyncTask, dropTail",
        "the journal begins again with segments unsynced, segment.Segment, settle",
    })
    void isFoundBySome(String what, String className, String methodName) throws Exception {
        hunt(className, methodName).mustFind(what, 5_000);
    }

    private static BugHunt hunt(String className, String methodName) {
        return BugHunt.in(
                StorageSimulation.class,
                new MutantLoader("broker.storage." + className, methodName, Behaviour.NOTHING));
    }
}
