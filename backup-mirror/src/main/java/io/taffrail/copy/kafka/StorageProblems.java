package io.taffrail.copy.kafka;

import io.taffrail.copy.run.CopyException;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.ErrorDetail;
import java.io.IOException;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a read for the broker's message about object storage, which Kafka's consumer discards.
 * Each method returns null if the leader has no such message, or does not respond.
 *
 * @param settings those of a Kafka client
 * @param host the leader of the partition
 */
public record StorageProblems(
        Properties settings, String host, int port, String topic, int partition) {
    // The first versions with tagged fields.
    private static final short FETCH = 12;
    private static final short LIST_OFFSETS = 6;

    private static final int WAIT_MS = 500;

    public @Nullable String atOffset(long offset) {
        var wanted =
                new FetchPartition()
                        .setPartition(partition)
                        .setFetchOffset(offset)
                        .setPartitionMaxBytes(1);
        var request =
                new FetchRequestData()
                        .setMaxWaitMs(WAIT_MS)
                        .setMinBytes(1)
                        .setTopics(
                                List.of(
                                        new FetchTopic()
                                                .setTopic(topic)
                                                .setPartitions(List.of(wanted))));
        return send(request, FETCH) instanceof FetchResponseData response
                        && !response.responses().isEmpty()
                ? ErrorDetail.of(response.responses().getFirst().partitions().getFirst())
                : null;
    }

    public @Nullable String atTime(long timestampMs) {
        var wanted =
                new ListOffsetsPartition().setPartitionIndex(partition).setTimestamp(timestampMs);
        var request =
                new ListOffsetsRequestData()
                        .setReplicaId(-1)
                        .setTopics(
                                List.of(
                                        new ListOffsetsTopic()
                                                .setName(topic)
                                                .setPartitions(List.of(wanted))));
        return send(request, LIST_OFFSETS) instanceof ListOffsetsResponseData response
                        && !response.topics().isEmpty()
                ? ErrorDetail.of(response.topics().getFirst().partitions().getFirst())
                : null;
    }

    private @Nullable ApiMessage send(ApiMessage request, short version) {
        try (var connections = new SocketConnections(settings, "taffrail-cli")) {
            return connections.send(new NodeAddress(host, port), request, version);
        } catch (IOException | CopyException e) {
            return null;
        }
    }
}
