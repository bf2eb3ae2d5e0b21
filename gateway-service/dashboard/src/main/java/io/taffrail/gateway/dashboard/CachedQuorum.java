package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.clusterclient.ClusterOperations.Voter;
import io.taffrail.gateway.dashboard.ClusterViews.Controller;
import io.taffrail.gateway.dashboard.ClusterViews.Quorum;
import io.taffrail.kernel.runtime.Clock;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The state of the controller quorum, requested at most once a second for all open pages. */
final class CachedQuorum {

    private static final long AGE_MS_MAX = 900;

    private static final long SILENCE_MS_MAX = 5_000;

    private final ClusterOperations operations;
    private final Clock clock;
    private volatile @Nullable Known known;

    private record Known(CompletableFuture<QuorumResponse> response, long requestedMs) {}

    /**
     * The active controller's response.
     *
     * @param quorum null if there was no response
     */
    record QuorumResponse(ClusterOperations.@Nullable Quorum quorum) {

        boolean hasLeader() {
            return quorum != null && quorum.leaderId() >= 0;
        }

        int controllers() {
            return quorum == null ? 0 : quorum.voters().size();
        }

        int controllersUp() {
            return (int)
                    controllerViews().values().stream()
                            .filter(controller -> Boolean.TRUE.equals(controller.up()))
                            .count();
        }

        Quorum view() {
            ClusterOperations.Quorum reported = quorum;
            if (reported == null) {
                return new Quorum(null, 0, Map.of());
            }
            Map<Integer, ClusterViews.Voter> voters = new TreeMap<>();
            for (Voter voter : reported.voters()) {
                Long lag =
                        voter.lastIndex() < 0
                                ? null
                                : Long.valueOf(
                                        Math.max(0, reported.committedIndex() - voter.lastIndex()));
                voters.put(
                        voter.id(), new ClusterViews.Voter(lag, Rounding.time(voter.caughtUpMs())));
            }
            Integer leader = reported.leaderId() < 0 ? null : reported.leaderId();
            return new Quorum(leader, reported.leaderEpoch(), voters);
        }

        Map<Integer, Controller> controllerViews() {
            Map<Integer, Controller> views = new TreeMap<>();
            ClusterOperations.Quorum reported = quorum;
            if (reported != null) {
                for (Voter voter : reported.voters()) {
                    views.put(
                            voter.id(),
                            new Controller(
                                    voter.host(),
                                    voter.port(),
                                    voter.id() == reported.leaderId(),
                                    reported.leaderEpoch(),
                                    reported.isUp(voter)));
                }
            }
            return views;
        }
    }

    CachedQuorum(ClusterOperations operations, Clock clock) {
        this.operations = operations;
        this.clock = clock;
    }

    /** The last response while it is fresh; null if no page has requested it recently. */
    @Nullable QuorumResponse last() {
        Known last = known;
        boolean isFresh = last != null && clock.stopwatchMs() - last.requestedMs <= SILENCE_MS_MAX;
        return last != null && isFresh ? last.response.getNow(null) : null;
    }

    CompletableFuture<QuorumResponse> newest() {
        Known last = known;
        long nowMs = clock.stopwatchMs();
        boolean isGood =
                last != null && (!last.response.isDone() || nowMs - last.requestedMs <= AGE_MS_MAX);
        if (last != null && isGood) {
            return last.response;
        }
        CompletableFuture<QuorumResponse> response =
                operations
                        .describeQuorum()
                        .handle((reported, _) ->
                                reported
                                                instanceof
                                                CallResult.Success<ClusterOperations.Quorum> given
                                        ? new QuorumResponse(given.value())
                                        : new QuorumResponse(null))
                        .completeOnTimeout(
                                new QuorumResponse(null),
                                Dashboard.CONTROLLER_MS_MAX,
                                TimeUnit.MILLISECONDS);
        known = new Known(response, nowMs);
        return response;
    }
}
