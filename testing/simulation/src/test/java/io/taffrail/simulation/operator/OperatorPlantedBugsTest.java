package io.taffrail.simulation.operator;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulation must find each of these planted regressions. */
@Tag("swarm")
@Tag("planted-bugs")
class OperatorPlantedBugsTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a replica without its directory leads, MISSING_PARTITION, broker.recovery.StartDoubts, ofMissing, NOTHING",
        "a follower truncates its log to a restored snapshot, OLDER_COPY, broker.recovery.DoubtLedger, mayBeDiscarded, TRUE",
        "a new broker applies its own retention, REASSIGN, kernel.config.ClusterSettings, applyTo, NOTHING",
        "a failed join leaves its broker, REASSIGN, controller.decide.RebalanceRules, uncommittedJoinRejection, NOTHING",
        "a clone is registered, CLONE, controller.liveness.Heartbeats, rejection, NOTHING",
        "a replica that was moved off a stopped broker stays, MOVE_OFF_STOPPED_BROKER, broker.partition.Partitions, sweep, NOTHING",
        "the directory of a deleted topic stays, RECREATE_TOPIC, broker.storage.directory.PartitionDirectories, remove, NOTHING",
        "recovery forgets an abort, DELETE_RECORDS, broker.storage.log.ProducerRecovery, add, NOTHING",
        "a recreated topic inherits checkpoints, RECREATE_TOPIC, broker.storage.directory.DirectoryCheckpoints, beforeCreation, NOTHING",
        "a replica that lost unsynced records leads, FLUSH_MESSAGES, broker.partition.Partitions, isUnsyncedHere, NOTHING",
        "a power loss takes an unsynced partition offline, FLUSH_MESSAGES, broker.partition.ReplicaCheck, defersSyncs, NOTHING",
    })
    void isFound(String what, Action needed, String className, String method, Behaviour behaviour)
            throws Exception {
        find(what, needed, new MutantLoader(className, method, behaviour), 300);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "an older copy leads, OLDER_COPY, broker.recovery.StartCheck, isOfLastRun, TRUE",
        "an unmounted disk counts as a new one, EMPTY_DIRECTORY, broker.recovery.StartCheck, checkMissingDirectories, NOTHING",
        "a truncated log leads, TRUNCATED_SEGMENT, broker.recovery.DoubtLedger, raise, NOTHING",
        "a log that cannot be opened stays so, TRUNCATED_SEGMENT, broker.storage.directory.LogMoves, salvage, NOTHING",
        "a follower rejects the batch that holds the log start, DELETE_RECORDS, broker.storage.log.LogTruncation, appendAcrossStart, NOTHING",
        "a missing index of aborted transactions is trusted, DELETED_INDEXES, broker.storage.read.AbortedCheck, correction, NOTHING",
        "DeleteRecords does not wait for followers, DELETE_RECORDS, broker.replication.LeaderState, isLogStartOffsetReplicated, TRUE",
        "compaction outlives its policy, CLEANUP_POLICY, broker.storage.compact.LogCompaction, isCancelled, NOTHING",
        "a replica that missed a tombstone keeps the key, OLDER_COPY, protocol.records.ExpiryMark, isOnAny, NOTHING",
        "a repair drops aborted records, TRUNCATED_SEGMENT, broker.storage.log.RewritePlan, isForCompactedLog, TRUE",
        "compaction hides a truncated segment, TRUNCATED_SEGMENT, broker.storage.segment.SegmentBatches, requireEndAt, NOTHING",
    })
    void isFoundBySome(
            String what, Action needed, String className, String method, Behaviour behaviour)
            throws Exception {
        find(what, needed, new MutantLoader(className, method, behaviour), 5_000);
    }

    /** Skips the seeds without the action that the bug needs, to save time. */
    private static void find(String what, Action needed, MutantLoader mutant, int seeds)
            throws Exception {
        BugHunt.in(OperatorSimulation.class, mutant)
                .among(seed -> new OperatorSimulation(seed).actions().contains(needed))
                .mustFind(what, seeds);
    }
}
