package io.taffrail.broker.partition;

import io.taffrail.broker.partition.ReplicaRole.Follower;
import io.taffrail.broker.partition.ReplicaRole.Leader;
import io.taffrail.broker.partition.ReplicaRole.Offline;
import io.taffrail.broker.partition.ReplicaRole.Unopened;
import io.taffrail.broker.replication.LeaderState.FollowerLag;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.producer.ActiveProducer;
import io.taffrail.broker.storage.read.LogCompactionStatus;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A partition on this broker: its log, its role and its pending requests. All state is confined to
 * its loop; other threads submit tasks and read {@link #view}.
 *
 * <p>The log is opened on first use.
 */
public final class Partition {

    private static final Logger LOG = LoggerFactory.getLogger(Partition.class);

    private static final long RECONCILE_RETRY_MS = 500;

    private final PartitionId id;
    private final PartitionPorts ports;
    private final Loop loop;
    private final LogOpening opening;
    private final PublishedView published = new PublishedView();
    private final TopicTraffic traffic;
    private final PartitionExpiry expiry;
    private final Leadership leadership;
    private final FollowerAppends followerAppends;

    private final LogFlush flush;
    private final ReplicaRepair repair;

    private final PartitionCompaction compacting;
    private final PartitionErasure erasing = new PartitionErasure(this);
    private final CoalescedWork<PartitionView> pendingOpen = new CoalescedWork<>();
    private final ReplicaCheck check;

    // Owned by the loop.
    private PartitionImage assigned;
    private volatile LogConfig config;
    private int minInSyncReplicas;
    private ReplicaRole role = new Unopened();
    private @Nullable PartitionLog log;

    /** Null if the partition was never tiered. Written by the loop. */
    private volatile @Nullable PartitionTier tier;

    Partition(
            PartitionId id,
            PartitionPorts ports,
            Loop loop,
            PartitionImage image,
            boolean isNewHere,
            LogConfig config,
            int minInSyncReplicas) {
        this.id = id;
        this.ports = ports;
        this.loop = loop;
        this.assigned = image;
        this.opening = new LogOpening(id, ports.store(), loop, isNewHere);
        this.config = config;
        this.minInSyncReplicas = minInSyncReplicas;
        this.traffic = ports.traffic().of(id.topic());
        this.expiry = new PartitionExpiry(id, ports);
        this.flush = new LogFlush(ports.store(), loop, this::onSynced);
        this.check = new ReplicaCheck(this);
        this.followerAppends = new FollowerAppends(id, ports.clock(), flush, traffic, check);
        this.leadership = new Leadership(this, flush);
        this.repair = new ReplicaRepair(this);
        this.compacting = new PartitionCompaction(this);
        compacting.configure(config);
    }

    public PartitionId id() {
        return id;
    }

    /** The latest view, or null until the log is opened. Thread-safe. */
    public @Nullable PartitionView view() {
        return published.view();
    }

    /** The size of the log, without opening it. Thread-safe. */
    public long sizeBytes() {
        PartitionView view = published.view();
        return view == null ? ports.store().closedSizeBytes(id) : view.log().sizeInBytes();
    }

    /** The traffic of all local partitions of this topic. Thread-safe. */
    public TopicTraffic traffic() {
        return traffic;
    }

    public PartitionExpiry expiry() {
        return expiry;
    }

    /** This follower's lag; null on the leader or if unknown. Thread-safe. */
    public @Nullable ReplicaLag replicaLag() {
        return followerAppends.lag();
    }

    /** The lag of each follower by broker ID; opens no log. Thread-safe; runs on the loop. */
    public CompletableFuture<Map<Integer, FollowerLag>> followerLags() {
        return leadership.followerLags();
    }

    /** The fetches that wait for the high watermark to advance. Thread-safe. */
    public PendingFetches pendingFetches() {
        return published.consumers();
    }

    /** The follower fetches that wait for new records. Thread-safe. */
    public PendingFetches pendingReplicaFetches() {
        return published.followers();
    }

    /** Opens the log if necessary. Thread-safe; completes on the loop. */
    public CompletableFuture<PartitionView> open() {
        PartitionView current = published.view();
        return current != null ? CompletableFuture.completedFuture(current) : openAndPublish();
    }

    /** Concurrent callers share one query. */
    private CompletableFuture<PartitionView> openAndPublish() {
        return pendingOpen.join(() -> query(this::publish));
    }

    private <T> CompletableFuture<T> query(Function<PartitionLog, T> query) {
        var result = new CompletableFuture<T>();
        loop.execute(() -> query(query, result));
        return result;
    }

    private <T> void query(Function<PartitionLog, T> query, CompletableFuture<T> result) {
        try {
            if (!defersForRecovery(() -> query(query, result))) {
                result.complete(query.apply(openLog()));
            }
        } catch (IOException e) {
            result.completeExceptionally(e);
        }
    }

    /**
     * Runs the action on any thread, when the loop can read these bytes without the disk.
     * Thread-safe.
     */
    public void whenCached(long offset, int bytes, Runnable action) {
        var _ =
                open().whenComplete((view, _) -> {
                    if (view == null) {
                        action.run();
                    } else {
                        view.log().whenCached(offset, bytes, action);
                    }
                });
    }

    /** Appends in call order. Thread-safe; the result is delivered on the loop. */
    public void append(PendingAppend append) {
        leadership.append(append);
    }

    /** Whether {@code remote.storage.enable} is set. Thread-safe. */
    public boolean isTiered() {
        return config.tier() != null;
    }

    /** The state of the uploads; null unless this broker leads a tiered partition. Thread-safe. */
    public @Nullable TierStatus tierStatus() {
        PartitionTier known = tier;
        PartitionView view = published.view();
        return known == null || view == null || !view.isLeader() ? null : known.work().status();
    }

    /**
     * Call before the partition is used, or on the loop before {@link #become} with the same
     * metadata.
     */
    void setTier(TierImage image, LogConfig withConfig) {
        PartitionTier known = tier;
        if (known == null && (withConfig.tier() != null || !image.equals(TierImage.NONE))) {
            known = new PartitionTier(this, () -> loop.execute(published.consumers()::wakeAll));
            tier = known;
        }
        if (known != null) {
            known.follow(image);
        }
    }

    /** Applies a change of only the tier. Call on the loop. */
    void onTierChanged(TierImage image) {
        setTier(image, config);
        applyTier();
    }

    /** Publishes the tier. Followers adopt the start offset from their leader. */
    private void applyTier() {
        PartitionTier known = tier;
        if (known != null
                && log != null
                && role instanceof Leader leader
                && known.image().startOffset() > log.view().logStartOffset()) {
            log.deleteRecordsBefore(
                    Math.min(known.image().startOffset(), leader.state().highWatermark()));
            flush.onAppended(log);
        }
        if (known != null) {
            publish();
        }
    }

    /** Null unless the partition is tiered now. Call on the loop. */
    @Nullable PartitionTier activeTier() {
        return config.tier() == null ? null : tier;
    }

    /** Assumes the role that the controller assigned. Call on the loop. */
    void become(PartitionImage image, LogConfig newConfig, int newMinInSyncReplicas) {
        boolean isSameEpoch = assigned.leaderEpoch() == image.leaderEpoch();
        boolean changesReads =
                config.isRestoring() != newConfig.isRestoring()
                        || !config.erasures().equals(newConfig.erasures());
        assigned = image;
        config = newConfig;
        compacting.configure(newConfig);
        minInSyncReplicas = newMinInSyncReplicas;
        if (log != null) {
            log.configure(newConfig);
        }
        if (role instanceof Leader leader && isSameEpoch) {
            leadership.onChanged(leader.state(), image, minInSyncReplicas);

        } else if (!isSameEpoch && !(role instanceof Offline)) {
            // A leader change does not bring a partition on a failed disk back online.
            leadership.end(
                    new Rejection(
                            ErrorCode.NOT_LEADER_OR_FOLLOWER,
                            "the leader of %s changed in epoch %d"
                                    .formatted(id, image.leaderEpoch())));
            followerAppends.end();
            takeRole();
            updateFetchers();
        }
        if (changesReads) {
            publish();
        }
        applyTier();
        check.review();
    }

    /** Call once, on the loop, after creating the partition. */
    void begin() {
        updateFetchers();
        check.review();
    }

    /** Notifies the fetchers of the leader to follow, if any. */
    private void updateFetchers() {
        if (assigned.hasLeader() && isFollower()) {
            ports.fetchers().follow(this, assigned.leader(), assigned.leaderEpoch());
        } else {
            ports.fetchers().unfollow(this);
        }
    }

    /** Derives the role from the assignment, if the log is open. */
    private void takeRole() {
        PartitionLog opened = log;
        if (opened == null) {
            return;
        }
        PartitionTier known = assigned.leader() == ports.localId() ? tier : null;
        boolean isReady = known == null || reconcile(known, opened);
        long highWatermark = opening.knownHighWatermark(published.view(), opened.view());
        if (known != null && isReady) {
            // Only replicated records are uploaded or deleted.
            highWatermark = Math.max(highWatermark, known.image().endOffset());
            opened.deleteRecordsBefore(known.image().startOffset());
        }
        role =
                isReady
                        ? ReplicaRole.of(ports, assigned, opened, highWatermark, minInSyncReplicas)
                        : new Follower(PartitionImage.NO_LEADER, assigned.leaderEpoch());
        leadership.onRoleChanged();
        switch (role) {
            case Leader leader -> flush.onAppended(opened);
            case Follower _, Offline _, Unopened _ ->
                    followerAppends.begin(highWatermark, assigned.leader());
        }
        publish();
    }

    /** Whether the log may be led. If not, as on a full disk, it is tried again. */
    private boolean reconcile(PartitionTier known, PartitionLog opened) {
        try {
            known.reconcile(opened);
            return true;
        } catch (IOException e) {
            opening.logFailure(e);
            int leaderEpoch = assigned.leaderEpoch();
            loop.schedule(
                    RECONCILE_RETRY_MS,
                    () -> {
                        if (assigned.leaderEpoch() == leaderEpoch && role instanceof Follower) {
                            takeRole();
                        }
                    });
            return false;
        }
    }

    /** Whether the log is being recovered or created. If so, the action runs afterwards. */
    boolean defersForRecovery(Runnable retry) {
        return log == null
                && !(role instanceof Offline)
                && ports.store().doubt(id) == null
                && opening.defers(config, retry);
    }

    /** Opens the log if this broker is the leader. Call on the loop. */
    LeaderAccess leaderAccess() {
        if (role instanceof Offline offline) {
            return new LeaderAccess.Unavailable(offline.reason());
        }
        try {
            if (assigned.leader() == ports.localId()) {
                openLog();
            }
        } catch (IOException e) {
            return new LeaderAccess.Unavailable(opening.rejection(e));
        }
        return log != null && role instanceof Leader leader
                ? new LeaderAccess.Granted(leader.state(), log)
                : new LeaderAccess.NotLeading(role.notLeading(id, assigned));
    }

    PartitionPorts ports() {
        return ports;
    }

    ReplicaRole role() {
        return role;
    }

    PartitionImage assigned() {
        return assigned;
    }

    LogConfig config() {
        return config;
    }

    /** Null while the log is not open. Call on the loop. */
    @Nullable PartitionLog log() {
        return log;
    }

    private PartitionLog openLog() throws IOException {
        PartitionLog opened = log;
        if (opened != null) {
            return opened;
        }
        if (role instanceof Offline offline) {
            throw new IOException(offline.reason().message());
        }
        opened =
                opening.open(config, isFollower() ? -1 : assigned.leaderEpoch(), check::onUnusable);
        log = opened;
        takeRole();
        return opened;
    }

    void onDoubtResolved() {
        updateFetchers();
        // Fetches wait for the log to open.
        var _ = openAndPublish();
    }

    private void onSynced() {
        PartitionLog opened = log;
        if (opened == null) {
            return;
        }
        if (role instanceof Leader leader) {
            leadership.onDurable(leader.state(), opened);
        } else {
            publish();
            followerAppends.onSynced(opened);
        }
    }

    /** Publishes the current view to readers, if the log is open. */
    void publish() {
        if (log != null) {
            publish(log);
        }
    }

    /** Syncs the log and publishes a new view after segments were added or removed. */
    void onSegmentsChanged() {
        PartitionLog opened = log;
        if (opened != null) {
            flush.syncNow(opened);
            publish();
        }
    }

    private PartitionView publish(PartitionLog opened) {
        opened.replicatedUpTo(
                role instanceof Leader leader
                        ? leader.state().highWatermark()
                        : followerAppends.highWatermark());
        PartitionTier known = tier;
        PartitionView before = published.view();
        PartitionView view =
                published.publish(
                        opened.view(),
                        known == null ? null : known.remote(),
                        role,
                        followerAppends.highWatermark(),
                        leadership.isIsolated(),
                        config.isRestoring());
        if (!view.equals(before)) {
            traffic.onChanged();
        }
        expiry.onPublished(view);
        return view;
    }

    /** The log's compaction status; null if it is not open or not compacted. Thread-safe. */
    public @Nullable LogCompactionStatus compaction() {
        return compacting.status();
    }

    /** The compactor's interface to this partition. */
    public PartitionCompaction compacting() {
        return compacting;
    }

    public PartitionErasure erasing() {
        return erasing;
    }

    /**
     * Reports a failed read, so that damaged batches are fetched from another replica. Thread-safe.
     */
    public void onUnreadable(IOException cause) {
        repair.onUnreadable(cause);
    }

    /**
     * Records that a follower has all records before the offset on disk. Thread-safe.
     *
     * @param leaderEpoch the epoch in which its log was found to match the leader's
     */
    public void onFollowerFetch(int leaderEpoch, ReplicaRead read) {
        loop.execute(() -> {
            if (role instanceof Leader leader && leader.state().leaderEpoch() == leaderEpoch) {
                leadership.onFollowerFetch(leader.state(), read);
            }
        });
    }

    /** The leader's side of the partition. Call on the loop. */
    Leadership leadership() {
        return leadership;
    }

    /** Opens the log and returns the next fetch position once it is durable. Thread-safe. */
    public CompletableFuture<FollowResult> replicaPosition(int leaderEpoch) {
        var done = new CompletableFuture<FollowResult>();
        loop.execute(
                () -> opening.attempt(() -> reportPosition(leaderEpoch, done), done::complete));
        return done;
    }

    private void reportPosition(int leaderEpoch, CompletableFuture<FollowResult> done)
            throws IOException {
        Runnable retry =
                () -> opening.attempt(() -> reportPosition(leaderEpoch, done), done::complete);
        if (!follows(leaderEpoch)) {
            done.complete(new FollowResult.NotFollowing());
        } else if (!defersForRecovery(retry)) {
            followerAppends.reportPosition(openLog(), done);
        }
    }

    /**
     * Applies a response from the leader of that epoch. Thread-safe; completes when the data is on
     * disk.
     */
    public CompletableFuture<FollowResult> replicate(int leaderEpoch, LeaderResponse response) {
        var done = new CompletableFuture<FollowResult>();
        loop.execute(() -> {
            PartitionTier known = activeTier();
            if (known != null
                    && log != null
                    && known.verify(log, response) instanceof LeaderResponse.OutOfRange outside) {
                LogView before = log.view();
                var _ =
                        known.restart(outside)
                                .thenAccept(resolved -> {
                                    // Another fetcher may have replicated the log in the meantime.
                                    boolean isUnchanged =
                                            log != null
                                                    && log.view().endOffset() == before.endOffset();
                                    apply(
                                            leaderEpoch,
                                            isUnchanged
                                                    ? resolved
                                                    : new LeaderResponse.Rejected(
                                                            role.notLeading(id, assigned)),
                                            done);
                                });
            } else {
                apply(leaderEpoch, response, done);
            }
        });
        return done;
    }

    private void apply(
            int leaderEpoch, LeaderResponse response, CompletableFuture<FollowResult> done) {
        if (log == null || !follows(leaderEpoch)) {
            done.complete(new FollowResult.NotFollowing());
        } else {
            followerAppends.apply(log, response, done);
            publish();
        }
    }

    private boolean follows(int leaderEpoch) {
        return isFollower() && assigned.leaderEpoch() == leaderEpoch;
    }

    private boolean isFollower() {
        return assigned.leader() != ports.localId() && !(role instanceof Offline);
    }

    /**
     * Takes the partition offline after a disk failure; all later requests are rejected. Call on
     * the loop.
     */
    void goOffline(Rejection reason) {
        check.onDiskFailed();
        role = new Offline(reason);
        leadership.onRoleChanged();
        leadership.end(reason);
        followerAppends.end();
        publish();
        updateFetchers();
        published.wakeAll();
    }

    /**
     * Like {@link #deleteRecordsBefore(long, long)}, with the default timeout of Kafka's clients.
     */
    public CompletableFuture<RecordsDeleted> deleteRecordsBefore(long offset) {
        return deleteRecordsBefore(offset, PendingDeletions.DEFAULT_TIMEOUT_MS);
    }

    /**
     * Advances the log start offset for a DeleteRecords request. Completes on the loop when all
     * in-sync replicas have the new log start offset on disk.
     *
     * @param offset at most the high watermark, or -1 for the high watermark
     */
    public CompletableFuture<RecordsDeleted> deleteRecordsBefore(long offset, long timeoutMs) {
        var deleting = new CompletableFuture<RecordsDeleted>();
        loop.execute(() -> leadership.deleteRecordsBefore(offset, timeoutMs, deleting));
        return deleting;
    }

    /** The log's active idempotent producers. Completes on the loop. */
    public CompletableFuture<List<ActiveProducer>> activeProducers() {
        return query(PartitionLog::activeProducers);
    }

    /** Applies retention, even if the log has not been opened since startup. Call on the loop. */
    void maintain(long producerExpirationMs) {
        if (log != null) {
            openAndMaintain(producerExpirationMs);
        } else if (!(role instanceof Offline)) {
            opening.ifExpired(
                    config, ports.clock().nowMs(), () -> openAndMaintain(producerExpirationMs));
        }
    }

    private void openAndMaintain(long producerExpirationMs) {
        try {
            if (role instanceof Offline
                    || defersForRecovery(() -> openAndMaintain(producerExpirationMs))) {
                return;
            }
            openLog();
        } catch (IOException e) {
            opening.logFailure(e);
            return;
        }
        retainLocally(producerExpirationMs);
        PartitionTier known = tier;
        if (known != null) {
            known.work().tick(true, producerExpirationMs);
        }
    }

    /** Removes expired segments of the open log. A tiered log keeps those that are not uploaded. */
    void retainLocally(long producerExpirationMs) {
        PartitionLog opened = log;
        if (opened == null || role instanceof Offline) {
            return;
        }
        try {
            PartitionView view = publish(opened);
            long endOffset =
                    config.tier() == null
                            ? view.highWatermark()
                            : Math.min(
                                    view.highWatermark(),
                                    Math.max(view.tier().endOffset(), view.log().logStartOffset()));
            opened.maintain(endOffset, producerExpirationMs, ports.clock().nowMs());
            if (config.tier() == null) {
                expiry.onExpiring(view, opened.view().logStartOffset());
            }
        } catch (IOException e) {
            LOG.error("log maintenance of {} failed", id, e);
        }
        onSegmentsChanged();
    }

    /** Runs deferred syncs and file deletions. Call on the loop. */
    void tidy(long producerExpirationMs) {
        PartitionTier known = tier;
        if (known != null
                && log == null
                && assigned.leader() == ports.localId()
                && !(role instanceof Offline)) {
            // Uploads and deletions must continue without any client.
            var _ = open();
        }
        if (log == null || role instanceof Offline) {
            return;
        }
        if (config.tier() != null) {
            retainLocally(producerExpirationMs);
        } else {
            try {
                log.tidy(producerExpirationMs, ports.clock().nowMs());
            } catch (IOException e) {
                LOG.error("log maintenance of {} failed", id, e);
            }
            onSegmentsChanged();
        }
        if (known != null) {
            known.work().tick(false, producerExpirationMs);
        }
    }

    /** Whether the metadata has this replica in the ISR. Call on the loop. */
    public boolean isInSync() {
        return assigned.isr().contains(ports.localId());
    }

    boolean isOpen() {
        return log != null;
    }

    /** The loop that owns this partition. */
    public Loop loop() {
        return loop;
    }

    /** Stops the partition and closes its log cleanly. Call on the loop. */
    void close() {
        PartitionLog opened = end(id + " is closing on this broker");
        if (opened != null) {
            ports.store().close(id);
        }
    }

    /**
     * Removes the partition because its topic was deleted or its replica was reassigned. Call on
     * the loop.
     */
    void remove(LogDisposition disposition) {
        disposition.apply(ports.store(), id, end(id + " is no longer on this broker"), loop);
    }

    ReplicaCheck check() {
        return check;
    }

    /** Releases the log, which is about to be replaced. Call on the loop. */
    void forgetLog() {
        leadership.end(new Rejection(ErrorCode.NOT_LEADER_OR_FOLLOWER, id + " gets a new log"));
        flush.cancel();
        role = new Unopened();
        log = null;
        published.clear();
        traffic.onChanged();
        leadership.onRoleChanged();
    }

    private @Nullable PartitionLog end(String why) {
        opening.end();
        check.end();
        if (tier instanceof PartitionTier known) {
            known.end();
        }
        goOffline(new Rejection(ErrorCode.NOT_LEADER_OR_FOLLOWER, why));
        flush.cancel();
        PartitionLog opened = log;
        log = null;
        return opened;
    }
}
