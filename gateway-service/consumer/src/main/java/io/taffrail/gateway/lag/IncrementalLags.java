package io.taffrail.gateway.lag;

import io.taffrail.gateway.clusterclient.ClusterMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Measures the same groups repeatedly. A complete result is kept until the group's offsets, its
 * assignment or one of its topics changes. One measurement at a time.
 */
public final class IncrementalLags {

    /**
     * @param groups as in {@link GroupLags.Round}
     * @param partlyMeasured see {@link GroupLags.Round#partlyMeasured}
     */
    public record Result(Map<String, List<Lag>> groups, Set<String> partlyMeasured) {}

    private record Known(GroupToMeasure group, List<String> topics, List<Lag> lags) {}

    private final GroupLags lags;
    private final ClusterMetadata metadata;
    private final Supplier<CompletableFuture<Predicate<String>>> changes;
    private Map<String, Known> known = Map.of();

    /**
     * @param changes selects the topics that may have changed since it was last called
     */
    public IncrementalLags(
            GroupLags lags,
            ClusterMetadata metadata,
            Supplier<CompletableFuture<Predicate<String>>> changes) {
        this.lags = lags;
        this.metadata = metadata;
        this.changes = changes;
    }

    /**
     * @param readsMax how many records may be read for their timestamps
     */
    public CompletableFuture<Result> of(Collection<GroupToMeasure> groups, int readsMax) {
        Map<String, Known> before = known;
        // A measurement that fails has used up the changes.
        known = Map.of();
        // Changes are read first, so that one during the measurement is reported to the next.
        return groups.isEmpty()
                ? CompletableFuture.completedFuture(new Result(Map.of(), Set.of()))
                : changes.get()
                        .thenCompose(hasChanged -> measure(groups, before, hasChanged, readsMax));
    }

    private CompletableFuture<Result> measure(
            Collection<GroupToMeasure> groups,
            Map<String, Known> before,
            Predicate<String> hasChanged,
            int readsMax) {
        Map<String, Known> kept = HashMap.newHashMap(groups.size());
        List<GroupToMeasure> due = new ArrayList<>();
        for (GroupToMeasure group : groups) {
            if (before.get(group.group()) instanceof Known last
                    && last.group.equals(group)
                    && last.topics.stream().noneMatch(hasChanged)) {
                kept.put(group.group(), last);
            } else {
                due.add(group);
            }
        }
        return lags.of(due, List.of(), readsMax)
                // Not on a connection's thread, because there may be many groups.
                .thenApplyAsync(round -> merge(kept, due, round));
    }

    private Result merge(Map<String, Known> kept, List<GroupToMeasure> due, GroupLags.Round round) {
        Map<String, List<Lag>> all = new HashMap<>(round.groups());
        kept.forEach((name, last) -> all.put(name, last.lags));
        Set<String> partlyMeasured = round.partlyMeasured(due, metadata.image());
        for (GroupToMeasure group : due) {
            List<Lag> measured = all.getOrDefault(group.group(), List.of());
            if (!partlyMeasured.contains(group.group())
                    && measured.stream().noneMatch(Lag::isUnmeasured)) {
                kept.put(group.group(), new Known(group, group.topics(), measured));
            }
        }
        known = kept;
        return new Result(all, partlyMeasured);
    }
}
