package io.taffrail.bench.capacity;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Time;

/** Requests as Kafka's library encodes them, in versions whose responses have a fixed layout. */
final class EncodedRequests {
    // Positions in a record batch.
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final int PRODUCER_ID_AT = 43;
    private static final int EPOCH_AT = 51;
    private static final int SEQUENCE_AT = 53;

    private EncodedRequests() {}

    static MemoryRecords batch(CapacityLoad load) {
        var random = new SplittableRandom(1);
        var records = new SimpleRecord[load.records];
        for (int i = 0; i < records.length; i++) {
            var value = new byte[load.recordBytes];
            random.nextBytes(value);
            records[i] = new SimpleRecord(Time.SYSTEM.milliseconds(), value);
        }
        return MemoryRecords.withRecords(Compression.NONE, records);
    }

    /** The batch is at the end of the frame. */
    static ByteBuffer produce(String topic, int partition, MemoryRecords batch) {
        var data =
                new ProduceRequestData.PartitionProduceData().setIndex(partition).setRecords(batch);
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        request.topicData()
                .add(
                        new ProduceRequestData.TopicProduceData()
                                .setName(topic)
                                .setPartitionData(List.of(data)));
        return frame(request, 7);
    }

    /** The position of the partition's error code in a response, including the size prefix. */
    static int produceErrorAt(String topic) {
        return 22 + topic.length();
    }

    static void identify(ByteBuffer frame, int batchBytes, long producerId, int sequence) {
        int at = frame.limit() - batchBytes;
        frame.putLong(at + PRODUCER_ID_AT, producerId)
                .putShort(at + EPOCH_AT, (short) 0)
                .putInt(at + SEQUENCE_AT, sequence);
        var crc = new CRC32C();
        crc.update(frame.slice(at + ATTRIBUTES_AT, batchBytes - ATTRIBUTES_AT));
        frame.putInt(at + CRC_AT, (int) crc.getValue());
    }

    static ByteBuffer fetch(String topic, int partition, long offset, int bytes) {
        var requested =
                new FetchRequestData.FetchPartition()
                        .setPartition(partition)
                        .setFetchOffset(offset)
                        .setPartitionMaxBytes(bytes);
        var request = new FetchRequestData().setMinBytes(1).setMaxWaitMs(500);
        request.topics()
                .add(
                        new FetchRequestData.FetchTopic()
                                .setTopic(topic)
                                .setPartitions(List.of(requested)));
        return frame(request, 11);
    }

    static int fetchErrorAt(String topic) {
        return 32 + topic.length();
    }

    static ByteBuffer initProducerId() {
        return frame(new InitProducerIdRequestData().setTransactionalId(null), 1);
    }

    private static ByteBuffer frame(ApiMessage request, int version) {
        var header =
                new RequestHeaderData()
                        .setRequestApiKey(request.apiKey())
                        .setRequestApiVersion((short) version)
                        .setClientId("capacity");
        short headerVersion = ApiKeys.forId(request.apiKey()).requestHeaderVersion((short) version);
        ByteBuffer bytes = RequestUtils.serialize(header, headerVersion, request, (short) version);
        return ByteBuffer.allocateDirect(Integer.BYTES + bytes.remaining())
                .putInt(bytes.remaining())
                .put(bytes)
                .flip();
    }
}
