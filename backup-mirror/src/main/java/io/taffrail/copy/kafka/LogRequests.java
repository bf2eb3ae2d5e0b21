package io.taffrail.copy.kafka;

import io.taffrail.copy.kafka.Logs.Fetched;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.records.CommittedBatches.Aborted;
import io.taffrail.protocol.wire.ErrorDetail;
import io.taffrail.protocol.wire.RestoredRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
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
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * The requests that read and write many partitions of one leader. Each is sent once, and returns an
 * outcome for every partition, in the order of the request.
 */
public final class LogRequests {

    /** The first version of Fetch that identifies topics by id. */
    static final int FETCH_BY_ID = 13;

    /** The first version of ListOffsets that has {@link Logs#EARLIEST_LOCAL}. */
    static final int LIST_LOCAL = 8;

    private static final byte READ_UNCOMMITTED = 0;
    private static final byte READ_COMMITTED = 1;

    private final Sender sender;

    /** Sends a request in that version, or in the highest below it that the node supports. */
    interface Sender {
        <T extends ApiMessage> T send(
                NodeAddress node, ApiMessage request, int version, Class<T> type)
                throws IOException;
    }

    /**
     * @param lastEpoch the leader epoch of the reader's last batch, or -1
     */
    public record Read(
            PartitionRef partition, int leaderEpoch, long offset, int lastEpoch, int bytesMax) {}

    /**
     * The offsets of a log after a write.
     *
     * @param hasSkipped whether the broker reports that it already had some of the offsets
     */
    public record Written(long startOffset, long endOffset, boolean hasSkipped) {
        public Written(long startOffset, long endOffset) {
            this(startOffset, endOffset, false);
        }
    }

    /** A response names a topic by either its name or its id. */
    private record Key(Object topic, int partition) {}

    LogRequests(Sender sender) {
        this.sender = sender;
    }

    /** Reads what is available up to the last stable offsets, without waiting. */
    public Map<PartitionRef, Outcome<Fetched>> fetch(
            NodeAddress leader, List<Read> reads, int bytesMax) throws IOException {
        return fetch(leader, reads, bytesMax, 0, true);
    }

    Map<PartitionRef, Outcome<Fetched>> fetch(
            NodeAddress leader, List<Read> reads, int bytesMax, int waitMs, boolean isCommitted)
            throws IOException {
        var request =
                new FetchRequestData()
                        .setIsolationLevel(isCommitted ? READ_COMMITTED : READ_UNCOMMITTED)
                        .setMinBytes(1)
                        .setMaxBytes(bytesMax)
                        .setMaxWaitMs(waitMs)
                        .setTopics(inOrder(reads));
        boolean hasIds = reads.stream().allMatch(each -> each.partition().hasTopicId());
        var response =
                sender.send(
                        leader, request, hasIds ? 15 : FETCH_BY_ID - 1, FetchResponseData.class);
        Router.check(response.errorCode(), null);
        Map<Key, FetchResponseData.PartitionData> found = new HashMap<>();
        for (var topic : response.responses()) {
            Object key =
                    topic.topicId().equals(Uuid.ZERO_UUID)
                            ? topic.topic()
                            : WireIds.java(topic.topicId());
            topic.partitions()
                    .forEach(each -> found.put(new Key(key, each.partitionIndex()), each));
        }
        // A broker omits the partitions of a client that has exceeded its quota.
        var omitted = new FetchResponseData.PartitionData().setHighWatermark(-1);
        Map<PartitionRef, Outcome<Fetched>> outcomes = new LinkedHashMap<>();
        for (Read read : reads) {
            PartitionRef partition = read.partition();
            var data =
                    found.getOrDefault(
                            new Key(partition.topicId(), partition.number()),
                            found.getOrDefault(named(partition), omitted));
            outcomes.put(
                    partition,
                    new Outcome<>(
                            data.errorCode(),
                            ErrorDetail.of(data),
                            fetched(data, read.leaderEpoch())));
        }
        return outcomes;
    }

    /** A broker fills its response in the order of the request, so a topic can be repeated. */
    private static List<FetchTopic> inOrder(List<Read> reads) {
        List<FetchTopic> topics = new ArrayList<>();
        for (Read read : reads) {
            PartitionRef partition = read.partition();
            if (topics.isEmpty() || !topics.getLast().topic().equals(partition.topic())) {
                topics.add(
                        new FetchTopic()
                                .setTopic(partition.topic())
                                .setTopicId(WireIds.wire(partition.topicId())));
            }
            topics.getLast()
                    .partitions()
                    .add(
                            new FetchPartition()
                                    .setPartition(partition.number())
                                    .setCurrentLeaderEpoch(read.leaderEpoch())
                                    .setFetchOffset(read.offset())
                                    .setLastFetchedEpoch(read.lastEpoch())
                                    .setPartitionMaxBytes(read.bytesMax()));
        }
        return topics;
    }

    private static Fetched fetched(FetchResponseData.PartitionData data, int leaderEpoch) {
        return new Fetched(
                leaderEpoch,
                false,
                data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()
                        || data.divergingEpoch().endOffset() >= 0,
                data.divergingEpoch().endOffset(),
                data.logStartOffset(),
                data.lastStableOffset(),
                // Records that are being downloaded must not be taken for a gap.
                data.errorCode() == Errors.NONE.code() && ErrorDetail.of(data) != null
                        ? -1
                        : data.highWatermark(),
                data.records() instanceof MemoryRecords records
                        ? records.buffer()
                        : ByteBuffer.allocate(0),
                abortedIn(data));
    }

    private static List<Aborted> abortedIn(FetchResponseData.PartitionData data) {
        return data.abortedTransactions() == null
                ? List.of()
                : data.abortedTransactions().stream()
                        .map(each -> new Aborted(each.producerId(), each.firstOffset()))
                        .toList();
    }

    /**
     * @param leaderEpochs the partitions, with the epochs of their leader
     * @param which {@link Logs#EARLIEST}, {@link Logs#LATEST} or {@link Logs#STABLE}
     */
    public Map<PartitionRef, Outcome<Long>> offsets(
            NodeAddress leader, Map<PartitionRef, Integer> leaderEpochs, long which)
            throws IOException {
        var request =
                new ListOffsetsRequestData()
                        .setReplicaId(-1)
                        .setIsolationLevel(
                                which == Logs.STABLE ? READ_COMMITTED : READ_UNCOMMITTED);
        for (List<PartitionRef> partitions : byTopic(leaderEpochs.keySet())) {
            var topic = new ListOffsetsTopic().setName(partitions.getFirst().topic());
            for (PartitionRef each : partitions) {
                topic.partitions()
                        .add(
                                new ListOffsetsPartition()
                                        .setPartitionIndex(each.number())
                                        .setCurrentLeaderEpoch(
                                                Objects.requireNonNull(leaderEpochs.get(each)))
                                        .setTimestamp(which == Logs.STABLE ? Logs.LATEST : which));
            }
            request.topics().add(topic);
        }
        Map<Key, Outcome<Long>> found = new HashMap<>();
        int version = which == Logs.EARLIEST_LOCAL ? LIST_LOCAL : 7;
        for (var topic :
                sender.send(leader, request, version, ListOffsetsResponseData.class).topics()) {
            for (var each : topic.partitions()) {
                found.put(
                        new Key(topic.name(), each.partitionIndex()),
                        new Outcome<>(each.errorCode(), null, each.offset()));
            }
        }
        return complete(leaderEpochs.keySet(), found, LogRequests::named);
    }

    /**
     * Appends batches at their own offsets, unless the logs have them, and waits for the replicas.
     */
    public Map<PartitionRef, Outcome<Written>> restore(
            NodeAddress leader, Map<PartitionRef, ByteBuffer> batches, int timeoutMs)
            throws IOException {
        return produce(leader, RestoredRecords.in(new ProduceRequestData()), batches, timeoutMs);
    }

    Map<PartitionRef, Outcome<Written>> produce(
            NodeAddress leader,
            ProduceRequestData request,
            Map<PartitionRef, ByteBuffer> batches,
            int timeoutMs)
            throws IOException {
        request.setAcks((short) -1).setTimeoutMs(timeoutMs);
        for (List<PartitionRef> partitions : byTopic(batches.keySet())) {
            var topic =
                    new TopicProduceData()
                            .setTopicId(WireIds.wire(partitions.getFirst().topicId()));
            for (PartitionRef each : partitions) {
                ByteBuffer records = Objects.requireNonNull(batches.get(each)).slice();
                topic.partitionData()
                        .add(
                                new PartitionProduceData()
                                        .setIndex(each.number())
                                        .setRecords(MemoryRecords.readableRecords(records)));
            }
            request.topicData().add(topic);
        }
        Map<Key, Outcome<Written>> found = new HashMap<>();
        for (var topic : sender.send(leader, request, 13, ProduceResponseData.class).responses()) {
            for (var each : topic.partitionResponses()) {
                found.put(
                        new Key(WireIds.java(topic.topicId()), each.index()),
                        new Outcome<>(
                                each.errorCode(),
                                each.errorMessage(),
                                new Written(
                                        each.logStartOffset(),
                                        each.baseOffset(),
                                        RestoredRecords.areSkipped(each))));
            }
        }
        return complete(batches.keySet(), found, each -> new Key(each.topicId(), each.number()));
    }

    /** Returns the new log start offsets. */
    public Map<PartitionRef, Outcome<Long>> deleteBefore(
            NodeAddress leader, Map<PartitionRef, Long> offsets, int timeoutMs) throws IOException {
        var request = new DeleteRecordsRequestData().setTimeoutMs(timeoutMs);
        for (List<PartitionRef> partitions : byTopic(offsets.keySet())) {
            var topic = new DeleteRecordsTopic().setName(partitions.getFirst().topic());
            for (PartitionRef each : partitions) {
                topic.partitions()
                        .add(
                                new DeleteRecordsPartition()
                                        .setPartitionIndex(each.number())
                                        .setOffset(Objects.requireNonNull(offsets.get(each))));
            }
            request.topics().add(topic);
        }
        Map<Key, Outcome<Long>> found = new HashMap<>();
        for (var topic :
                sender.send(leader, request, 2, DeleteRecordsResponseData.class).topics()) {
            for (var each : topic.partitions()) {
                found.put(
                        new Key(topic.name(), each.partitionIndex()),
                        new Outcome<>(each.errorCode(), null, each.lowWatermark()));
            }
        }
        return complete(offsets.keySet(), found, LogRequests::named);
    }

    private static Key named(PartitionRef partition) {
        return new Key(partition.topic(), partition.number());
    }

    private static Collection<List<PartitionRef>> byTopic(Collection<PartitionRef> partitions) {
        return partitions.stream()
                .collect(
                        Collectors.groupingBy(
                                PartitionRef::topic, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static <T> Map<PartitionRef, Outcome<T>> complete(
            Collection<PartitionRef> requested,
            Map<Key, Outcome<T>> found,
            Function<PartitionRef, Key> keys)
            throws IOException {
        Map<PartitionRef, Outcome<T>> outcomes = new LinkedHashMap<>();
        for (PartitionRef partition : requested) {
            Outcome<T> outcome = found.get(keys.apply(partition));
            if (outcome == null) {
                throw new IOException("the response omits " + partition);
            }
            outcomes.put(partition, outcome);
        }
        return outcomes;
    }
}
