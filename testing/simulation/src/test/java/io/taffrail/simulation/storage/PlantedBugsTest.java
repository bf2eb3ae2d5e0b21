package io.taffrail.simulation.storage;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A passing simulation is meaningful only if it also finds planted bugs. */
@Tag("swarm")
@Tag("planted-bugs")
class PlantedBugsTest {

    private static final int SEEDS = 300;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an acknowledgement does not wait for the disk, journal.SyncTask, run",
        "the sequence check is skipped, log.ProducerCheck, check",
        "recovery skips the checksums, log.LogRecovery, findFault",
        "recovery trusts incomplete indexes, log.LogRecovery, rebuildMissingIndexes",
        "a write that did not fit is left there, segment.Segment, undoWrite",
        "a truncation does not lower the recovery point, directory.DirectoryCheckpoints, beforeTruncation",
        "snapshots of a truncated log survive, log.LogState, deleteSnapshotsOutside",
        "a follower does not check what it is sent, log.ReplicatedBatch, validate",
        "deleted records come back, directory.DirectoryCheckpoints, note",
        "producer state is not recovered, log.ProducerRecovery, replay",
        "an index keeps entries of a truncated log, segment.IndexFile, truncateTo",
        "the epochs of recovered records are forgotten, log.LogRecovery, rebuildEpochs",
        "holes between segments are kept, log.LogRecovery, deleteAfter",
        "a frame leaves out its tails, journal.JournalFrame, add",
        "a tail's copy lacks its bytes, log.TailCopy, copy",
        "the journal is not written, journal.JournalRegion, write",
        "the journal is not replayed, journal.JournalReplay, restore",
        "the last tails are not replayed, journal.JournalReplay, restorePending",
        "the journal remembers a truncated log, journal.Journal, forget",
        "recovered bytes are not made durable, log.LogRecovery, makeDurable",
        "aborted transactions are forgotten in a crash, log.ProducerRecovery, add",
        "aborts survive the truncation of their markers, segment.AbortedIndex, truncateTo",
    })
    void isFound(String what, String className, String methodName) throws Exception {
        hunt(className, methodName).mustFind(what, SEEDS);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the journal begins again with segments unsynced, segment.Segment, syncJournaled",
    })
    void isFoundBySome(String what, String className, String methodName) throws Exception {
        hunt(className, methodName).mustFind(what, 5_000);
    }

    @Test
    void aReplacedTailInTheJournalIsFound() throws Exception {
        var mutant =
                new MutantLoader("broker.storage.journal.SyncTask", "dropTail", Behaviour.NOTHING);
        BugHunt.in(ReplacedTailSimulation.class, mutant)
                .mustFind(
                        "a sync that runs while its log is truncated goes into the journal", SEEDS);
    }

    private static BugHunt hunt(String className, String methodName) {
        return BugHunt.in(
                StorageSimulation.class,
                new MutantLoader("broker.storage." + className, methodName, Behaviour.NOTHING));
    }
}
