package io.taffrail.gateway.lag;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.GroupAdmin.GroupStatus;
import io.taffrail.gateway.clusterclient.GroupAdmin.Listed;
import io.taffrail.gateway.lag.LagWatcher.Update;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the groups that clients watch, whichever gateway coordinates them, once per second for
 * all watchers together. It does nothing while there are no watchers.
 */
public final class LagWatch {

    /**
     * The maximum number of watched groups. A watch of all groups is rejected if there are more.
     */
    static final int GROUPS_MAX = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(LagWatch.class);

    private final GroupAdmin directory;
    private final GroupLags lags;
    private final Clock clock;
    private final int readsMax;
    private final Set<LagWatcher> watchers = ConcurrentHashMap.newKeySet();
    // The number of watchers of each group that is watched by name.
    private final Map<String, Integer> named = new HashMap<>();
    private final AtomicBoolean isInProgress = new AtomicBoolean();

    /**
     * The result of one round. {@code groups} has a status or an error for each requested group.
     */
    private record Found(
            Map<String, CallResult<GroupStatus>> groups,
            Map<String, WatchedGroup> watched,
            @Nullable Rejection listError) {}

    public LagWatch(GroupAdmin directory, GroupLags lags, Clock clock, int readsMax) {
        this.directory = directory;
        this.lags = lags;
        this.clock = clock;
        this.readsMax = readsMax;
    }

    /**
     * Starts a watch that lasts until it is closed. Its first round starts at once.
     *
     * @param group null for all groups
     */
    public LagWatcher watch(@Nullable String group) {
        var watcher = new LagWatcher(group, this::forget);
        if (group != null && !hasRoomFor(group)) {
            watcher.offer(
                    new Update.Nothing(
                            new Rejection(
                                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                                    "this gateway has reached its limit of "
                                            + GROUPS_MAX
                                            + " watched groups: use another gateway, or retry later")));
            return watcher;
        }
        watchers.add(watcher);
        begin(List.of(watcher));
        return watcher;
    }

    private boolean hasRoomFor(String group) {
        synchronized (named) {
            if (!named.containsKey(group) && named.size() >= GROUPS_MAX) {
                return false;
            }
            named.merge(group, 1, Integer::sum);
            return true;
        }
    }

    private void forget(LagWatcher watcher) {
        String group = watcher.group();
        boolean wasThere = watchers.remove(watcher);
        if (wasThere && group != null) {
            synchronized (named) {
                named.computeIfPresent(group, (_, count) -> count == 1 ? null : count - 1);
            }
        }
    }

    /** Starts a round for all watchers. Any thread. */
    public void tick() {
        begin(List.copyOf(watchers));
    }

    private void begin(List<LagWatcher> served) {
        if (!served.isEmpty() && isInProgress.compareAndSet(false, true)) {
            round(served)
                    .whenComplete((_, failure) -> {
                        isInProgress.set(false);
                        if (failure != null) {
                            LOG.error("the lag of watched groups could not be measured", failure);
                        } else {
                            begin(watchers.stream().filter(one -> isNew(one, served)).toList());
                        }
                    });
        }
    }

    /** A watcher that was added during a round need not wait for the next tick. */
    private static boolean isNew(LagWatcher watcher, List<LagWatcher> served) {
        return !watcher.wasServed() && !served.contains(watcher);
    }

    private CompletableFuture<Void> round(List<LagWatcher> served) {
        Set<String> names = new TreeSet<>();
        boolean isForAll = false;
        for (LagWatcher watcher : served) {
            String group = watcher.group();
            if (group == null) {
                isForAll = true;
            } else {
                names.add(group);
            }
        }
        CompletableFuture<CallResult<List<Listed>>> listed =
                isForAll
                        ? directory.list()
                        : CompletableFuture.completedFuture(CallResult.of(List.of()));
        return listed.thenCompose(response -> measure(names, response))
                .thenAcceptAsync(found -> served.forEach(watcher -> notifyWatcher(watcher, found)));
    }

    private CompletableFuture<Found> measure(Set<String> names, CallResult<List<Listed>> listed) {
        Rejection listError = rejection(listed);
        Set<String> requested = new TreeSet<>(names);
        if (listError == null && listed instanceof CallResult.Success<List<Listed>> given) {
            given.value().forEach(group -> requested.add(group.group()));
        }
        return directory
                .statuses(requested)
                .thenCompose(statuses -> {
                    List<GroupToMeasure> progress = new ArrayList<>();
                    statuses.values()
                            .forEach(each -> {
                                if (each instanceof CallResult.Success<GroupStatus> given) {
                                    GroupStatus group = given.value();
                                    progress.add(
                                            GroupToMeasure.of(
                                                    group.description(), group.committed()));
                                }
                            });
                    return lags.of(progress, List.of(), readsMax)
                            .thenApply(round ->
                                    new Found(statuses, watched(statuses, round), listError));
                });
    }

    private static @Nullable Rejection rejection(CallResult<List<Listed>> listed) {
        return switch (listed) {
            case CallResult.Failure<List<Listed>> rejected -> rejected.rejected();
            case CallResult.Success<List<Listed>> given ->
                    given.value().size() <= GROUPS_MAX
                            ? null
                            : new Rejection(
                                    ErrorCode.INVALID_REQUEST,
                                    "there are "
                                            + given.value().size()
                                            + " groups, but watching all groups is limited to "
                                            + GROUPS_MAX
                                            + ": watch individual groups by name");
        };
    }

    private Map<String, WatchedGroup> watched(
            Map<String, CallResult<GroupStatus>> statuses, GroupLags.Round round) {
        Map<String, WatchedGroup> watched = new HashMap<>();
        long nowMs = clock.nowMs();
        statuses.forEach((name, response) -> {
            if (response instanceof CallResult.Success<GroupStatus> given) {
                var description = given.value().description();
                boolean isComplete =
                        GroupToMeasure.of(description, given.value().committed())
                                .partitions()
                                .stream()
                                .allMatch(each -> round.bounds().rejection(each) == null);
                watched.put(
                        name,
                        new WatchedGroup(
                                name,
                                description.state(),
                                description.members().size(),
                                round.groups().getOrDefault(name, List.of()),
                                isComplete,
                                nowMs));
            }
        });
        return watched;
    }

    private static void notifyWatcher(LagWatcher watcher, Found found) {
        String group = watcher.group();
        if (group == null) {
            notifyWatcherOfAll(watcher, found);
            return;
        }
        WatchedGroup watched = found.watched().get(group);
        CallResult<GroupStatus> response = found.groups().get(group);
        if (response instanceof CallResult.Failure<GroupStatus> rejected) {
            reject(watcher, rejected.rejected(), isGone(rejected));
        } else if (watched != null) {
            watcher.offer(new Update.Groups(Map.of(group, watched), Set.of()));
        }
    }

    private static boolean isGone(CallResult.Failure<GroupStatus> rejected) {
        return rejected.rejected().reason() == ErrorCode.GROUP_ID_NOT_FOUND;
    }

    /**
     * A transient coordinator error is retried in the next round, unless the watcher has never had
     * a result.
     */
    private static void reject(LagWatcher watcher, Rejection why, boolean isFinal) {
        if (isFinal || !watcher.wasServed()) {
            watcher.offer(new Update.Nothing(why));
        }
    }

    private static void notifyWatcherOfAll(LagWatcher watcher, Found found) {
        Rejection rejection = found.listError();
        if (rejection != null) {
            reject(watcher, rejection, rejection.reason() == ErrorCode.INVALID_REQUEST);
            return;
        }
        Set<String> unavailable = new TreeSet<>();
        found.groups()
                .forEach((name, response) -> {
                    if (response instanceof CallResult.Failure<GroupStatus> rejected
                            && !isGone(rejected)) {
                        unavailable.add(name);
                    }
                });
        watcher.offer(new Update.Groups(new TreeMap<>(found.watched()), unavailable));
    }
}
