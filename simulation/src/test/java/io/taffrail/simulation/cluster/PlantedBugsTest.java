package io.taffrail.simulation.cluster;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A passing simulation is meaningful only if it also finds planted bugs. */
@Tag("slow")
class PlantedBugsTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the high watermark does not wait for the ISR, broker.replication.IsrState, mayContain, NOTHING",
        "the high watermark moves below min.insync.replicas, broker.replication.LeaderState, hasEnoughInSync, TRUE",
        "a follower joins the ISR before it has everything, broker.replication.LeaderState, belongsInIsr, TRUE",
        "a new leader takes its high watermark for the last one, broker.replication.LeaderState, isSettled, TRUE",
        "a leader does not look whether a follower's log agrees, broker.partition.ReplicaRead, divergence, NOTHING",
        "a follower does not cut off what its leader never had, broker.partition.FollowerAppends, truncate, NOTHING",
        "a follower asks for more before its disk has what it has, broker.partition.FollowerAppends, isDurable, TRUE",
        "a sync does nothing, broker.storage.journal.SyncTask, run, NOTHING",
        "a broker leads on as in its earlier run, broker.partition.Partitions, includesCurrentRegistration, TRUE",
        "every leader takes itself for deposed, broker.replication.DeposedLeaderRule, isLikely, TRUE",
        "what has rotted is served, broker.storage.segment.BatchVerifier, isIntact, TRUE",
        "what has rotted is never mended, broker.partition.ReplicaRepair, onUnreadable, NOTHING",
        "the sequence check is skipped, broker.storage.log.ProducerCheck, check, NOTHING",
        "producers are not found again, broker.storage.log.ProducerRecovery, replay, NOTHING",
        "whoever is alive is elected, controller.decide.EligibleReplicas, mayBeUnclean, TRUE",
        "an election does not fence, controller.decide.ElectionRules, without, NOTHING",
        "a tombstone goes while a replica is away, broker.partition.PartitionCompaction, areAllInSync, TRUE",
        "a damaged segment of a compacted log is not written anew, broker.partition.ReplicaRepair, rewrite, NOTHING",
    })
    void isFound(String what, String className, String methodName, Behaviour behaviour)
            throws Exception {
        find(what, className, methodName, behaviour, 1_000);
    }

    @ParameterizedTest(name = "{0}")
    @Tag("swarm")
    @CsvSource({
        "a stale proposal for the ISR is taken, controller.decide.IsrRules, rejection, NOTHING",
        "a lost disk is not noticed, controller.decide.BrokerRules, hasLostItsLogs, NOTHING",
    })
    void isFoundBySome(String what, String className, String methodName, Behaviour behaviour)
            throws Exception {
        find(what, className, methodName, behaviour, 20_000);
    }

    private static void find(
            String what, String className, String methodName, Behaviour behaviour, int seeds)
            throws Exception {
        var mutant = new MutantLoader(className, methodName, behaviour);
        BugHunt.in(ClusterSimulation.class, mutant).mustFind(what, seeds);
    }
}
