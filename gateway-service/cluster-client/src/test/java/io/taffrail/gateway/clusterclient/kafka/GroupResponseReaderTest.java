package io.taffrail.gateway.clusterclient.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class GroupResponseReaderTest {

    @Test
    void onlyTheAssignmentOfAConsumerHasPartitions() {
        byte[] assignment =
                Utils.toArray(
                        ConsumerProtocol.serializeAssignment(
                                new Assignment(List.of(new TopicPartition("orders", 0)))));

        assertThat(GroupResponseReader.assigned("consumer", assignment)).hasSize(1);
        assertThat(GroupResponseReader.assigned("connect", assignment)).isEmpty();
    }

    @Test
    void aMalformedAssignmentDoesNotFailTheDescription() {
        byte[] nameBeyondTheEnd = {0, 0, 0, 0, 0, 1, 99, 111, 0};

        assertThat(GroupResponseReader.assigned("consumer", nameBeyondTheEnd)).isEmpty();
    }
}
