package io.taffrail.simulation.cluster;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** The Produce requests of simulated clients: one batch, with {@code acks=all}. */
public final class ProduceRequests {

    private static final int REPLICATION_MS = 1_000;

    private ProduceRequests() {}

    public static ProduceRequestData of(String topic, int partition, ByteBuffer batch) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(REPLICATION_MS);
        var data =
                new PartitionProduceData()
                        .setIndex(partition)
                        .setRecords(MemoryRecords.readableRecords(batch.duplicate()));
        request.topicData()
                .add(new TopicProduceData().setName(topic).setPartitionData(List.of(data)));
        return request;
    }

    public static PartitionProduceResponse resultOf(ProduceResponseData response) {
        return response.responses().iterator().next().partitionResponses().getFirst();
    }
}
