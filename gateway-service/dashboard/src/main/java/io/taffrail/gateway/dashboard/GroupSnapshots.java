package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.lag.GroupLags;
import io.taffrail.gateway.lag.GroupProgress;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterMetadata;
import io.taffrail.gateway.link.GroupDirectory;
import io.taffrail.gateway.link.GroupDirectory.Listed;
import io.taffrail.gateway.link.GroupDirectory.Standing;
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

    private final GroupDirectory directory;
    private final ClusterMetadata metadata;
    private final GroupLags lags;
    private final Clock clock;
    private final int readsMax;
    private volatile @Nullable GroupSnapshot newest;
    private @Nullable CompletableFuture<Answer<GroupSnapshot>> underWay;

    GroupSnapshots(
            GroupDirectory directory,
            ClusterMetadata metadata,
            GroupLags lags,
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
    CompletableFuture<Answer<GroupSnapshot>> atOnce(long ageMs, long freshMs) {
        CompletableFuture<Answer<GroupSnapshot>> fresh = notOlderThan(freshMs);
        GroupSnapshot known = newest;
        boolean isGoodEnough = known != null && clock.nowMs() - known.atMs() <= ageMs;
        return known != null && isGoodEnough
                ? CompletableFuture.completedFuture(Answer.of(known))
                : fresh;
    }

    /** A snapshot of at most the given age. */
    CompletableFuture<Answer<GroupSnapshot>> notOlderThan(long ageMs) {
        GroupSnapshot known = newest;
        if (known != null && clock.nowMs() - known.atMs() <= ageMs) {
            return CompletableFuture.completedFuture(Answer.of(known));
        }
        CompletableFuture<Answer<GroupSnapshot>> round;
        synchronized (this) {
            if (underWay != null) {
                return underWay;
            }
            round = new CompletableFuture<>();
            underWay = round;
        }
        begin().whenComplete((answer, failure) -> {
            synchronized (this) {
                underWay = null;
            }
            if (failure != null) {
                round.completeExceptionally(failure);
            } else {
                round.complete(orEarlier(answer));
            }
        });
        return round;
    }

    /** Turns an exception into a failed future, so that the round completes. */
    private CompletableFuture<Answer<GroupSnapshot>> begin() {
        try {
            return measure();
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private Answer<GroupSnapshot> orEarlier(Answer<GroupSnapshot> answer) {
        GroupSnapshot known = newest;
        if (answer instanceof Answer.Given<GroupSnapshot> given) {
            newest = given.value();
            return answer;
        }
        boolean isStillGood = known != null && clock.nowMs() - known.atMs() <= STALE_MS_MAX;
        return known != null && isStillGood ? Answer.of(known) : answer;
    }

    private CompletableFuture<Answer<GroupSnapshot>> measure() {
        return directory
                .list()
                .thenCompose(answer ->
                        answer.thenRequest(listed -> measure(listed).thenApply(Answer::of)));
    }

    private CompletableFuture<GroupSnapshot> measure(List<Listed> listed) {
        List<String> names =
                listed.stream()
                        .sorted(Comparator.comparing(Listed::group))
                        .limit(GROUPS_MAX)
                        .map(Listed::group)
                        .toList();
        return directory
                .standings(names)
                .thenComposeAsync(answers -> {
                    Map<String, Standing> standings = new HashMap<>();
                    answers.forEach((name, answer) -> {
                        if (answer instanceof Answer.Given<Standing> given) {
                            standings.put(name, given.value());
                        }
                    });
                    List<GroupProgress> progress = new ArrayList<>();
                    standings
                            .values()
                            .forEach(standing ->
                                    progress.add(
                                            GroupProgress.of(
                                                            standing.description(),
                                                            standing.committed())
                                                    .withWholeTopics(metadata.image())));
                    return lags.of(progress, List.of(), readsMax)
                            // Runs off the connection's thread, because there may be many groups.
                            .thenCombineAsync(
                                    directory.rebalances(),
                                    (round, rebalances) ->
                                            GroupSnapshot.of(
                                                    newest,
                                                    listed,
                                                    standings,
                                                    round.groups(),
                                                    round.partlyMeasured(
                                                            progress, metadata.image()),
                                                    rebalances,
                                                    clock.nowMs()));
                });
    }
}
