package io.taffrail.gateway.unread;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RecoveryImage;
import io.taffrail.protocol.wire.ExpiredRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The latest deletions of each partition, because dead letters are examined some time later. */
final class RecentDeletions {
    private static final int PARTITIONS_MAX = 10_000;
    private static final int RANGES_MAX = 4;

    private final SequencedMap<RecoveryImage.Key, List<ExpiredRange>> byPartition =
            new LinkedHashMap<>();

    void forgetDeletedTopics(MetadataImage image) {
        byPartition.keySet().removeIf(each -> image.topic(each.topicId()) == null);
    }

    void add(ExpiredRange range) {
        var key =
                new RecoveryImage.Key(
                        range.loss().key().topicId(), range.loss().range().partition());
        List<ExpiredRange> known = byPartition.getOrDefault(key, new ArrayList<>(1));
        if (!known.isEmpty() && known.getLast().endOffset() == range.startOffset()) {
            known.add(range.after(known.removeLast()));
        } else if (known.stream()
                .noneMatch(each ->
                        each.contains(range.startOffset())
                                && each.contains(range.endOffset() - 1))) {
            known.add(range);
        }
        if (known.size() > RANGES_MAX) {
            known.removeFirst();
        }
        byPartition.putLast(key, known);
        if (byPartition.size() > PARTITIONS_MAX) {
            byPartition.pollFirstEntry();
        }
    }

    @Nullable ExpiredRange find(UUID topicId, int partition, long offset) {
        return byPartition
                .getOrDefault(new RecoveryImage.Key(topicId, partition), List.of())
                .stream()
                .filter(each -> each.contains(offset))
                .findFirst()
                .orElse(null);
    }
}
