package io.taffrail.backup.kafka;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.records.CommittedBatches.Aborted;
import io.taffrail.protocol.wire.BrokerCompactionRequest;
import io.taffrail.protocol.wire.BrokerCompactionResponse;
import io.taffrail.protocol.wire.RestoredRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Reads and restores the logs of partitions. */
public final class Logs implements LogSource {

    public static final long EARLIEST = -2;
    public static final long LATEST = -1;
    public static final long STABLE = Long.MIN_VALUE;

    private static final byte READ_UNCOMMITTED = 0;
    private static final byte READ_COMMITTED = 1;
    private static final int WAIT_MS = 500;
    private static final int TIMEOUT_MS = 30_000;

    private final Router router;

    /**
     * The response to a fetch.
     *
     * @param isRetried whether an attempt failed, so that the leader may be another process now
     * @param isMismatched whether the log does not continue the reader's copy at that offset
     * @param batches the last may be truncated
     */
    public record Fetched(
            int leaderEpoch,
            boolean isRetried,
            boolean isMismatched,
            long startOffset,
            long stableOffset,
            long highWatermark,
            ByteBuffer batches,
            List<Aborted> aborted) {}

    public Logs(Router router) {
        this.router = router;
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
                    Map<Integer, Map<String, ListOffsetsTopic>> byLeader = new TreeMap<>();
                    for (PartitionRef each : partitions) {
                        PartitionImage current = image.partition(each.topicId(), each.number());
                        if (current != null && !offsets.containsKey(each)) {
                            if (!current.hasLeader()) {
                                throw new IOException(each + " has no leader");
                            }
                            byLeader.computeIfAbsent(current.leader(), _ -> new TreeMap<>())
                                    .computeIfAbsent(
                                            each.topic(),
                                            name -> new ListOffsetsTopic().setName(name))
                                    .partitions()
                                    .add(
                                            new ListOffsetsPartition()
                                                    .setPartitionIndex(each.number())
                                                    .setCurrentLeaderEpoch(current.leaderEpoch())
                                                    .setTimestamp(
                                                            which == STABLE ? LATEST : which));
                        }
                    }
                    for (var leader : byLeader.entrySet()) {
                        var request =
                                new ListOffsetsRequestData()
                                        .setReplicaId(-1)
                                        .setIsolationLevel(
                                                which == STABLE ? READ_COMMITTED : READ_UNCOMMITTED)
                                        .setTopics(List.copyOf(leader.getValue().values()));
                        collect(
                                router.send(
                                        router.addressOf(leader.getKey()),
                                        request,
                                        7,
                                        ListOffsetsResponseData.class),
                                image,
                                offsets);
                    }
                    return offsets;
                });
    }

    private static void collect(
            ListOffsetsResponseData response, MetadataImage image, Map<PartitionRef, Long> offsets)
            throws IOException {
        for (var topic : response.topics()) {
            UUID id = Objects.requireNonNull(image.topic(topic.name())).id();
            for (var each : topic.partitions()) {
                var partition = new PartitionRef(id, topic.name(), each.partitionIndex());
                Router.check(
                        each.errorCode(),
                        partition + " reports " + Errors.forCode(each.errorCode()));
                offsets.put(partition, each.offset());
            }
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
    public Fetched fetch(PartitionRef partition, long offset, int lastEpoch, int bytesMax) {
        return fetch(partition, offset, lastEpoch, bytesMax, READ_COMMITTED);
    }

    @Override
    public Fetched batchBefore(PartitionRef partition, long offset) {
        return fetch(partition, offset - 1, -1, 1, READ_UNCOMMITTED);
    }

    private Fetched fetch(
            PartitionRef partition, long offset, int lastEpoch, int bytesMax, byte isolation) {
        return router.atLeader(
                "read",
                partition,
                (leader, epoch, isRetried) -> {
                    var requested =
                            new FetchPartition()
                                    .setPartition(partition.number())
                                    .setCurrentLeaderEpoch(epoch)
                                    .setFetchOffset(offset)
                                    .setLastFetchedEpoch(lastEpoch)
                                    .setPartitionMaxBytes(bytesMax);
                    var topic =
                            new FetchTopic()
                                    .setTopicId(WireIds.wire(partition.topicId()))
                                    .setPartitions(List.of(requested));
                    var request =
                            new FetchRequestData()
                                    .setIsolationLevel(isolation)
                                    .setMinBytes(1)
                                    .setMaxWaitMs(bytesMax == 0 ? 0 : WAIT_MS)
                                    .setTopics(List.of(topic));
                    var response = router.send(leader, request, 15, FetchResponseData.class);
                    Router.check(response.errorCode(), null);
                    return fetched(
                            response.responses().getFirst().partitions().getFirst(),
                            epoch,
                            isRetried);
                });
    }

    private static Fetched fetched(
            FetchResponseData.PartitionData data, int leaderEpoch, boolean isRetried)
            throws IOException {
        boolean isOutOfRange = data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code();
        if (!isOutOfRange) {
            Router.check(data.errorCode(), null);
        }
        if (data.highWatermark() < 0) {
            throw new IOException("its leader does not know the end of the log yet");
        }
        List<Aborted> aborted =
                data.abortedTransactions() == null
                        ? List.of()
                        : data.abortedTransactions().stream()
                                .map(each -> new Aborted(each.producerId(), each.firstOffset()))
                                .toList();
        return new Fetched(
                leaderEpoch,
                isRetried,
                isOutOfRange || data.divergingEpoch().endOffset() >= 0,
                data.logStartOffset(),
                data.lastStableOffset(),
                data.highWatermark(),
                data.records() instanceof MemoryRecords records
                        ? records.buffer()
                        : ByteBuffer.allocate(0),
                aborted);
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
                (leader, _, _) -> {
                    var request =
                            RestoredRecords.in(
                                    new ProduceRequestData()
                                            .setAcks((short) -1)
                                            .setTimeoutMs(TIMEOUT_MS));
                    var data =
                            new PartitionProduceData()
                                    .setIndex(partition.number())
                                    .setRecords(MemoryRecords.readableRecords(batches.slice()));
                    request.topicData()
                            .add(
                                    new TopicProduceData()
                                            .setTopicId(WireIds.wire(partition.topicId()))
                                            .setPartitionData(List.of(data)));
                    var result =
                            router.send(leader, request, 13, ProduceResponseData.class)
                                    .responses()
                                    .iterator()
                                    .next()
                                    .partitionResponses()
                                    .getFirst();
                    Router.check(result.errorCode(), result.errorMessage());
                    return result.baseOffset();
                });
    }

    public void deleteBefore(PartitionRef partition, long offset) {
        router.atLeader(
                "set the log start offset of",
                partition,
                (leader, _, _) -> {
                    var topic =
                            new DeleteRecordsTopic()
                                    .setName(partition.topic())
                                    .setPartitions(
                                            List.of(
                                                    new DeleteRecordsPartition()
                                                            .setPartitionIndex(partition.number())
                                                            .setOffset(offset)));
                    var request =
                            new DeleteRecordsRequestData()
                                    .setTimeoutMs(TIMEOUT_MS)
                                    .setTopics(List.of(topic));
                    var result =
                            router.send(leader, request, 2, DeleteRecordsResponseData.class)
                                    .topics()
                                    .iterator()
                                    .next()
                                    .partitions()
                                    .iterator()
                                    .next();
                    if (result.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
                        throw new IOException("the high watermark of its new leader is behind");
                    }
                    Router.check(result.errorCode(), null);
                    return result;
                });
    }
}
