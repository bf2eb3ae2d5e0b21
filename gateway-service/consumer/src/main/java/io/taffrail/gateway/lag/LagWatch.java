package io.taffrail.gateway.lag;

import io.taffrail.gateway.lag.LagWatcher.Seen;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.GroupDirectory;
import io.taffrail.gateway.link.GroupDirectory.Listed;
import io.taffrail.gateway.link.GroupDirectory.Standing;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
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

    private final GroupDirectory directory;
    private final GroupLags lags;
    private final Clock clock;
    private final int readsMax;
    private final Set<LagWatcher> watchers = ConcurrentHashMap.newKeySet();
    // The number of watchers of each group that is watched by name.
    private final Map<String, Integer> named = new HashMap<>();
    private final AtomicBoolean isUnderWay = new AtomicBoolean();

    /**
     * The result of one round. {@code groups} has a status or an error for each requested group.
     */
    private record Found(
            Map<String, Answer<Standing>> groups,
            Map<String, WatchedGroup> watched,
            @Nullable Rejected ofAll) {}

    public LagWatch(GroupDirectory directory, GroupLags lags, Clock clock, int readsMax) {
        this.directory = directory;
        this.lags = lags;
        this.clock = clock;
        this.readsMax = readsMax;
    }

    /**
     * Starts a watch that lasts until it is closed. Its first round starts at once.
     * @param group null for all groups
     */
    public LagWatcher watch(@Nullable String group) {
        var watcher = new LagWatcher(group, this::forget);
        if (group != null && !hasRoomFor(group)) {
            watcher.offer(
                    new Seen.Nothing(
                            new Rejected(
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
        if (!served.isEmpty() && isUnderWay.compareAndSet(false, true)) {
            round(served)
                    .whenComplete((_, failure) -> {
                        isUnderWay.set(false);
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
        CompletableFuture<Answer<List<Listed>>> listed =
                isForAll
                        ? directory.list()
                        : CompletableFuture.completedFuture(Answer.of(List.of()));
        return listed.thenCompose(answer -> measure(names, answer))
                .thenAcceptAsync(found -> served.forEach(watcher -> tell(watcher, found)));
    }

    private CompletableFuture<Found> measure(Set<String> names, Answer<List<Listed>> listed) {
        Rejected ofAll = objection(listed);
        Set<String> asked = new TreeSet<>(names);
        if (ofAll == null && listed instanceof Answer.Given<List<Listed>> given) {
            given.value().forEach(group -> asked.add(group.group()));
        }
        return directory
                .standings(asked)
                .thenCompose(standings -> {
                    List<GroupProgress> progress = new ArrayList<>();
                    standings
                            .values()
                            .forEach(each -> {
                                if (each instanceof Answer.Given<Standing> given) {
                                    Standing group = given.value();
                                    progress.add(
                                            GroupProgress.of(
                                                    group.description(), group.committed()));
                                }
                            });
                    return lags.of(progress, List.of(), readsMax)
                            .thenApply(round ->
                                    new Found(standings, watched(standings, round), ofAll));
                });
    }

    private static @Nullable Rejected objection(Answer<List<Listed>> listed) {
        return switch (listed) {
            case Answer.Refused<List<Listed>> refused -> refused.rejected();
            case Answer.Given<List<Listed>> given ->
                    given.value().size() <= GROUPS_MAX
                            ? null
                            : new Rejected(
                                    ErrorCode.INVALID_REQUEST,
                                    "there are "
                                            + given.value().size()
                                            + " groups, but watching all groups is limited to "
                                            + GROUPS_MAX
                                            + ": watch individual groups by name");
        };
    }

    private Map<String, WatchedGroup> watched(
            Map<String, Answer<Standing>> standings, GroupLags.Round round) {
        Map<String, WatchedGroup> watched = new HashMap<>();
        long nowMs = clock.nowMs();
        standings.forEach((name, answer) -> {
            if (answer instanceof Answer.Given<Standing> given) {
                var description = given.value().description();
                boolean isComplete =
                        GroupProgress.of(description, given.value().committed())
                                .partitions()
                                .stream()
                                .allMatch(each -> round.bounds().objection(each) == null);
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

    private static void tell(LagWatcher watcher, Found found) {
        String group = watcher.group();
        if (group == null) {
            tellAll(watcher, found);
            return;
        }
        WatchedGroup watched = found.watched().get(group);
        Answer<Standing> answer = found.groups().get(group);
        if (answer instanceof Answer.Refused<Standing> refused) {
            refuse(watcher, refused.rejected(), isGone(refused));
        } else if (watched != null) {
            watcher.offer(new Seen.Groups(Map.of(group, watched), Set.of()));
        }
    }

    private static boolean isGone(Answer.Refused<Standing> refused) {
        return refused.rejected().reason() == ErrorCode.GROUP_ID_NOT_FOUND;
    }

    /**
     * A transient coordinator error is retried in the next round, unless the watcher has never had
     * a result.
     */
    private static void refuse(LagWatcher watcher, Rejected why, boolean isFinal) {
        if (isFinal || !watcher.wasServed()) {
            watcher.offer(new Seen.Nothing(why));
        }
    }

    private static void tellAll(LagWatcher watcher, Found found) {
        Rejected objection = found.ofAll();
        if (objection != null) {
            refuse(watcher, objection, objection.reason() == ErrorCode.INVALID_REQUEST);
            return;
        }
        Set<String> silent = new TreeSet<>();
        found.groups()
                .forEach((name, answer) -> {
                    if (answer instanceof Answer.Refused<Standing> refused && !isGone(refused)) {
                        silent.add(name);
                    }
                });
        watcher.offer(new Seen.Groups(new TreeMap<>(found.watched()), silent));
    }
}
