package io.taffrail.broker.partition;

import io.taffrail.broker.expiry.ExpiryLedger;
import io.taffrail.broker.replication.DeposedLeaderRule;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.tier.TierLimits;
import io.taffrail.broker.tier.TierPorts;
import io.taffrail.broker.tier.Tiering;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A partition's broker dependencies, where every other node is active and none responds. */
final class QuietPorts {

    private static final FollowedPartitions NOBODY =
            new FollowedPartitions() {
                @Override
                public void follow(Partition partition, int leaderId, int leaderEpoch) {}

                @Override
                public void unfollow(Partition partition) {}
            };

    private static final long BEAT_MS = 100;

    private static final PeerRecords SILENCE =
            (broker, id, leaderEpoch, offset) -> new CompletableFuture<>();

    private static final Supplier<CompletableFuture<Boolean>> NO_NEWS =
            () -> CompletableFuture.completedFuture(false);

    private QuietPorts() {}

    /**
     * Configured as in a broker. Its time stands still unless {@link LastContacts#tick} is called.
     */
    static LastContacts contacts() {
        return new LastContacts(new DeposedLeaderRule(2_000, 1_000), BEAT_MS);
    }

    static PartitionPorts of(int localId, LogStore store, LongSupplier nodeEpoch) {
        return of(localId, store, nodeEpoch, contacts(), NO_NEWS, TopicSchemas.NONE);
    }

    static PartitionPorts of(
            int localId,
            LogStore store,
            LongSupplier nodeEpoch,
            LastContacts contacts,
            Supplier<CompletableFuture<Boolean>> news,
            TopicSchemas schemas) {
        return of(localId, store, NOBODY, SILENCE, nodeEpoch, contacts, news, schemas);
    }

    static PartitionPorts of(
            int localId, LogStore store, FollowedPartitions followings, LongSupplier nodeEpoch) {
        return of(localId, store, followings, nodeEpoch, contacts());
    }

    static PartitionPorts of(LogStore store, LongSupplier nodeEpoch, ReplicaReports reports) {
        PartitionPorts quiet = of(1, store, nodeEpoch);
        return new PartitionPorts(
                1,
                quiet.clock(),
                store,
                quiet.proposals(),
                reports,
                NOBODY,
                SILENCE,
                quiet.pauseDetector(),
                quiet.contacts(),
                quiet.isActive(),
                nodeEpoch,
                NO_NEWS,
                quiet.replicaLagMaxMs(),
                quiet.traffic(),
                quiet.expired(),
                quiet.disk(),
                quiet.schemas(),
                quiet.tiering());
    }

    static PartitionPorts withClock(PartitionPorts ports, Clock clock) {
        return new PartitionPorts(
                ports.localId(),
                clock,
                ports.store(),
                ports.proposals(),
                (report, onOutcome) -> {},
                NOBODY,
                SILENCE,
                ports.pauseDetector(),
                ports.contacts(),
                ports.isActive(),
                ports.nodeEpoch(),
                ports.refreshMetadata(),
                ports.replicaLagMaxMs(),
                ports.traffic(),
                ports.expired(),
                ports.disk(),
                ports.schemas(),
                ports.tiering());
    }

    static PartitionPorts of(int localId, LogStore store, PeerRecords peers) {
        return of(localId, store, NOBODY, peers, () -> 1, contacts(), NO_NEWS, TopicSchemas.NONE);
    }

    static PartitionPorts of(
            int localId,
            LogStore store,
            FollowedPartitions followings,
            LongSupplier nodeEpoch,
            LastContacts contacts) {
        return of(
                localId,
                store,
                followings,
                SILENCE,
                nodeEpoch,
                contacts,
                NO_NEWS,
                TopicSchemas.NONE);
    }

    private static PartitionPorts of(
            int localId,
            LogStore store,
            FollowedPartitions followings,
            PeerRecords peers,
            LongSupplier nodeEpoch,
            LastContacts contacts,
            Supplier<CompletableFuture<Boolean>> news,
            TopicSchemas schemas) {
        var clock = Clock.system();
        return new PartitionPorts(
                localId,
                clock,
                store,
                (id, proposal, isWanted, onOutcome) -> {},
                (report, onOutcome) -> {},
                followings,
                peers,
                new PauseDetector(clock, 60_000),
                contacts,
                id -> true,
                nodeEpoch,
                news,
                () -> 10_000,
                new Traffic(),
                new ExpiryLedger(new UUID(0, 1)),
                DiskObserver.NONE,
                schemas,
                withoutStore(localId, clock, news));
    }

    private static Tiering withoutStore(
            int localId, Clock clock, Supplier<CompletableFuture<Boolean>> news) {
        return new Tiering(
                null,
                new TierPorts(
                        localId,
                        new UUID(0, localId),
                        clock,
                        new HandLoop(),
                        Runnable::run,
                        () -> 0,
                        _ -> SharedPool.unlimited(),
                        TierLimits.DEFAULT,
                        () -> MetadataImage.EMPTY,
                        news,
                        _ -> new CompletableFuture<>(),
                        () -> 30_000,
                        () -> Long.MAX_VALUE,
                        () -> Long.MAX_VALUE));
    }
}
