package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.partition.LoneBroker;
import io.taffrail.broker.partition.TopicSchemas;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ListOffsets after an election or a pause. */
class ListOffsetsTest {

    private static final long LATEST = -1;

    @TempDir Path root;

    @Test
    void eachVersionGetsACodeThatItsClientsKnow() throws Exception {
        var broker = new LoneBroker(root);
        broker.elect(LoneBroker.OTHER);
        broker.otherSends(3, 0);
        broker.elect(LoneBroker.ID);
        try (var handler = new OneHandler(new ListOffsetsHandler(broker.partitions()))) {
            for (short version = 1; version <= 4; version++) {
                assertThat(ask(handler, version)).isEqualTo(Errors.LEADER_NOT_AVAILABLE);
            }
            assertThat(ask(handler, (short) 5)).isEqualTo(Errors.OFFSET_NOT_AVAILABLE);
            broker.otherHasAll();
            assertThat(ask(handler, (short) 1)).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void aPausedBrokerConfirmsNoCoordinatorUntilItsMetadataIsCurrent() throws Exception {
        String topic = CoordinatedTopics.CONSUMER_OFFSETS;
        var broker = new LoneBroker(root, topic, TopicSchemas.NONE);
        broker.otherHasAll();
        try (var handler = new OneHandler(new ListOffsetsHandler(broker.partitions()))) {
            broker.resume();
            assertThat(ask(handler, topic, (short) 5)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);

            broker.refreshMetadata();
            assertThat(ask(handler, topic, (short) 5)).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void theStableOffsetIsUnavailableWhileTheProducersAreNotKnown() throws Exception {
        var broker = new LoneBroker(root);
        broker.elect(LoneBroker.OTHER);
        broker.otherSends(3, 3);
        broker.otherSends(3, 3);
        broker.truncateWithoutDescriptors(3);
        broker.elect(LoneBroker.ID);
        broker.otherHasAll();

        try (var handler = new OneHandler(new ListOffsetsHandler(broker.partitions()))) {
            assertThat(broker.partition().view().isHighWatermarkCurrent())
                    .as("fetches and queues know the end")
                    .isFalse();
            assertThat(ask(handler, LoneBroker.TOPIC, (short) 5, IsolationLevel.READ_COMMITTED))
                    .isEqualTo(Errors.OFFSET_NOT_AVAILABLE);

            broker.freeDescriptors();
            assertThat(ask(handler, LoneBroker.TOPIC, (short) 5, IsolationLevel.READ_COMMITTED))
                    .isEqualTo(Errors.NONE);
        }
    }

    @Test
    void onlyTheDebuggingReplicaSeesUnreplicatedRecords() throws Exception {
        var broker = new LoneBroker(root);
        broker.otherHasAll();
        broker.append(3);
        var partition = new ListOffsetsPartition().setTimestamp(LATEST);
        var topic =
                new ListOffsetsTopic().setName(LoneBroker.TOPIC).setPartitions(List.of(partition));
        try (var handler = new OneHandler(new ListOffsetsHandler(broker.partitions()))) {
            for (int replica : new int[] {-1, -2}) {
                var request =
                        new ListOffsetsRequestData()
                                .setReplicaId(replica)
                                .setTopics(List.of(topic));
                var response =
                        handler.askExactly(request, (short) 5, ListOffsetsResponseData.class);
                assertThat(response.topics().getFirst().partitions().getFirst().offset())
                        .isEqualTo(replica == -2 ? 3 : 0);
            }
        }
    }

    private static Errors ask(OneHandler handler, short version) throws Exception {
        return ask(handler, LoneBroker.TOPIC, version);
    }

    private static Errors ask(OneHandler handler, String name, short version) throws Exception {
        return ask(handler, name, version, IsolationLevel.READ_UNCOMMITTED);
    }

    private static Errors ask(
            OneHandler handler, String name, short version, IsolationLevel isolation)
            throws Exception {
        var partition = new ListOffsetsPartition().setPartitionIndex(0).setTimestamp(LATEST);
        var topic = new ListOffsetsTopic().setName(name).setPartitions(List.of(partition));
        var response =
                handler.askExactly(
                        new ListOffsetsRequestData()
                                .setIsolationLevel(isolation.id())
                                .setTopics(List.of(topic)),
                        version,
                        ListOffsetsResponseData.class);
        return Errors.forCode(response.topics().getFirst().partitions().getFirst().errorCode());
    }
}
