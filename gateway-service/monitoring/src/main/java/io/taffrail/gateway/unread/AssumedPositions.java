package io.taffrail.gateway.unread;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupPosition;
import io.taffrail.gateway.clusterclient.LocalPositions.Survey;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.lag.GroupProgress;
import io.taffrail.gateway.lag.Lag;
import io.taffrail.gateway.lag.LagRounds.Measured;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives a position to each group that a topic names, but that has no offset or queue there. It is
 * the log start when this was first seen, so that earlier deletions are not the group's losses.
 */
final class AssumedPositions {
    private static final int READS_MAX = 200;

    private record Key(String group, @Nullable UUID topicId, int partition) {
        static Key of(MetadataImage image, GroupPosition position) {
            TopicImage topic = image.topic(position.partition().topic());
            return new Key(
                    position.group(),
                    topic == null ? null : topic.id(),
                    position.partition().partition());
        }

        boolean isNamed(MetadataImage image) {
            return topicId != null
                    && image.topic(topicId) instanceof TopicImage topic
                    && RetentionHold.names(image, topic.name(), group);
        }
    }

    private final int nodeId;
    private final UnreadSources sources;
    private Map<Key, Long> startOffsets = Map.of();
    private Map<String, List<Lag>> lags = Map.of();

    AssumedPositions(int nodeId, UnreadSources sources) {
        this.nodeId = nodeId;
        this.sources = sources;
    }

    void refresh(MetadataImage image) {
        Survey<GroupPosition> missing = missing(image, _ -> true);
        Map<String, Map<TopicPartition, Long>> offsets = new HashMap<>();
        missing.items()
                .forEach(each ->
                        offsets.computeIfAbsent(each.group(), _ -> new HashMap<>())
                                .put(each.partition(), 0L));
        List<GroupProgress> groups = new ArrayList<>();
        offsets.forEach(
                (group, ofGroup) -> groups.add(new GroupProgress(group, ofGroup, Set.of())));
        var round = sources.lags().of(groups, List.of(), READS_MAX).join();
        // The groups of a coordinator that is loading keep their positions.
        Map<Key, Long> next = new HashMap<>(missing.isComplete() ? Map.of() : startOffsets);
        next.keySet().removeIf(key -> !key.isNamed(image));
        for (GroupPosition each : missing.items()) {
            Key key = Key.of(image, each);
            Long offset =
                    startOffsets.containsKey(key)
                            ? startOffsets.get(key)
                            : round.bounds().start(each.partition());
            if (offset != null) {
                next.put(key, offset);
            }
        }
        startOffsets = next;
        lags = round.groups();
    }

    private Survey<GroupPosition> missing(MetadataImage image, Predicate<String> includesTopic) {
        Map<String, List<TopicImage>> named = new HashMap<>();
        for (TopicImage topic : image.topics()) {
            for (String group : RetentionHold.groupsOf(image, topic.name())) {
                if (includesTopic.test(topic.name())
                        && WatchedGroups.includes(image, group, topic)) {
                    named.computeIfAbsent(group, _ -> new ArrayList<>()).add(topic);
                }
            }
        }
        List<GroupPosition> missing = new ArrayList<>();
        List<CompletableFuture<CallResult<List<GroupPosition>>>> responses = new ArrayList<>();
        named.forEach((group, topics) -> {
            PartitionImage stored = CoordinatorPartitioner.partitionOf(group, image);
            if (stored != null && stored.coordinator() == nodeId) {
                responses.add(sources.positions().missing(group, topics));
            } else if (stored == null && isFirstGateway(image)) {
                // No coordinator exists before the cluster's first group.
                topics.forEach(topic -> missing.addAll(inAllPartitions(group, topic)));
            }
        });
        responses.forEach(each -> each.join().accept(missing::addAll, _ -> {}));
        return new Survey<>(
                missing,
                responses.stream().allMatch(each -> each.join() instanceof CallResult.Success<?>));
    }

    private boolean isFirstGateway(MetadataImage image) {
        return !image.gateways().isEmpty() && image.gateways().getFirst().id() == nodeId;
    }

    private static List<GroupPosition> inAllPartitions(String group, TopicImage topic) {
        return topic.partitions().stream()
                .map(each -> new TopicPartition(topic.name(), each.partition()))
                .map(each -> GroupPosition.assumed(group, each, 0, GroupPosition.NEVER))
                .toList();
    }

    /** The committed positions in these partitions, and the assumed ones that still apply. */
    Survey<GroupPosition> withCommitted(MetadataImage image, Set<TopicPartition> partitions) {
        Survey<GroupPosition> committed = sources.positions().positions(partitions).join();
        if (startOffsets.isEmpty() || !committed.isComplete()) {
            return committed;
        }
        // Since the last refresh, a group can have become a queue or moved to another gateway.
        Set<String> topics =
                partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        Survey<GroupPosition> missing = missing(image, topics::contains);
        Map<Key, Long> assumed = new HashMap<>(startOffsets);
        committed.items().forEach(each -> assumed.remove(Key.of(image, each)));
        List<GroupPosition> all = new ArrayList<>(committed.items());
        for (GroupPosition each : missing.items()) {
            if (partitions.contains(each.partition())
                    && assumed.remove(Key.of(image, each)) instanceof Long offset) {
                all.add(
                        GroupPosition.assumed(
                                each.group(),
                                each.partition(),
                                offset,
                                each.current().membersSinceMs()));
            }
        }
        return new Survey<>(all, missing.isComplete());
    }

    /** The measurement with the lags of the assumed positions. */
    Measured addTo(Measured measured) {
        Map<String, List<Lag>> groups = new HashMap<>(measured.groups());
        lags.forEach((group, assumed) -> {
            Map<TopicPartition, Lag> all = new HashMap<>();
            groups.getOrDefault(group, List.of()).forEach(each -> all.put(each.partition(), each));
            assumed.forEach(each -> all.put(each.partition(), each));
            groups.put(group, List.copyOf(all.values()));
        });
        return new Measured(groups, measured.stopwatchMs());
    }
}
