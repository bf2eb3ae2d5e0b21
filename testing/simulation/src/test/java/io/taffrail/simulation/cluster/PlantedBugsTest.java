package io.taffrail.simulation.cluster;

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

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the high watermark does not wait for the ISR, broker.replication.IsrState, mayContain, NOTHING",
        "the high watermark moves below min.insync.replicas, broker.replication.LeaderState, hasMinIsr, TRUE",
        "a follower joins the ISR before it has everything, broker.replication.LeaderState, belongsInIsr, TRUE",
        "a new leader trusts its high watermark, broker.replication.LeaderState, isHighWatermarkCurrent, TRUE",
        "a leader does not check a follower's log for divergence, broker.partition.ReplicaRead, divergence, NOTHING",
        "a follower does not truncate a divergent log, broker.partition.FollowerAppends, truncate, NOTHING",
        "a follower fetches before its log is synced, broker.partition.FollowerAppends, isDurable, TRUE",
        "a sync does nothing, broker.storage.journal.SyncTask, run, NOTHING",
        "a restarted broker resumes its old leadership, broker.partition.Partitions, includesCurrentRegistration, TRUE",
        "every leader assumes that it is deposed, broker.replication.DeposedLeaderRule, isLikely, TRUE",
        "corrupt batches are served, broker.storage.segment.BatchVerifier, isIntact, TRUE",
        "corrupt batches are never repaired, broker.partition.ReplicaRepair, onUnreadable, NOTHING",
        "the sequence check is skipped, broker.storage.log.ProducerCheck, check, NOTHING",
        "a batch passes a rejected one, broker.api.RejectedBatches, remember, NOTHING",
        "producer state is not recovered, broker.storage.log.ProducerRecovery, replay, NOTHING",
        "any live replica is elected, controller.decide.EligibleReplicas, mayBeUnclean, TRUE",
        "a stale ISR proposal is accepted, controller.decide.IsrRules, rejection, NOTHING",
        "an election does not fence, controller.decide.ElectionRules, without, NOTHING",
        "a tombstone is removed while a replica is offline, broker.partition.PartitionCompaction, areAllInSync, TRUE",
        "a damaged segment of a compacted log is not rewritten, broker.partition.ReplicaRepair, rewrite, NOTHING",
    })
    void isFound(String what, String className, String methodName, Behaviour behaviour)
            throws Exception {
        var mutant = new MutantLoader(className, methodName, behaviour);
        BugHunt.in(ClusterSimulation.class, mutant).mustFind(what, 5_000);
    }

    @Test
    void aLostDiskThatGoesUnnoticedIsFound() throws Exception {
        var mutant =
                new MutantLoader(
                        "controller.decide.BrokerRules", "hasLostItsLogs", Behaviour.NOTHING);
        BugHunt.in(LostDiskSimulation.class, mutant).mustFind("a lost disk is not noticed", 20);
    }
}
