package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.GroupAdmin.GroupStatus;
import io.taffrail.gateway.clusterclient.GroupAdmin.Listed;
import io.taffrail.gateway.lag.GroupToMeasure;
import io.taffrail.gateway.lag.IncrementalLags;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Takes snapshots of all groups, one at a time, and shares each with all callers. Unlike {@link
 * io.taffrail.gateway.lag.LagRounds} it includes the groups of other gateways.
 */
final class GroupSnapshots {

    /**
     * How many groups are measured, in the order of their names; the others are listed without a
     * lag.
     */
    static final int GROUPS_MAX = 1_000;

    /** How long the last snapshot is used while coordinators do not respond. */
    private static final long STALE_MS_MAX = 30_000;

    private final GroupAdmin directory;
    private final ClusterMetadata metadata;
    private final IncrementalLags lags;
    private final Clock clock;
    private final int readsMax;
    private volatile @Nullable GroupSnapshot newest;
    private @Nullable CompletableFuture<CallResult<GroupSnapshot>> inProgress;

    GroupSnapshots(
            GroupAdmin directory,
            ClusterMetadata metadata,
            IncrementalLags lags,
            Clock clock,
            int readsMax) {
        this.directory = directory;
        this.metadata = metadata;
        this.lags = lags;
        this.clock = clock;
        this.readsMax = readsMax;
    }

    /** The last snapshot, whatever its age; null before the first. */
    @Nullable GroupSnapshot last() {
        return newest;
    }

    /**
     * The last snapshot if it is younger than an age, else a new one. Starts a new snapshot in the
     * background when the last one is no longer fresh.
     */
    CompletableFuture<CallResult<GroupSnapshot>> cachedOrNew(long ageMs, long freshMs) {
        CompletableFuture<CallResult<GroupSnapshot>> fresh = notOlderThan(freshMs);
        GroupSnapshot known = newest;
        boolean isGoodEnough = known != null && clock.now().msSince(known.at()) <= ageMs;
        return known != null && isGoodEnough
                ? CompletableFuture.completedFuture(CallResult.of(known))
                : fresh;
    }

    /** A snapshot of at most the given age. */
    CompletableFuture<CallResult<GroupSnapshot>> notOlderThan(long ageMs) {
        GroupSnapshot known = newest;
        if (known != null && clock.now().msSince(known.at()) <= ageMs) {
            return CompletableFuture.completedFuture(CallResult.of(known));
        }
        CompletableFuture<CallResult<GroupSnapshot>> round;
        synchronized (this) {
            if (inProgress != null) {
                return inProgress;
            }
            round = new CompletableFuture<>();
            inProgress = round;
        }
        begin().whenComplete((response, failure) -> {
            synchronized (this) {
                inProgress = null;
            }
            if (failure != null) {
                round.completeExceptionally(failure);
            } else {
                round.complete(orEarlier(response));
            }
        });
        return round;
    }

    /** Turns an exception into a failed future, so that the round completes. */
    private CompletableFuture<CallResult<GroupSnapshot>> begin() {
        try {
            return measure();
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private CallResult<GroupSnapshot> orEarlier(CallResult<GroupSnapshot> response) {
        GroupSnapshot known = newest;
        if (response instanceof CallResult.Success<GroupSnapshot> given) {
            newest = given.value();
            return response;
        }
        boolean isStillGood = known != null && clock.now().msSince(known.at()) <= STALE_MS_MAX;
        return known != null && isStillGood ? CallResult.of(known) : response;
    }

    private CompletableFuture<CallResult<GroupSnapshot>> measure() {
        return directory
                .list()
                .thenCompose(response ->
                        response.thenRequest(listed -> measure(listed).thenApply(CallResult::of)));
    }

    private CompletableFuture<GroupSnapshot> measure(List<Listed> listed) {
        List<String> names =
                listed.stream()
                        .sorted(Comparator.comparing(Listed::group))
                        .limit(GROUPS_MAX)
                        .map(Listed::group)
                        .toList();
        return directory
                .statuses(names)
                .thenComposeAsync(responses -> {
                    Map<String, GroupStatus> statuses = new HashMap<>();
                    responses.forEach((name, response) -> {
                        if (response instanceof CallResult.Success<GroupStatus> given) {
                            statuses.put(name, given.value());
                        }
                    });
                    List<GroupToMeasure> progress = new ArrayList<>();
                    statuses.values()
                            .forEach(status ->
                                    progress.add(
                                            GroupToMeasure.of(
                                                            status.description(),
                                                            status.committed())
                                                    .withWholeTopics(metadata.image())));
                    return lags.of(progress, readsMax)
                            // Runs off the connection's thread, because there may be many groups.
                            .thenCombineAsync(
                                    directory.rebalances(),
                                    (round, rebalances) ->
                                            GroupSnapshot.of(
                                                    newest,
                                                    listed,
                                                    statuses,
                                                    round.groups(),
                                                    round.partlyMeasured(),
                                                    rebalances,
                                                    topic ->
                                                            MirrorConfigs.isMirrored(
                                                                    metadata.image(), topic),
                                                    clock.now()));
                });
    }
}
