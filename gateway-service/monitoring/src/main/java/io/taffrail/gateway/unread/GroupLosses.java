package io.taffrail.gateway.unread;

import io.taffrail.gateway.clusterclient.LocalPositions.Expired;
import io.taffrail.gateway.clusterclient.LossCheckPosition;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.lag.GroupLags;
import io.taffrail.gateway.lag.GroupToMeasure;
import io.taffrail.gateway.lag.Lag;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.ExpiredRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Finds the consumer groups that retention has overtaken, or whose offsets expired too early. */
final class GroupLosses {
    private static final int PENDING_MAX = 20_000;
    private static final int READS_MAX = 200;

    /** How long a report waits for the read that tells records from markers. */
    private static final long READ_MS_MAX = 120_000;

    private record Deletion(UUID topicId, int partition, long endOffset) {}

    private final UnreadSources sources;
    private final AssumedPositions assumed;
    private final LossOutbox outbox;
    private final SequencedMap<Deletion, ExpiredRange> pending = new LinkedHashMap<>();
    private final List<Expired> expired = new ArrayList<>();

    GroupLosses(UnreadSources sources, AssumedPositions assumed, LossOutbox outbox) {
        this.sources = sources;
        this.assumed = assumed;
        this.outbox = outbox;
    }

    void onDeleted(ExpiredRange range) {
        pending.put(
                new Deletion(
                        range.loss().key().topicId(),
                        range.loss().range().partition(),
                        range.endOffset()),
                range);
        if (pending.size() > PENDING_MAX) {
            pending.pollFirstEntry();
        }
    }

    void check(MetadataImage image) {
        pending.keySet().removeIf(each -> image.topic(each.topicId) == null);
        if (!pending.isEmpty()) {
            checkDeletions(image);
        }
        expired.addAll(sources.positions().takeExpired(PENDING_MAX - expired.size()));
        expired.removeIf(each ->
                !(image.topic(each.topicId()) instanceof TopicImage topic
                        && topic.partition(each.partition()) != null
                        && WatchedGroups.includes(image, each.group(), topic)));
        if (!expired.isEmpty()) {
            checkExpired(image);
        }
    }

    private static TopicPartition partitionOf(MetadataImage image, UUID topicId, int partition) {
        return new TopicPartition(Objects.requireNonNull(image.topic(topicId)).name(), partition);
    }

    private void checkDeletions(MetadataImage image) {
        var survey =
                assumed.withCommitted(
                        image,
                        pending.keySet().stream()
                                .map(each -> partitionOf(image, each.topicId, each.partition))
                                .collect(Collectors.toSet()));
        var byPartition =
                survey.items().stream()
                        .collect(Collectors.groupingBy(LossCheckPosition::partition));
        pending.entrySet()
                .removeIf(each ->
                        !outbox.isFull()
                                && decide(
                                        each.getValue(),
                                        byPartition.getOrDefault(
                                                partitionOf(
                                                        image,
                                                        each.getKey().topicId,
                                                        each.getKey().partition),
                                                List.of()))
                                && survey.isComplete());
    }

    /** Returns whether the deletion is decided for all these groups. */
    private boolean decide(ExpiredRange deleted, List<LossCheckPosition> positions) {
        boolean isDecided = true;
        for (LossCheckPosition position : positions) {
            switch (LossVerdict.of(position, positions, deleted, sources.clock().nowMs())) {
                case LossVerdict.Overtaken(long offset) ->
                        report(position.group(), offset, deleted);
                case LossVerdict.Undecided _ -> isDecided = false;
                case LossVerdict.Unaffected _ -> {}
            }
        }
        return isDecided;
    }

    private void report(String group, long committedOffset, ExpiredRange deleted) {
        UUID topicId = deleted.loss().key().topicId();
        int partition = deleted.loss().range().partition();
        // A broker does not download a tiered log to find its final markers.
        long first =
                Math.max(
                        sources.lags().skipKnownGap(topicId, partition, committedOffset),
                        deleted.startOffset());
        if (first < deleted.endOffset()) {
            outbox.add(
                    new Loss(
                            new Loss.Key(topicId, group, Loss.Kind.UNCOMMITTED),
                            deleted.loss().timeMs(),
                            Loss.Range.whole(partition, first, deleted.endOffset())));
        }
    }

    private void checkExpired(MetadataImage image) {
        Map<String, Map<TopicPartition, Long>> offsets = new HashMap<>();
        expired.forEach(each ->
                offsets.computeIfAbsent(each.group(), _ -> new HashMap<>())
                        .put(partitionOf(image, each.topicId(), each.partition()), each.offset()));
        GroupLags.Round round =
                sources.lags()
                        .of(
                                offsets.entrySet().stream()
                                        .map(each ->
                                                new GroupToMeasure(
                                                        each.getKey(), each.getValue(), Set.of()))
                                        .toList(),
                                List.of(),
                                READS_MAX)
                        .join();
        expired.removeIf(each -> {
            TopicPartition partition = partitionOf(image, each.topicId(), each.partition());
            return round.groups().getOrDefault(each.group(), List.of()).stream()
                    .anyMatch(lag -> lag.partition().equals(partition) && decide(each, lag));
        });
    }

    private boolean decide(Expired offset, Lag lag) {
        if (lag.isUnmeasured() && sources.clock().nowMs() - offset.timeMs() < READ_MS_MAX) {
            return false;
        }
        if (lag.records() > 0) {
            outbox.add(
                    new Loss(
                            new Loss.Key(
                                    offset.topicId(), offset.group(), Loss.Kind.OFFSETS_EXPIRED),
                            offset.timeMs(),
                            Loss.Range.whole(
                                    offset.partition(), lag.nextOffset(), lag.endOffset())));
        }
        return true;
    }
}
