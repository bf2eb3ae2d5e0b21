package io.taffrail.broker.link;

import io.taffrail.broker.link.LeaderSource.FetchTarget;
import io.taffrail.broker.link.LeaderSource.Round;
import io.taffrail.broker.partition.FollowResult;
import io.taffrail.broker.partition.FollowResult.Broken;
import io.taffrail.broker.partition.FollowResult.NotFollowing;
import io.taffrail.broker.partition.FollowResult.TryLater;
import io.taffrail.broker.partition.FollowResult.UpTo;
import io.taffrail.broker.partition.LeaderResponse;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.replication.ReplicaPosition;
import io.taffrail.broker.replication.ReplicationThrottle;
import io.taffrail.kernel.runtime.Loop;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates from one leader: fetches for all partitions, passes each its response, and fetches
 * again when the data is on disk. The leader treats a fetch offset as replicated, so no offset is
 * requested before the preceding records are durable. A slow partition skips the next round.
 *
 * <p>Confined to its loop.
 */
final class ReplicaFetcher {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFetcher.class);

    /** How long a round waits for its slowest partition before the others continue. */
    private static final long ROUND_MS = 50;

    private static final long RETRY_MS = 50;

    private final String leader;
    private final LeaderSource source;
    private final Loop loop;
    private final ReplicationThrottle throttle;
    private final Map<PartitionId, Followed> followed = new HashMap<>();

    // The partitions that are ready for more data, and the changes not yet sent to the leader.
    private final Map<PartitionId, FetchTarget> targets = new LinkedHashMap<>();
    private Map<PartitionId, FetchTarget> changed = new LinkedHashMap<>();
    private Set<PartitionId> paused = new HashSet<>();
    private ReplicaFetcher other = this;
    private IntPredicate isForOther = _ -> false;
    private boolean isFetching;
    private boolean isClosed;
    private int inRound;
    private int round;
    private String lastLoggedReason = "";

    private static final class Followed {
        final Partition partition;
        final int leaderEpoch;

        // The leader's last reported high watermark.
        long highWatermark = Long.MAX_VALUE;

        // Until this is true, any response belongs to a request of an earlier epoch.
        boolean isRequested;

        // How many responses in a row have left it before the high watermark.
        int responsesBehind;

        // The offsets that it lacked before the last response with records.
        long lag = Long.MAX_VALUE;

        Followed(Partition partition, int leaderEpoch) {
            this.partition = partition;
            this.leaderEpoch = leaderEpoch;
        }
    }

    /**
     * @param leader a name for log messages
     * @param loop the loop of the partitions that will be added
     */
    ReplicaFetcher(String leader, LeaderSource source, Loop loop, ReplicationThrottle throttle) {
        this.throttle = throttle;
        this.leader = leader;
        this.source = source;
        this.loop = loop;
    }

    /**
     * @param when gets the number of responses in a row that have left a partition behind
     */
    void handOver(ReplicaFetcher to, IntPredicate when) {
        other = to;
        isForOther = when;
    }

    boolean isEmpty() {
        return followed.isEmpty();
    }

    void add(Partition partition, int leaderEpoch) {
        var added = new Followed(partition, leaderEpoch);
        pause(partition.id());
        followed.put(partition.id(), added);
        partition
                .replicaPosition(leaderEpoch)
                .thenAccept(result -> loop.execute(() -> onReplicated(added, result, false)));
    }

    void remove(PartitionId id) {
        followed.remove(id);
        pause(id);
        if (followed.isEmpty()) {
            source.setUrgent(false);
        }
    }

    void close() {
        isClosed = true;
        followed.clear();
    }

    private void setTarget(Followed each, ReplicaPosition next) {
        PartitionId id = each.partition.id();
        var want = new FetchTarget(each.leaderEpoch, next);
        targets.put(id, want);
        changed.put(id, want);
        paused.remove(id);
    }

    /** Adds the partition to the next fetch as soon as the {@link ReplicationThrottle} allows. */
    private void setTargetAfterThrottle(Followed each, ReplicaPosition next) {
        long waitMs = isThrottled(each, next) ? throttle.waitMsAsFollower() : 0;
        if (waitMs == 0) {
            setTarget(each, next);
        } else {
            loop.schedule(waitMs, () -> retryTarget(each, next));
        }
    }

    private void retryTarget(Followed each, ReplicaPosition next) {
        if (!isClosed && followed.get(each.partition.id()) == each) {
            setTargetAfterThrottle(each, next);
            fetch();
        }
    }

    private boolean isThrottled(Followed each, ReplicaPosition next) {
        PartitionId id = each.partition.id();
        return throttle.isThrottledAsFollower(
                id.topicId(), id.partition(), next.fetchOffset(), each.highWatermark);
    }

    /** Omits the partition from fetches, because it is busy or no longer a follower. */
    private boolean pause(PartitionId id) {
        boolean wasWanted = targets.remove(id) != null;
        if (wasWanted) {
            changed.remove(id);
            paused.add(id);
        }
        return wasWanted;
    }

    private void fetch() {
        if (isFetching || isClosed || inRound > 0 || targets.isEmpty()) {
            return;
        }
        isFetching = true;
        changed.keySet().forEach(id -> Objects.requireNonNull(followed.get(id)).isRequested = true);
        var nextRound = new Round(changed, paused, Collections.unmodifiableMap(targets));
        changed = new LinkedHashMap<>();
        paused = new HashSet<>();
        source.fetch(nextRound)
                .whenComplete(
                        (responses, failure) -> loop.execute(() -> onResponse(responses, failure)));
    }

    private void onResponse(
            @Nullable Map<PartitionId, LeaderResponse> responses, @Nullable Throwable failure) {
        if (isClosed) {
            return;
        }
        if (responses == null) {
            onUnreachable(failure);
            return;
        }
        isFetching = false;
        lastLoggedReason = "";
        int thisRound = ++round;
        responses.forEach(this::dispatch);
        if (inRound > 0) {
            loop.schedule(ROUND_MS, () -> endRound(thisRound));
        } else {
            fetch();
        }
    }

    private void onUnreachable(@Nullable Throwable failure) {
        String why = failure == null ? "" : String.valueOf(failure.getMessage());
        if (!why.equals(lastLoggedReason)) {
            lastLoggedReason = why;
            LOG.info("cannot replicate {}: {}; retrying every {} ms", leader, why, RETRY_MS);
        }
        loop.schedule(
                RETRY_MS,
                () -> {
                    isFetching = false;
                    fetch();
                });
    }

    private void dispatch(PartitionId id, LeaderResponse response) {
        Followed each = followed.get(id);
        FetchTarget target = targets.get(id);
        if (each == null || target == null || !each.isRequested || !pause(id)) {
            return;
        }
        // A leader that is opening the log reports no high watermark.
        if (response instanceof LeaderResponse.Records records && records.highWatermark() >= 0) {
            each.highWatermark = records.highWatermark();
            if (records.batches().hasRemaining()) {
                long lag = each.highWatermark - target.position().fetchOffset();
                if (lag >= each.lag) {
                    source.setUrgent(true);
                }
                each.lag = lag;
            }
            if (isThrottled(each, target.position())) {
                throttle.fetchedAsFollower(records.batches().remaining());
            }
        }
        inRound++;
        int ofRound = round;
        CompletableFuture<FollowResult> done = each.partition.replicate(each.leaderEpoch, response);
        done.thenAccept(result -> loop.execute(() -> onReplicated(each, result, ofRound == round)));
    }

    private void endRound(int thisRound) {
        if (thisRound == round && inRound > 0) {
            inRound = 0;
            round++;
            fetch();
        }
    }

    private void onReplicated(Followed each, FollowResult result, boolean isOfRound) {
        if (isOfRound) {
            inRound--;
        }
        if (isClosed || followed.get(each.partition.id()) != each) {
            if (!isClosed) {
                fetch();
            }
            return;
        }
        switch (result) {
            case UpTo upTo -> proceed(each, upTo.next());
            case TryLater later -> loop.schedule(RETRY_MS, () -> retryTarget(each, later.next()));
            // The partition registers again when it resumes following.
            case NotFollowing _ -> remove(each.partition.id());
            case Broken broken -> {
                LOG.error("stopped replicating {}: {}", each.partition.id(), broken.why());
                remove(each.partition.id());
            }
        }
        fetch();
    }

    /** No request for the partition is in flight, so the leader gets its positions in order. */
    private void proceed(Followed each, ReplicaPosition next) {
        each.responsesBehind =
                next.fetchOffset() < each.highWatermark ? each.responsesBehind + 1 : 0;
        if (isForOther.test(each.responsesBehind)) {
            remove(each.partition.id());
            each.isRequested = false;
            other.followed.put(each.partition.id(), each);
            other.retryTarget(each, next);
        } else {
            setTargetAfterThrottle(each, next);
        }
    }
}
