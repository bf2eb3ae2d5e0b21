package io.taffrail.copy.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Leader;
import io.taffrail.copy.kafka.LogRequests.Written;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Responses of Kafka that Taffrail's brokers, and so the simulation, do not give. */
class CopyStepTest {

    private static final NodeAddress BROKER = new NodeAddress("broker", 1);
    private static final UUID TOPIC_ID = new UUID(0, 1);

    private static final SimpleRecord RECORD = new SimpleRecord(1, new byte[1], new byte[1]);

    private final Map<Integer, MemoryRecords> written = new HashMap<>();

    /** The response to a fetch of one partition, if it is not the same as among others. */
    private Function<FetchPartition, FetchResponseData.PartitionData> alone;

    private long localStartOffset;

    /** A partition, with the result of its last step. */
    private static final class Item {
        final PartitionRef partition;
        final boolean isCompacted;
        CopyPosition position;
        CopyStep.Result result;

        Item(int number, boolean isCompacted, CopyPosition position) {
            this.partition = new PartitionRef(TOPIC_ID, "topic", number);
            this.isCompacted = isCompacted;
            this.position = position;
        }

        CopyStep.Claim claim() {
            var leader = new Leader(BROKER, 0);
            var route = new PartitionCopy.Route(partition, leader, leader);
            return new CopyStep.Claim(
                    0,
                    partition,
                    route,
                    isCompacted,
                    true,
                    position,
                    new Moment(1, 1),
                    Long.MAX_VALUE);
        }

        void take(CopyStep.Result next) {
            result = next;
            position = next.position();
        }
    }

    @Test
    void aRestartedSourceWithALowerStableOffsetHasNotLostRecords() {
        Item item = item(0, false, 10);

        step(_ -> response(4, 4), item);
        assertThat(item.position.phase()).isEqualTo(CopyPosition.Phase.PROBING);
        step(_ -> response(4, 4), item);
        assertThat(item.position.phase()).isEqualTo(CopyPosition.Phase.CONFIRMING);
        step(_ -> response(10, 10), item);

        assertThat(item.position.problem()).isNull();
        assertThat(item.position.offset()).isEqualTo(10);
        assertThat(written).isEmpty();
    }

    @Test
    void aTieredPartitionThatReturnsNothingYetIsNotSkipped() {
        Item item = item(0, false, 10);

        step(_ -> response(500, 500), item);

        assertThat(item.position.offset()).isEqualTo(10);
        assertThat(item.position.reached()).isNull();
        assertThat(item.result.mayContinue()).isFalse();
    }

    @Test
    void aCompactedTailIsSkippedOnlyIfTheResponseHadRoomForIt() {
        Item[] items = {item(0, true, 10), item(1, true, 10), item(2, true, 10)};
        var records =
                MemoryRecords.withRecords(
                        10, Compression.NONE, 0, new SimpleRecord(new byte[1], new byte[1]));

        step(
                read ->
                        response(15, 15)
                                .setRecords(read.partition() == 1 ? records : MemoryRecords.EMPTY),
                items);

        assertThat(items).extracting(item -> item.position.offset()).containsExactly(15L, 11L, 10L);
        assertThat(items[0].result.hasSeenCompaction()).isTrue();
        assertThat(items[2].result.mayContinue()).isTrue();
    }

    @Test
    void aPartitionAfterAnEmptyRemoteReadIsNotTakenForAHole() {
        Item[] items = {item(0, false, 10), item(1, true, 10)};
        alone = _ -> response(15, 15).setRecords(batch(10, 0, RECORD));

        step(_ -> response(15, 15), items);

        assertThat(written).isEmpty();
        assertThat(items[1].position.reached()).isNull();
        assertThat(items).extracting(item -> item.result.isServed()).containsExactly(true, false);
    }

    @Test
    void aThrottledFetchDoesNotConfirmAHole() {
        alone = _ -> null;

        step(_ -> response(15, 15), item(0, false, 10), item(1, true, 10));

        assertThat(written).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10, 15", "11, 10"})
    void onlyLocalOffsetsCanBeAHole(long localStart, long copiedOffset) {
        Item item = item(0, true, 10);
        localStartOffset = localStart;

        step(_ -> response(15, 15), item);

        assertThat(item.position.offset()).isEqualTo(copiedOffset);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void theLastRecordMustHaveItsEpochAlsoInALongerBatch(int epoch, boolean hasDiverged) {
        Item item = restarted(true, 1);

        step(_ -> response(12, 12).setRecords(batch(9, epoch, RECORD, RECORD, RECORD)), item);

        assertThat(item.position.hasDiverged()).isEqualTo(hasDiverged);
        assertThat(item.position.offset()).isEqualTo(hasDiverged ? 10 : 12);
        assertThat(item.result.hasSeenCompaction()).isFalse();
    }

    @Test
    void anAbortedBatchInPlaceOfACopiedRecordIsNotTakenForCompaction() {
        Item item = restarted(true, CopyPosition.UNKNOWN);
        var records =
                MemoryRecords.withTransactionalRecords(
                        9, Compression.NONE, 7, (short) 0, 0, 2, RECORD, RECORD);
        var aborted = new FetchResponseData.AbortedTransaction().setProducerId(7).setFirstOffset(9);

        step(
                _ -> response(12, 12).setRecords(records).setAbortedTransactions(List.of(aborted)),
                item);

        assertThat(item.position.hasDiverged()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, 10, false", "true, 9, true", "false, 10, true"})
    void aReplicaMayLackAnEpochOnlyIfCompactionCanHaveRemovedIt(
            boolean isCompacted, long nextEpochOffset, boolean hasDiverged) {
        Item item = restarted(isCompacted, 1);
        var earlier =
                new FetchResponseData.EpochEndOffset().setEpoch(0).setEndOffset(nextEpochOffset);
        Function<FetchPartition, FetchResponseData.PartitionData> source =
                read ->
                        read.lastFetchedEpoch() == 1
                                ? response(11, 11).setDivergingEpoch(earlier)
                                : response(11, 11).setRecords(batch(10, 2, RECORD));

        step(source, item);
        assertThat(item.result.hasSeenCompaction()).isEqualTo(!hasDiverged);
        step(source, item);

        assertThat(item.position.hasDiverged()).isEqualTo(hasDiverged);
        assertThat(item.position.offset()).isEqualTo(hasDiverged ? 10 : 11);
    }

    @Test
    void compactedOffsetsOfKafkaAreNoticedWhateverTheTopicsPolicyIsNow() {
        Item item = item(0, false, 10);

        step(_ -> response(13, 13).setRecords(batch(12, 0, RECORD)), item);

        assertThat(item.result.hasSeenCompaction()).isTrue();
    }

    private static MemoryRecords batch(long offset, int epoch, SimpleRecord... records) {
        return MemoryRecords.withRecords(offset, Compression.NONE, epoch, records);
    }

    /** The target ends with a record at offset 9, which has not been compared yet. */
    private static Item restarted(boolean isCompacted, int lastEpoch) {
        var earlier = new MirrorStatus.Partition(10, 10, 0, lastEpoch, 0, null);
        return new Item(0, isCompacted, CopyPosition.of(earlier).located(new Written(0, 10)));
    }

    private static FetchResponseData.PartitionData response(long stableOffset, long highWatermark) {
        return new FetchResponseData.PartitionData()
                .setLastStableOffset(stableOffset)
                .setHighWatermark(highWatermark)
                .setLogStartOffset(0);
    }

    private static Item item(int number, boolean isCompacted, long offset) {
        CopyPosition located =
                CopyPosition.of(MirrorStatus.Partition.NOT_KNOWN).located(new Written(0, offset));
        return new Item(number, isCompacted, located.advanced(Chunk.emptyUpTo(offset), offset));
    }

    private void step(
            Function<FetchPartition, FetchResponseData.PartitionData> source, Item... items) {
        Connections from =
                broker(request ->
                        switch (request) {
                            case FetchRequestData fetch ->
                                    fetch(
                                            fetch,
                                            alone != null
                                                            && fetch.topics()
                                                                            .getFirst()
                                                                            .partitions()
                                                                            .size()
                                                                    == 1
                                                    ? alone
                                                    : source);
                            case ListOffsetsRequestData list -> localStart(list);
                            default -> versions();
                        });
        Connections to =
                broker(request ->
                        switch (request) {
                            case FetchRequestData fetch ->
                                    fetch(
                                            fetch,
                                            _ -> response(10, 10).setRecords(batch(9, 0, RECORD)));
                            case ProduceRequestData produce -> write(produce);
                            default -> versions();
                        });
        new CopyStep(
                        Clusters.of(from, to, Run.inRealTime(Limits.of(1, 0, 0)), _ -> {}),
                        Stream.of(items).map(Item::claim).toList())
                .run(results ->
                        results.forEach(each -> items[each.claim().target().number()].take(each)));
        assertThat(items).allSatisfy(item -> assertThat(item.result.failure()).isNull());
    }

    private static Connections broker(UnaryOperator<ApiMessage> responses) {
        return new Connections() {
            @Override
            public List<NodeAddress> bootstrapServers() {
                return List.of(BROKER);
            }

            @Override
            public ApiMessage send(NodeAddress node, ApiMessage request, short version) {
                return responses.apply(request);
            }
        };
    }

    private static ApiMessage versions() {
        var response = new ApiVersionsResponseData();
        for (ApiKeys api : List.of(ApiKeys.FETCH, ApiKeys.LIST_OFFSETS)) {
            response.apiKeys()
                    .add(
                            new ApiVersionsResponseData.ApiVersion()
                                    .setApiKey(api.id)
                                    .setMaxVersion(api.latestVersion()));
        }
        return response;
    }

    private ApiMessage localStart(ListOffsetsRequestData request) {
        var wanted = request.topics().getFirst().partitions().getFirst();
        assertThat(wanted.timestamp()).isEqualTo(ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP);
        var partition =
                new ListOffsetsResponseData.ListOffsetsPartitionResponse()
                        .setPartitionIndex(wanted.partitionIndex())
                        .setOffset(localStartOffset);
        return new ListOffsetsResponseData()
                .setTopics(
                        List.of(
                                new ListOffsetsResponseData.ListOffsetsTopicResponse()
                                        .setName("topic")
                                        .setPartitions(List.of(partition))));
    }

    /** A null omits the partition, as a throttled response does. */
    private static ApiMessage fetch(
            FetchRequestData request,
            Function<FetchPartition, FetchResponseData.PartitionData> log) {
        var topic =
                new FetchResponseData.FetchableTopicResponse().setTopicId(WireIds.wire(TOPIC_ID));
        for (FetchPartition each : request.topics().getFirst().partitions()) {
            FetchResponseData.PartitionData data = log.apply(each);
            if (data != null) {
                topic.partitions().add(data.setPartitionIndex(each.partition()));
            }
        }
        return new FetchResponseData().setResponses(List.of(topic));
    }

    private ApiMessage write(ProduceRequestData request) {
        var topic =
                new ProduceResponseData.TopicProduceResponse().setTopicId(WireIds.wire(TOPIC_ID));
        for (var each : request.topicData().iterator().next().partitionData()) {
            var records = (MemoryRecords) each.records();
            written.put(each.index(), records);
            topic.partitionResponses()
                    .add(
                            new ProduceResponseData.PartitionProduceResponse()
                                    .setIndex(each.index())
                                    .setBaseOffset(
                                            records.lastBatch()
                                                    .map(last -> last.nextOffset())
                                                    .orElse(10L)));
        }
        var response = new ProduceResponseData();
        response.responses().add(topic);
        return response;
    }
}
