package io.taffrail.gateway.unread;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.LocalPositions.Survey;
import io.taffrail.gateway.clusterclient.LocalPositions.Unstarted;
import io.taffrail.gateway.clusterclient.LossCheckPosition;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.lag.GroupToMeasure;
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

    /** A lag starts at the later of the offset and the log start, so this selects the log start. */
    private static final long FROM_LOG_START = 0;

    private record Key(String group, @Nullable UUID topicId, int partition) {
        static Key of(MetadataImage image, String group, TopicPartition partition) {
            TopicImage topic = image.topic(partition.topic());
            return new Key(group, topic == null ? null : topic.id(), partition.partition());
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
        Survey<Unstarted> unstarted = findUnstarted(image, _ -> true);
        var round = sources.lags().of(fromLogStart(unstarted.items()), List.of(), READS_MAX).join();
        // The groups of a coordinator that is loading keep their positions.
        Map<Key, Long> next = new HashMap<>(unstarted.isComplete() ? Map.of() : startOffsets);
        next.keySet().removeIf(key -> !key.isNamed(image));
        for (Unstarted each : unstarted.items()) {
            Key key = Key.of(image, each.group(), each.partition());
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

    private static List<GroupToMeasure> fromLogStart(List<Unstarted> unstarted) {
        Map<String, Map<TopicPartition, Long>> offsets = new HashMap<>();
        for (Unstarted each : unstarted) {
            offsets.computeIfAbsent(each.group(), _ -> new HashMap<>())
                    .put(each.partition(), FROM_LOG_START);
        }
        return offsets.entrySet().stream()
                .map(each -> new GroupToMeasure(each.getKey(), each.getValue(), Set.of()))
                .toList();
    }

    /** Covers the named groups for which this gateway is responsible. */
    private Survey<Unstarted> findUnstarted(MetadataImage image, Predicate<String> includesTopic) {
        Map<String, List<TopicImage>> named = new HashMap<>();
        for (TopicImage topic : image.topics()) {
            for (String group : RetentionHold.groupsOf(image, topic.name())) {
                if (includesTopic.test(topic.name())
                        && WatchedGroups.includes(image, group, topic)) {
                    named.computeIfAbsent(group, _ -> new ArrayList<>()).add(topic);
                }
            }
        }
        List<Unstarted> found = new ArrayList<>();
        List<CompletableFuture<CallResult<List<Unstarted>>>> responses = new ArrayList<>();
        named.forEach((group, topics) -> {
            PartitionImage stored = CoordinatorPartitioner.partitionOf(group, image);
            if (stored != null && stored.coordinator() == nodeId) {
                responses.add(sources.positions().unstarted(group, topics));
            } else if (stored == null && isFirstGateway(image)) {
                // No coordinator exists before the cluster's first group.
                topics.forEach(topic -> found.addAll(inAllPartitions(group, topic)));
            }
        });
        responses.forEach(each -> each.join().accept(found::addAll, _ -> {}));
        return new Survey<>(
                found,
                responses.stream().allMatch(each -> each.join() instanceof CallResult.Success<?>));
    }

    private boolean isFirstGateway(MetadataImage image) {
        return !image.gateways().isEmpty() && image.gateways().getFirst().id() == nodeId;
    }

    private static List<Unstarted> inAllPartitions(String group, TopicImage topic) {
        return topic.partitions().stream()
                .map(each -> new TopicPartition(topic.name(), each.partition()))
                .map(each -> new Unstarted(group, each, LossCheckPosition.NEVER))
                .toList();
    }

    /** The committed positions in these partitions, and the assumed ones that still apply. */
    Survey<LossCheckPosition> withCommitted(MetadataImage image, Set<TopicPartition> partitions) {
        Survey<LossCheckPosition> committed = sources.positions().positions(partitions).join();
        if (startOffsets.isEmpty() || !committed.isComplete()) {
            return committed;
        }
        // Since the last refresh, a group can have become a queue or moved to another gateway.
        Set<String> topics =
                partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        Survey<Unstarted> unstarted = findUnstarted(image, topics::contains);
        Map<Key, Long> assumed = new HashMap<>(startOffsets);
        committed
                .items()
                .forEach(each -> assumed.remove(Key.of(image, each.group(), each.partition())));
        List<LossCheckPosition> all = new ArrayList<>(committed.items());
        for (Unstarted each : unstarted.items()) {
            if (partitions.contains(each.partition())
                    && assumed.remove(Key.of(image, each.group(), each.partition()))
                            instanceof Long offset) {
                all.add(each.assumedAt(offset));
            }
        }
        return new Survey<>(all, unstarted.isComplete());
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
