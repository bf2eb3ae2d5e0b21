package io.taffrail.backup.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.backup.kafka.Connections;
import io.taffrail.backup.kafka.Leader;
import io.taffrail.backup.kafka.LogRequests.Written;
import io.taffrail.backup.kafka.PartitionRef;
import io.taffrail.backup.run.Limits;
import io.taffrail.backup.run.Run;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.NodeAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** Responses of Kafka that Taffrail's brokers, and so the simulation, do not give. */
class CopyStepTest {

    private static final NodeAddress BROKER = new NodeAddress("broker", 1);
    private static final UUID TOPIC_ID = new UUID(0, 1);

    private final Map<Integer, MemoryRecords> written = new HashMap<>();

    @Test
    void aRestartedSourceWithALowerStableOffsetHasNotLostRecords() {
        CopyStep.Item item = item(0, false, 10);

        step(_ -> response(4, 4), item);
        step(_ -> response(4, 4), item);
        step(_ -> response(10, 10), item);

        assertThat(item.position.problem).isNull();
        assertThat(item.position.offset).isEqualTo(10);
        assertThat(written).isEmpty();
    }

    @Test
    void aTieredPartitionThatReturnsNothingYetIsNotSkipped() {
        CopyStep.Item item = item(0, false, 10);

        step(_ -> response(500, 500), item);

        assertThat(item.position.offset).isEqualTo(10);
        assertThat(item.position.reachedMs).isNegative();
        assertThat(item.mayContinue).isFalse();
    }

    @Test
    void aCompactedTailIsSkippedOnlyIfTheResponseHadRoomForIt() {
        CopyStep.Item[] items = {item(0, true, 10), item(1, true, 10), item(2, true, 10)};
        var records =
                MemoryRecords.withRecords(
                        10, Compression.NONE, 0, new SimpleRecord(new byte[1], new byte[1]));

        step(
                number -> response(15, 15).setRecords(number == 1 ? records : MemoryRecords.EMPTY),
                items);

        assertThat(items).extracting(item -> item.position.offset).containsExactly(15L, 11L, 10L);
        assertThat(items[0].hasSeenCompaction).isTrue();
        assertThat(items[2].mayContinue).isTrue();
    }

    private static FetchResponseData.PartitionData response(long stableOffset, long highWatermark) {
        return new FetchResponseData.PartitionData()
                .setLastStableOffset(stableOffset)
                .setHighWatermark(highWatermark)
                .setLogStartOffset(0);
    }

    private static CopyStep.Item item(int number, boolean isCompacted, long offset) {
        var partition = new PartitionRef(TOPIC_ID, "topic", number);
        var position = new CopyPosition();
        position.onLocated(new Written(0, offset));
        position.isConfirmed = true;
        var leader = new Leader(BROKER, 0);
        return new CopyStep.Item(
                partition,
                new PartitionCopy.Route(partition, leader, leader),
                isCompacted,
                true,
                position,
                1);
    }

    private void step(
            Function<Integer, FetchResponseData.PartitionData> source, CopyStep.Item... items) {
        var broker =
                new Connections() {
                    @Override
                    public List<NodeAddress> bootstrapServers() {
                        return List.of(BROKER);
                    }

                    @Override
                    public ApiMessage send(NodeAddress node, ApiMessage request, short version) {
                        return switch (request) {
                            case FetchRequestData fetch -> fetch(fetch, source);
                            case ProduceRequestData produce -> write(produce);
                            default -> versions();
                        };
                    }
                };
        new CopyStep(
                        Clusters.of(broker, broker, Run.inRealTime(Limits.of(1, 0, 0)), _ -> {}),
                        List.of(items))
                .run(_ -> {});
        assertThat(items).allSatisfy(item -> assertThat(item.failure).isNull());
    }

    private static ApiMessage versions() {
        var response = new ApiVersionsResponseData();
        response.apiKeys()
                .add(
                        new ApiVersionsResponseData.ApiVersion()
                                .setApiKey(ApiKeys.FETCH.id)
                                .setMaxVersion((short) 15));
        return response;
    }

    private static ApiMessage fetch(
            FetchRequestData request, Function<Integer, FetchResponseData.PartitionData> source) {
        var topic =
                new FetchResponseData.FetchableTopicResponse().setTopicId(WireIds.wire(TOPIC_ID));
        request.topics()
                .getFirst()
                .partitions()
                .forEach(each ->
                        topic.partitions()
                                .add(
                                        source.apply(each.partition())
                                                .setPartitionIndex(each.partition())));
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
                                    .setBaseOffset(records.lastBatch().orElseThrow().nextOffset()));
        }
        var response = new ProduceResponseData();
        response.responses().add(topic);
        return response;
    }
}
