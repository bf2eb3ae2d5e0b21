package io.taffrail.copy.backup;

import io.taffrail.copy.backup.Manifest.Index;
import io.taffrail.copy.backup.Manifest.Partition;
import io.taffrail.copy.backup.Manifest.Range;
import io.taffrail.copy.backup.Manifest.Topic;
import io.taffrail.copy.backup.Repository.Entry;
import io.taffrail.copy.backup.Repository.Kind;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.ErasuresImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a backup takes over from an earlier one.
 *
 * @param from null if it starts from nothing
 * @param topics only their ids, names, erasures and partitions are set
 * @param isListing whether this backup lists the target, which a large one does once a day
 */
record Inheritance(@Nullable Earlier from, List<Topic> topics, boolean isListing) {

    static final Inheritance NONE = new Inheritance(null, List.of(), true);

    private static final long DAY_MS = 24 * 3_600_000L;

    record Earlier(String id, boolean isComplete) {}

    /**
     * The intact objects of the newest backup of the same series, or else of the same cluster.
     *
     * @param running the manifest of the new backup
     */
    static Inheritance find(Repository repository, Run run, Manifest running) {
        Map<String, Set<Kind>> index = repository.index().reversed();
        // A first manifest alone can name objects that were not protected in time.
        index.values().removeIf(Set.of(Kind.STARTED)::equals);
        List<Predicate<Manifest>> preferences =
                List.of(
                        running::isOfSameSeries,
                        other -> other.clusterId().equals(running.clusterId()));
        for (Predicate<Manifest> isWanted : preferences) {
            for (var each : index.entrySet()) {
                Entry entry = repository.entry(each.getKey(), each.getValue());
                Manifest earlier = entry == null ? null : entry.manifest();
                if (entry != null && earlier != null && isWanted.test(earlier)) {
                    boolean isListing =
                            !entry.isComplete() || isListingDue(earlier, running, run.limits());
                    return new Inheritance(
                            new Earlier(entry.id(), entry.isComplete()),
                            reusable(repository, run, earlier, isListing),
                            isListing);
                }
            }
        }
        return NONE;
    }

    /** Leaves out the other topics, and those whose objects can have erased records. */
    Inheritance ofTopics(Set<UUID> ids, ErasuresImage erasures) {
        return new Inheritance(
                from,
                topics.stream()
                        .filter(topic -> ids.contains(topic.id()) && !isErased(topic, erasures))
                        .toList(),
                isListing);
    }

    private static boolean isErased(Topic earlier, ErasuresImage erasures) {
        return earlier.erasedSequence() != erasures.hiddenSequence(earlier.id());
    }

    private static boolean isListingDue(Manifest earlier, Manifest running, Limits limits) {
        return earlier.startedMs() / DAY_MS != running.startedMs() / DAY_MS
                || earlier.partitions().mapToLong(Partition::objects).sum()
                        <= limits.listedObjectsMax()
                // Objects are checked before they move into indexes in bulk, as those of version 1
                // do.
                || earlier.partitions()
                        .anyMatch(each -> each.ranges().size() > limits.indexObjects());
    }

    private static List<Topic> reusable(
            Repository repository, Run run, Manifest earlier, boolean isListing) {
        Predicate<Range> exists =
                isListing ? new Inspection(repository, run).listObjects() : _ -> true;
        Set<Index> damaged = ConcurrentHashMap.newKeySet();
        if (isListing) {
            var indexes = new Indexes(repository);
            run.forEach(
                    earlier.partitions().filter(each -> !each.indexes().isEmpty()).toList(),
                    partition ->
                            partition.indexes().stream()
                                    .filter(index ->
                                            !isIntact(
                                                    indexes,
                                                    index,
                                                    partition.startOffset(),
                                                    exists))
                                    .findFirst()
                                    .ifPresent(damaged::add));
        }
        List<Topic> topics = new ArrayList<>();
        for (Topic topic : earlier.topics()) {
            List<Partition> partitions = new ArrayList<>(topic.partitions());
            partitions.replaceAll(each ->
                    each.indexes().stream().anyMatch(damaged::contains)
                            ? Partition.EMPTY
                            : reusable(each, exists, run.limits()));
            topics.add(
                    new Topic(
                            topic.id(),
                            topic.name(),
                            0,
                            Map.of(),
                            topic.erasedSequence(),
                            partitions));
        }
        return topics;
    }

    private static boolean isIntact(
            Indexes indexes, Index index, long startOffset, Predicate<Range> exists) {
        try {
            return indexes.read(index, startOffset).stream().allMatch(exists);
        } catch (Indexes.Damaged e) {
            return false;
        }
    }

    private static Partition reusable(Partition earlier, Predicate<Range> exists, Limits limits) {
        List<Range> intact = earlier.ranges().stream().takeWhile(exists).toList();
        int small =
                (int)
                        intact.reversed().stream()
                                .takeWhile(range -> limits.isSmall(range.bytes()))
                                .count();
        List<Range> kept =
                small < Limits.SMALL_OBJECTS_MAX
                        ? intact
                        : intact.subList(0, intact.size() - small);
        return kept.size() == earlier.ranges().size()
                ? earlier
                : Partition.endingWith(
                        earlier.startOffset(), earlier.compactedMs(), earlier.indexes(), kept);
    }
}
