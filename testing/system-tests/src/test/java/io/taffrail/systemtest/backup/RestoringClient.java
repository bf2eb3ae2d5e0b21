package io.taffrail.systemtest.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.wire.RestoredRecords;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** Sends batches that keep their offsets, as a restore or a mirror does. */
record RestoringClient(int port) {

    private static final short VERSION = 11;

    /** A batch with one record. */
    static ByteBuffer batch(long offset, long timestampMs, String key, String value) {
        var writer = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        writer.append(
                timestampMs,
                key.getBytes(UTF_8),
                value == null ? null : value.getBytes(UTF_8),
                List.of());
        ByteBuffer batch = writer.build();
        new BatchHeader().wrap(batch, batch.position()).baseOffset(offset);
        return batch;
    }

    static ByteBuffer joined(ByteBuffer... batches) {
        var all = ByteBuffer.allocate(Stream.of(batches).mapToInt(ByteBuffer::remaining).sum());
        Stream.of(batches).forEach(each -> all.put(each.duplicate()));
        return all.flip();
    }

    /**
     * One request, with the batches of each partition from 0 on. Returns the partitions' errors.
     */
    List<Errors> send(String topic, ByteBuffer... ofPartitions) throws IOException {
        List<PartitionProduceData> partitions = new ArrayList<>();
        for (ByteBuffer batches : ofPartitions) {
            partitions.add(
                    new PartitionProduceData()
                            .setIndex(partitions.size())
                            .setRecords(MemoryRecords.readableRecords(batches.duplicate())));
        }
        var data =
                RestoredRecords.in(
                        new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000));
        data.topicData().add(new TopicProduceData().setName(topic).setPartitionData(partitions));
        var header = new RequestHeader(ApiKeys.PRODUCE, VERSION, "test", 1);
        ByteBuffer request = new ProduceRequest(data, VERSION).serializeWithHeader(header);
        try (var socket = new Socket("127.0.0.1", port)) {
            var out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(request.remaining());
            out.write(
                    request.array(),
                    request.arrayOffset() + request.position(),
                    request.remaining());
            var in = new DataInputStream(socket.getInputStream());
            var response =
                    (ProduceResponse)
                            AbstractResponse.parseResponse(
                                    ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
            return response.data().responses().iterator().next().partitionResponses().stream()
                    .map(each -> Errors.forCode(each.errorCode()))
                    .toList();
        }
    }
}
