package io.taffrail.gateway.dashboard.sample;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.LocalStarts;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Counts the records that a topic received in each interval. It looks up offsets, and reads batch
 * headers if there are few enough and all are on the brokers' disks.
 */
public final class VolumeCounter {

    public static final int BUCKETS_MAX = 120;

    /** Limits the lookups of a request: topics with many partitions get fewer, longer intervals. */
    private static final int LOOKUPS_MAX = 24_000;

    /** Above this, reading the batches would probably reach its limit. */
    private static final long EXACT_OFFSETS_MAX = 100_000;

    private final ClusterMetadata metadata;
    private final PartitionReader reader;

    public VolumeCounter(ClusterMetadata metadata, PartitionReader reader) {
        this.metadata = metadata;
        this.reader = reader;
    }

    /**
     * @param fromMs the start of the first interval, in epoch milliseconds
     * @param bucketMs the length of an interval; the last one may be shorter
     * @param records the count for each interval, oldest first. The boundary between two intervals
     *     is the first offset with a timestamp at or after it (KIP-79), so records with
     *     out-of-order timestamps may be counted in a neighbouring interval
     * @param unknown partitions without a response, which are not counted
     * @param exact false if the counts are differences of offsets, which include transaction
     *     markers, and aborted and compacted records
     * @param estimated true if some records are only in object storage. See {@link BlockSpread}
     */
    public record Volume(
            long fromMs,
            long bucketMs,
            List<Long> records,
            List<Integer> unknown,
            boolean exact,
            boolean estimated) {}

    /**
     * @param records the committed records of the partitions that responded
     * @param unknown partitions without a response, which are not counted
     * @param exact false if the count is a difference of offsets, and so an upper limit
     */
    public record RecordCount(long records, List<Integer> unknown, boolean exact) {}

    /**
     * Counts all records of a topic, regardless of their timestamps.
     *
     * @param mayRead whether batches may be read for an exact count
     */
    public CompletableFuture<CallResult<RecordCount>> total(String name, boolean mayRead) {
        TopicImage topic = metadata.image().topic(name);
        if (topic == null) {
            return unknownTopic(name);
        }
        List<TopicPartition> partitions = partitionsOf(topic);
        return reader.offsets(partitions, PartitionReader.EARLIEST)
                .thenCombine(reader.offsets(partitions, PartitionReader.LATEST), List::of)
                .thenCompose(borders -> volume(0, 0, partitions, borders, mayRead))
                .thenApply(all ->
                        CallResult.of(
                                new RecordCount(
                                        all.records().getFirst(), all.unknown(), all.exact())));
    }

    private static <T> CompletableFuture<CallResult<T>> unknownTopic(String name) {
        return CompletableFuture.completedFuture(
                CallResult.failure(
                        ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "topic " + name + " does not exist"));
    }

    private static List<TopicPartition> partitionsOf(TopicImage topic) {
        return topic.partitions().stream()
                .map(each -> new TopicPartition(topic.name(), each.partition()))
                .toList();
    }

    /**
     * Looks up the offsets at each interval boundary.
     *
     * @param fromMs in epoch milliseconds
     * @param toMs exclusive, and greater than {@code fromMs}
     * @param bucketsMax from 1 to {@link #BUCKETS_MAX}; there may be fewer
     */
    public CompletableFuture<CallResult<Volume>> count(
            String name, long fromMs, long toMs, int bucketsMax) {
        TopicImage topic = metadata.image().topic(name);
        if (topic == null) {
            return unknownTopic(name);
        }
        List<TopicPartition> partitions = partitionsOf(topic);
        int affordable = Math.clamp(LOOKUPS_MAX / Math.max(1, partitions.size()), 1, bucketsMax);
        long bucketMs = Math.ceilDiv(toMs - fromMs, affordable);
        int buckets = (int) Math.ceilDiv(toMs - fromMs, bucketMs);
        List<CompletableFuture<Map<TopicPartition, CallResult<Long>>>> borders = new ArrayList<>();
        for (int border = 0; border <= buckets; border++) {
            long borderMs = border == buckets ? toMs : fromMs + border * bucketMs;
            borders.add(reader.estimatedOffsets(partitions, borderMs));
        }
        return CompletableFuture.allOf(borders.toArray(new CompletableFuture<?>[0]))
                .thenCompose(_ ->
                        volume(
                                fromMs,
                                bucketMs,
                                partitions,
                                borders.stream().map(CompletableFuture::join).toList(),
                                true))
                .thenApply(CallResult::of);
    }

    private CompletableFuture<Volume> volume(
            long fromMs,
            long bucketMs,
            List<TopicPartition> partitions,
            List<Map<TopicPartition, CallResult<Long>>> borders,
            boolean mayRead) {
        long[] records = new long[borders.size() - 1];
        Set<Integer> unknown = new TreeSet<>();
        Map<TopicPartition, long[]> known = new HashMap<>();
        for (TopicPartition partition : partitions) {
            long[] offsets = new long[borders.size()];
            boolean isKnown = true;
            for (int border = 0; border < offsets.length; border++) {
                if (borders.get(border).get(partition) instanceof CallResult.Success<Long> given) {
                    offsets[border] = given.value();
                } else {
                    isKnown = false;
                }
            }
            if (!isKnown) {
                unknown.add(partition.partition());
                continue;
            }
            known.put(partition, offsets);
        }
        return LocalStarts.of(reader, metadata.image(), known.keySet())
                .thenCompose(starts -> {
                    known.forEach((partition, offsets) -> {
                        long[] own =
                                BlockSpread.counts(
                                        offsets, offset -> starts.isRemote(partition, offset));
                        Arrays.setAll(records, bucket -> records[bucket] + own[bucket]);
                    });
                    boolean isRemote =
                            known.entrySet().stream()
                                    .anyMatch(each ->
                                            starts.isRemote(each.getKey(), each.getValue()[0]));
                    long[] counted = new long[records.length];
                    CompletableFuture<Boolean> isExact =
                            !mayRead || isRemote || Arrays.stream(records).sum() > EXACT_OFFSETS_MAX
                                    ? CompletableFuture.completedFuture(false)
                                    : new BatchCount(reader.of(Isolation.COMMITTED), known, counted)
                                            .run();
                    return isExact.thenApply(exact ->
                            new Volume(
                                    fromMs,
                                    bucketMs,
                                    Arrays.stream(exact ? counted : records).boxed().toList(),
                                    List.copyOf(unknown),
                                    exact,
                                    isRemote));
                });
    }
}
