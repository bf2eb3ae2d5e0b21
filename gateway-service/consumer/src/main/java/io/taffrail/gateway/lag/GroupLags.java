package io.taffrail.gateway.lag;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.lag.FirstUnread.Found;
import io.taffrail.gateway.lag.FirstUnread.Range;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Measures the lag of groups, in records and in seconds, for each partition that they read or have
 * committed. Records held back by an open transaction cannot be read yet, and do not count as lag.
 * Each leader gets two requests, regardless of the number of groups.
 */
public final class GroupLags {

    private final PartitionReader reader;
    private final FirstUnread firstUnread;

    public GroupLags(PartitionReader reader, FirstUnread firstUnread) {
        this.reader = reader.of(Isolation.COMMITTED);
        this.firstUnread = firstUnread;
    }

    /**
     * The result of one measurement.
     *
     * @param groups the lags of each group, by topic and partition; lags that could not be measured
     *     are omitted
     * @param bounds the start and end offsets of all partitions
     */
    public record Round(Map<String, List<Lag>> groups, LogBounds bounds) {

        /**
         * The names of the groups that read an existing partition whose start or end offset is
         * unknown.
         */
        public Set<String> partlyMeasured(
                Collection<GroupToMeasure> requested, MetadataImage image) {
            return requested.stream()
                    .filter(group -> !unavailable(group, image).isEmpty())
                    .map(GroupToMeasure::group)
                    .collect(Collectors.toSet());
        }

        /** The group's existing partitions whose start or end offset is unknown. */
        public List<TopicPartition> unavailable(GroupToMeasure group, MetadataImage image) {
            return group.partitions().stream().filter(each -> isMissing(each, image)).toList();
        }

        private boolean isMissing(TopicPartition partition, MetadataImage image) {
            TopicImage topic = image.topic(partition.topic());
            return topic != null
                    && topic.partition(partition.partition()) != null
                    && (bounds.start(partition) == null || bounds.end(partition) == null);
        }
    }

    /** All lags of a group, except those of deleted topics. Fails if any lag is unknown. */
    public CompletableFuture<CallResult<List<Lag>>> of(GroupToMeasure group) {
        return of(List.of(group), List.of(), FirstUnread.ALL)
                .thenApply(round -> {
                    for (TopicPartition partition : group.partitions()) {
                        Rejection rejection = round.bounds().rejection(partition);
                        if (rejection != null) {
                            return CallResult.failure(rejection);
                        }
                    }
                    return CallResult.of(round.groups().getOrDefault(group.group(), List.of()));
                });
    }

    /**
     * The lags of many groups, as far as they can be measured.
     *
     * @param others additional partitions whose start and end offsets are needed
     * @param readsMax how many records may be read for their timestamps
     */
    public CompletableFuture<Round> of(
            Collection<GroupToMeasure> groups, Collection<TopicPartition> others, int readsMax) {
        Set<TopicPartition> partitions = new LinkedHashSet<>(others);
        groups.forEach(group -> partitions.addAll(group.partitions()));
        return LogBounds.of(reader, partitions)
                .thenCompose(bounds -> {
                    Map<String, List<Lag>> lags = new TreeMap<>();
                    Set<Range> unread = new LinkedHashSet<>();
                    for (GroupToMeasure group : groups) {
                        List<Lag> ofGroup = counted(group, bounds);
                        lags.put(group.group(), ofGroup);
                        ofGroup.stream()
                                .filter(lag -> lag.committed() != null && lag.records() > 0)
                                .forEach(lag -> unread.add(range(lag)));
                    }
                    return firstUnread
                            .find(unread, readsMax)
                            .thenApply(found -> {
                                lags.replaceAll((_, ofGroup) ->
                                        ofGroup.stream().map(lag -> located(lag, found)).toList());
                                return new Round(lags, bounds);
                            });
                });
    }

    /** The offset, or a later one if an earlier measurement found no record before that. */
    public long skipKnownGap(UUID topicId, int partition, long offset) {
        return firstUnread.cached(new FirstUnread.Key(topicId, partition, offset))
                        instanceof Found found
                ? found.offset()
                : offset;
    }

    private static List<Lag> counted(GroupToMeasure group, LogBounds bounds) {
        List<Lag> lags = new ArrayList<>();
        for (TopicPartition partition : group.partitions()) {
            Long start = bounds.start(partition);
            Long end = bounds.end(partition);
            if (start != null && end != null) {
                Long committed = group.committed().get(partition);
                long next = committed == null ? start : Math.max(committed, start);
                lags.add(new Lag(partition, committed, start, end, next, null));
            }
        }
        return lags;
    }

    private static Lag located(Lag lag, Map<Range, Found> results) {
        Found found = lag.committed() == null ? null : results.get(range(lag));
        return found == null ? lag : lag.startingAt(found.offset(), found.timeMs());
    }

    private static Range range(Lag lag) {
        return new Range(lag.partition(), lag.nextOffset(), lag.endOffset());
    }
}
