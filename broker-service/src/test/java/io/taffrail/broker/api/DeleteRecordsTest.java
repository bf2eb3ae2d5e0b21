package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.partition.LoneBroker;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which logs a client may delete records from, matching Kafka's behaviour. */
class DeleteRecordsTest {

    @TempDir Path root;

    private LoneBroker broker;

    @BeforeEach
    void tenRecords() throws Exception {
        broker = new LoneBroker(root);
        broker.append(10);
        broker.otherHasAll();
        broker.leadAlone();
    }

    @Test
    void theLogStartsAtTheRequestedOffset() throws Exception {
        assertThat(delete(4, broker.image()).lowWatermark()).isEqualTo(4);
        assertThat(delete(11, broker.image()).errorCode())
                .isEqualTo(Errors.OFFSET_OUT_OF_RANGE.code());
    }

    @Test
    void aTopicThatIsOnlyCompactedKeepsItsRecords() throws Exception {
        broker.set(TopicConfigs.CLEANUP_POLICY, "compact");
        assertThat(delete(4, broker.image()).errorCode()).isEqualTo(Errors.POLICY_VIOLATION.code());
        broker.set(TopicConfigs.CLEANUP_POLICY, "compact,delete");
        assertThat(delete(4, broker.image()).lowWatermark()).isEqualTo(4);
        broker.set(TopicConfigs.CLEANUP_POLICY, "");
        assertThat(delete(5, broker.image()).lowWatermark()).isEqualTo(5);
    }

    @Test
    void recordsOfCoordinatorTopicsCannotBeDeleted() throws Exception {
        var internal = new TopicImage(new UUID(0, 1), LoneBroker.TOPIC, true, List.of());
        MetadataImage image = MetadataImage.EMPTY.evolve(new TopicCreated(internal), 1);
        assertThat(delete(4, image).errorCode()).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION.code());
    }

    private DeleteRecordsPartitionResult delete(long before, MetadataImage image) throws Exception {
        var partition = new DeleteRecordsPartition().setPartitionIndex(0).setOffset(before);
        var topic =
                new DeleteRecordsTopic()
                        .setName(LoneBroker.TOPIC)
                        .setPartitions(List.of(partition));
        try (var handler =
                new OneHandler(new DeleteRecordsHandler(broker.partitions(), () -> image))) {
            var response =
                    handler.ask(
                            new DeleteRecordsRequestData().setTopics(List.of(topic)),
                            DeleteRecordsResponseData.class);
            return response.topics().iterator().next().partitions().iterator().next();
        }
    }
}
