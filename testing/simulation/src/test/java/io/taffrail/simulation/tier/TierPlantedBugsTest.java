package io.taffrail.simulation.tier;

import io.taffrail.simulation.BugHunt;
import io.taffrail.simulation.MutantLoader;
import io.taffrail.simulation.MutantLoader.Behaviour;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulation must find each of these planted regressions. */
@Tag("swarm")
@Tag("planted-bugs")
class TierPlantedBugsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a sweep deletes objects that are in use, , broker.tier.Sweep, startsWith, NOTHING",
        "a block forgets its aborted transactions, , broker.tier.Block, abortedFrom, NOTHING",
        "an index has no producers, , broker.tier.UploadedBatches, track, NOTHING",
        "a lookup by time ignores the tier, , broker.tier.RemoteLog, firstNotOlder, NOTHING",
        "uploaded offsets are out of range, , broker.tier.TieredLog, isLocal, TRUE",
        "a leader that lacks uploaded records keeps its log, UNCLEAN_ELECTION, broker.partition.PartitionTier, reconcile, NOTHING",
        "a copy of the cluster deletes objects, NEIGHBOURS, broker.tier.BucketWatch, mayDelete, TRUE",
        "a deleted topic keeps its objects, RECREATE_TOPIC, broker.tier.DeletedTopics, sweep, NOTHING",
        "a restarted broker is a rival, , broker.tier.MarkReview, isRenewed, TRUE",
        "a broker uploads to another store, OTHER_STORE, broker.tier.Tiering, uploadObstacle, NOTHING",
        "the upload of a former leader is accepted, STALL_COMMITS, controller.decide.TierRules, isFromLeader, TRUE",
        "a follower keeps a log that its leader cannot confirm, SAME_END, broker.partition.ReplicaRead, isUnconfirmed, NOTHING",
        "a failed object is committed, , broker.tier.Upload, keepStored, COMPLETED",
        "the index of a partial upload covers all of it, , broker.tier.Upload, rewind, COMPLETED",
    })
    void isFound(
            String what,
            @Nullable TierAction needed,
            String className,
            String method,
            Behaviour behaviour)
            throws Exception {
        find(what, needed, new MutantLoader(className, method, behaviour), 100);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a sweep keeps old indexes, , broker.tier.Sweep, isUsed, TRUE",
        "the snapshot at the local start is not durable, , broker.storage.log.StartSnapshot, makeDurable, NOTHING",
        "a commit is taken for decided, , broker.tier.TierCommits, isDecided, TRUE",
        "disabling keeps the tier, DISABLE, controller.decide.TierRules, whenConfigured, NOTHING",
        "a leader that contradicts uploaded records keeps its log, UNCLEAN_ELECTION, broker.partition.PartitionTier, contradicts, NOTHING",
        "the objects of an existing topic count as deleted, , broker.tier.DeletedTopics, isOfDeletedTopic, TRUE",
    })
    void isFoundBySome(
            String what,
            @Nullable TierAction needed,
            String className,
            String method,
            Behaviour behaviour)
            throws Exception {
        find(what, needed, new MutantLoader(className, method, behaviour), 2_000);
    }

    /** Skips the seeds without the action that the bug needs, to save time. */
    private static void find(
            String what, @Nullable TierAction needed, MutantLoader mutant, int seeds)
            throws Exception {
        BugHunt.in(TierSimulation.class, mutant)
                .among(seed ->
                        needed == null || new TierSimulation(seed).actions().contains(needed))
                .mustFind(what, seeds);
    }
}
