package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.clusterclient.ClusterOperations.Voter;
import io.taffrail.gateway.dashboard.ClusterViews.Controller;
import io.taffrail.gateway.dashboard.ClusterViews.Quorum;
import io.taffrail.kernel.runtime.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The state of the controller quorum, requested at most once a second for all open pages. */
final class CachedQuorum {

    private static final long AGE_MS_MAX = 900;

    private static final long UNWATCHED_AGE_MS_MAX = 5_000;

    private final ClusterOperations operations;
    private final Clock clock;
    private volatile @Nullable Known known;
    private volatile @Nullable QuorumResponse last;

    private record Known(CompletableFuture<QuorumResponse> response, long requestedMs) {}

    /**
     * The active controller's response.
     *
     * @param quorum null if there was no response
     * @param lastVoters those of the last response, if there was none now
     */
    record QuorumResponse(ClusterOperations.@Nullable Quorum quorum, List<Voter> lastVoters) {

        QuorumResponse(ClusterOperations.@Nullable Quorum quorum) {
            this(quorum, List.of());
        }

        List<Voter> voters() {
            return quorum == null ? lastVoters : quorum.voters();
        }

        boolean hasLeader() {
            return quorum != null && quorum.leaderId() >= 0;
        }

        int controllers() {
            return voters().size();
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
            for (Voter voter : voters()) {
                views.put(
                        voter.id(),
                        reported == null
                                ? new Controller(voter.host(), voter.port(), false, 0, null)
                                : new Controller(
                                        voter.host(),
                                        voter.port(),
                                        voter.id() == reported.leaderId(),
                                        reported.leaderEpoch(),
                                        reported.isUp(voter)));
            }
            return views;
        }
    }

    CachedQuorum(ClusterOperations operations, Clock clock) {
        this.operations = operations;
        this.clock = clock;
    }

    /** The last response, or null before the first. Calling it regularly keeps it recent. */
    @Nullable QuorumResponse last() {
        var _ = notOlderThan(UNWATCHED_AGE_MS_MAX);
        return last;
    }

    CompletableFuture<QuorumResponse> newest() {
        return notOlderThan(AGE_MS_MAX);
    }

    private CompletableFuture<QuorumResponse> notOlderThan(long ageMs) {
        Known running = known;
        long nowMs = clock.stopwatchMs();
        boolean isGood =
                running != null
                        && (!running.response.isDone() || nowMs - running.requestedMs <= ageMs);
        if (running != null && isGood) {
            return running.response;
        }
        var silence =
                new QuorumResponse(
                        null, last instanceof QuorumResponse before ? before.voters() : List.of());
        CompletableFuture<QuorumResponse> response =
                operations
                        .describeQuorum()
                        .handle((reported, _) ->
                                reported
                                                instanceof
                                                CallResult.Success<ClusterOperations.Quorum> given
                                        ? new QuorumResponse(given.value())
                                        : silence)
                        .completeOnTimeout(
                                silence, Dashboard.CONTROLLER_MS_MAX, TimeUnit.MILLISECONDS)
                        .thenApply(each -> last = each);
        known = new Known(response, nowMs);
        return response;
    }
}
