package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the records that one cluster has erased before the other. It reads the metadata only
 * for a record that would otherwise be a difference. Used by one thread.
 */
final class ErasedRecords {

    private final Clusters clusters;
    private final PartitionRef source;
    private final PartitionRef target;
    private @Nullable MetadataImage sourceImage;

    ErasedRecords(Clusters clusters, PartitionRef source, PartitionRef target) {
        this.clusters = clusters;
        this.source = source;
        this.target = target;
    }

    /**
     * Whether the other cluster lacks the record because of an erasure in its metadata.
     *
     * @param other what that cluster has at the record's offset
     */
    boolean explains(RecordCursor record, boolean isInSource, Chunk other) {
        if (!other.isRewrittenAt(record.offset())) {
            return false;
        }
        if (isInSource) {
            return covers(clusters.router().image(), target, record)
                    || covers(clusters.router().metadata().image(), target, record);
        }
        if (!covers(sourceImage, source, record)) {
            sourceImage =
                    clusters.source()
                            .retry(
                                    "read the erasures",
                                    () -> Optional.ofNullable(clusters.primary().read()))
                            .orElse(null);
        }
        return covers(sourceImage, source, record);
    }

    /**
     * After {@link #explains} has failed for a record of the target: whether the source can have
     * erased it, but has forgotten the keys or does not show them to this user.
     */
    boolean mayBeErasedInSource(long offset, Chunk original) {
        return original.isRewrittenAt(offset)
                && (sourceImage == null
                        ? clusters.source()
                                .retry("identify the source", clusters.source()::isTaffrail)
                        : sourceImage.erasures().forgottenSequence(source.topicId()) > 0);
    }

    private static boolean covers(
            @Nullable MetadataImage image, PartitionRef partition, RecordCursor record) {
        byte[] digest = record.keyDigest(ScheduleTopics.hasPrefix(partition.topic()));
        return image != null
                && digest != null
                && image.erasures().of(partition.topicId()).stream()
                        .map(each ->
                                Objects.requireNonNull(each.request().topic(partition.topicId())))
                        .anyMatch(each ->
                                record.offset() < each.end(partition.number()).offset()
                                        && each.keys().contains(digest));
    }
}
