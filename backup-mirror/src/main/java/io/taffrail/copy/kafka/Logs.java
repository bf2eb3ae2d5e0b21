package io.taffrail.copy.kafka;

import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.protocol.records.CommittedBatches.Aborted;
import io.taffrail.protocol.wire.BrokerCompactionRequest;
import io.taffrail.protocol.wire.BrokerCompactionResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;

/** Reads and restores the logs of partitions. */
public final class Logs implements LogSource {

    public static final long EARLIEST = -2;
    public static final long LATEST = -1;
    public static final long STABLE = Long.MIN_VALUE;

    /** The first offset that tiered storage has not removed from the broker's disk. */
    static final long EARLIEST_LOCAL = -4;

    private static final int WAIT_MS = 500;
    private static final int TIMEOUT_MS = 30_000;

    private final Router router;
    private final LogRequests requests;

    /**
     * The response to a fetch.
     *
     * @param isRetried whether an attempt failed, so that the leader may be another process now
     * @param isMismatched whether the log does not continue the reader's copy at that offset
     * @param epochEndOffset where the epochs after the reader's begin in a mismatched log, or -1
     * @param batches the last may be truncated
     */
    public record Fetched(
            int leaderEpoch,
            boolean isRetried,
            boolean isMismatched,
            long epochEndOffset,
            long startOffset,
            long stableOffset,
            long highWatermark,
            ByteBuffer batches,
            List<Aborted> aborted) {

        /** Whether it has no batches, although the log continues after that offset. */
        public boolean isEmptyBeforeEnd(long offset) {
            return !batches.hasRemaining() && offset < stableOffset;
        }

        public Fetched with(boolean wasRetried, ByteBuffer otherBatches) {
            return new Fetched(
                    leaderEpoch,
                    wasRetried,
                    isMismatched,
                    epochEndOffset,
                    startOffset,
                    stableOffset,
                    highWatermark,
                    otherBatches,
                    aborted);
        }
    }

    public Logs(Router router) {
        this.router = router;
        this.requests = router.requests();
    }

    /**
     * The log start offsets, high watermarks or last stable offsets, read as closely together as
     * possible. Partitions of deleted topics are omitted.
     *
     * @param which {@link #EARLIEST}, {@link #LATEST} or {@link #STABLE}
     */
    public Map<PartitionRef, Long> offsets(List<PartitionRef> partitions, long which) {
        Map<PartitionRef, Long> offsets = new LinkedHashMap<>();
        return router.retry(
                "list the offsets",
                () -> {
                    MetadataImage image = router.image();
                    Map<Integer, Map<PartitionRef, Integer>> byLeader = new TreeMap<>();
                    for (PartitionRef each : partitions) {
                        PartitionImage current = image.partition(each.topicId(), each.number());
                        if (current != null && !offsets.containsKey(each)) {
                            if (!current.hasLeader()) {
                                throw new IOException(each + " has no leader");
                            }
                            byLeader.computeIfAbsent(current.leader(), _ -> new LinkedHashMap<>())
                                    .put(each, current.leaderEpoch());
                        }
                    }
                    for (var leader : byLeader.entrySet()) {
                        collect(
                                requests.offsets(
                                        router.addressOf(leader.getKey()),
                                        leader.getValue(),
                                        which),
                                offsets);
                    }
                    return offsets;
                });
    }

    static void collect(Map<PartitionRef, Outcome<Long>> outcomes, Map<PartitionRef, Long> offsets)
            throws IOException {
        for (var each : outcomes.entrySet()) {
            short errorCode = each.getValue().errorCode();
            Router.check(errorCode, each.getKey() + " reports " + Errors.forCode(errorCode));
            offsets.put(each.getKey(), each.getValue().value());
        }
    }

    @Override
    public long highWatermark(PartitionRef partition) {
        Long offset = offsets(List.of(partition), LATEST).get(partition);
        if (offset == null) {
            throw new Router.TopicDeleted(partition);
        }
        return offset;
    }

    /**
     * When the leader last compacted the log, or 0 if it has no compacted batches. A leader that
     * has only copied such batches does not know, so its epoch stands in, as a negative number.
     */
    public long compactedMs(PartitionRef partition) {
        // A broker reports only the logs that it has opened, which a fetch does.
        fetch(partition, 0, -1, 0);
        var request = new BrokerCompactionRequest(partition.topic());
        return router.atLeader(
                "describe the compaction of",
                partition,
                (leader, epoch, _) ->
                        router
                                .send(leader, request, 0, BrokerCompactionResponse.class)
                                .compaction()
                                .logs()
                                .stream()
                                .filter(log ->
                                        log.partition() == partition.number()
                                                && log.cleanOffset() > 0)
                                .mapToLong(log ->
                                        log.compactedMs() > 0 ? log.compactedMs() : -1L - epoch)
                                .findFirst()
                                .orElse(0));
    }

    @Override
    public boolean mayHaveBeenCompacted(PartitionRef partition) {
        return mayHaveBeenCompacted(router.image(), partition)
                || mayHaveBeenCompacted(router.metadata().image(), partition);
    }

    private static boolean mayHaveBeenCompacted(MetadataImage image, PartitionRef partition) {
        return StateTopics.contains(partition.topic())
                || image.topic(partition.topicId()) == null
                || image.configs(ClusterSettings.ofTopic(partition.topicId()))
                        .containsKey(ClusterSettings.COMPACTED)
                || EffectiveConfigs.ofCluster(image)
                        .topicList(partition.topic(), TopicConfigs.CLEANUP_POLICY)
                        .contains("compact");
    }

    @Override
    public Fetched fetch(PartitionRef partition, long offset, int lastEpoch, int bytesMax) {
        return fetch(partition, offset, lastEpoch, bytesMax, true);
    }

    @Override
    public Fetched batchBefore(PartitionRef partition, long offset) {
        return fetch(partition, offset - 1, -1, 1, false);
    }

    private Fetched fetch(
            PartitionRef partition, long offset, int lastEpoch, int bytesMax, boolean isCommitted) {
        return router.atLeader(
                "read",
                partition,
                (leader, epoch, isRetried) -> {
                    var read = new LogRequests.Read(partition, epoch, offset, lastEpoch, bytesMax);
                    Outcome<Fetched> outcome =
                            only(
                                    requests.fetch(
                                            leader,
                                            List.of(read),
                                            Integer.MAX_VALUE,
                                            bytesMax == 0 ? 0 : WAIT_MS,
                                            isCommitted));
                    if (outcome.errorCode() == Errors.CORRUPT_MESSAGE.code()
                            && outcome.message() != null) {
                        throw new CopyException(
                                "Its records are unreadable: %s.", outcome.reason());
                    }
                    Fetched fetched = outcome.isOutOfRange() ? outcome.value() : outcome.orThrow();
                    if (fetched.highWatermark() < 0) {
                        throw new IOException(
                                Objects.requireNonNullElse(
                                        outcome.message(),
                                        "its leader does not know the end of the log yet"));
                    }
                    return fetched.with(isRetried, fetched.batches());
                });
    }

    /**
     * Appends batches at their own offsets, unless the log has them, and waits for the replicas.
     *
     * @return the log end offset
     */
    public long restore(PartitionRef partition, ByteBuffer batches) {
        return router.atLeader(
                "restore",
                partition,
                (leader, _, _) ->
                        only(requests.restore(leader, Map.of(partition, batches), TIMEOUT_MS))
                                .orThrow()
                                .endOffset());
    }

    /** Appends a batch as a producer does. A retry can append it twice. */
    public void append(PartitionRef partition, ByteBuffer batch) {
        router.atLeader(
                "write to",
                partition,
                (leader, _, _) ->
                        only(requests.produce(
                                        leader,
                                        new ProduceRequestData(),
                                        Map.of(partition, batch),
                                        TIMEOUT_MS))
                                .orThrow());
    }

    /** Appends idempotency keys of another cluster. A retry can append them twice. */
    public void appendCopy(PartitionRef partition, ByteBuffer batch) {
        var _ = restore(partition, batch);
    }

    public void deleteBefore(PartitionRef partition, long offset) {
        router.atLeader(
                "set the log start offset of",
                partition,
                (leader, _, _) -> {
                    Outcome<Long> outcome =
                            only(
                                    requests.deleteBefore(
                                            leader, Map.of(partition, offset), TIMEOUT_MS));
                    if (outcome.isOutOfRange()) {
                        throw new IOException("the high watermark of its new leader is behind");
                    }
                    return outcome.orThrow();
                });
    }

    private static <T> Outcome<T> only(Map<PartitionRef, Outcome<T>> outcomes) {
        return outcomes.values().iterator().next();
    }
}
