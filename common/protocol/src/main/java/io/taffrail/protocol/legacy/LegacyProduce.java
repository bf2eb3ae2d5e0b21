package io.taffrail.protocol.legacy;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.MessageSetReader;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.Api;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Produce 0–2, translated to version 3. Message sets are up-converted to batches. Responses have no
 * timestamps in versions 0 and 1, and no throttle time in version 0.
 */
final class LegacyProduce implements ApiHandler {

    private static final short OLDEST = 3;

    /**
     * The limit for all message sets of a request, which are converted on the heap. Clients send
     * about 1 MB per request.
     */
    private static final int SETS_BYTES_MAX = 16 << 20;

    private final ApiHandler handler;
    private final Clock clock;

    LegacyProduce(ApiHandler handler, Clock clock) {
        this.handler = handler;
        this.clock = clock;
    }

    @Override
    public ApiRange range() {
        return new ApiRange(ApiKeys.PRODUCE.id, (short) 0, handler.range().max());
    }

    @Override
    public ApiMessage read(Api api, Readable in, short version) {
        return version < OLDEST ? readOld(in) : handler.read(api, in, version);
    }

    @Override
    public void handle(Exchange exchange) {
        if (exchange.version() >= OLDEST) {
            handler.handle(exchange);
            return;
        }
        var request = exchange.request(ProduceRequestData.class);
        List<RejectedPartition> rejected = convert(request);
        if (request.acks() == 0 && !rejected.isEmpty()) {
            exchange.closeConnection("a produce request with acks=0 failed");
            return;
        }
        handler.handle(
                exchange.translated(
                        OLDEST,
                        request,
                        result -> {
                            if (result == null) {
                                exchange.respondNothing();
                            } else {
                                var response = (ProduceResponseData) result;
                                rejected.forEach(each -> each.addTo(response));
                                exchange.respond(write(response, exchange.version()));
                            }
                        }));
    }

    /** A partition whose messages are rejected. */
    private record RejectedPartition(String topic, int partition, Errors error) {
        void addTo(ProduceResponseData response) {
            var responses = response.responses().find(topic, Uuid.ZERO_UUID);
            if (responses == null) {
                responses = new TopicProduceResponse().setName(topic);
                response.responses().add(responses);
            }
            responses
                    .partitionResponses()
                    .add(
                            new PartitionProduceResponse()
                                    .setIndex(partition)
                                    .setErrorCode(error.code())
                                    .setBaseOffset(-1));
        }
    }

    /**
     * Replaces message sets with batches. Partitions that cannot be converted are removed from the
     * request and returned.
     */
    private List<RejectedPartition> convert(ProduceRequestData request) {
        var reader = new MessageSetReader(SETS_BYTES_MAX);
        long nowMs = clock.nowMs();
        var rejected = new ArrayList<RejectedPartition>();
        for (var topic : request.topicData()) {
            topic.partitionData()
                    .removeIf(data -> {
                        boolean isSet =
                                data.records() instanceof MemoryRecords records
                                        && records.buffer().hasRemaining();
                        if (!isSet) {
                            return false;
                        }
                        ByteBuffer set = ((MemoryRecords) data.records()).buffer();
                        Errors error = Errors.MESSAGE_TOO_LARGE;
                        if (set.remaining() <= SETS_BYTES_MAX) {
                            try {
                                ByteBuffer batch = reader.toBatch(set, nowMs);
                                data.setRecords(MemoryRecords.readableRecords(batch));
                                return false;
                            } catch (CorruptBatchException corrupt) {
                                error =
                                        corrupt.isCodecMissing()
                                                ? Errors.UNSUPPORTED_COMPRESSION_TYPE
                                                : Errors.CORRUPT_MESSAGE;
                            }
                        }
                        return rejected.add(
                                new RejectedPartition(topic.name(), data.index(), error));
                    });
        }
        return rejected;
    }

    static LegacyResponse write(ProduceResponseData response, short version) {
        return LegacyResponse.of(
                ApiKeys.PRODUCE.id,
                out -> {
                    out.writeInt(response.responses().size());
                    for (TopicProduceResponse topic : response.responses()) {
                        LegacyResponse.writeString(out, topic.name());
                        out.writeInt(topic.partitionResponses().size());
                        for (PartitionProduceResponse partition : topic.partitionResponses()) {
                            write(out, partition, version);
                        }
                    }
                    if (version >= 1) {
                        out.writeInt(response.throttleTimeMs());
                    }
                });
    }

    private static void write(
            DataOutputStream out, PartitionProduceResponse partition, short version)
            throws IOException {
        out.writeInt(partition.index());
        out.writeShort(LegacyResponse.error(partition.errorCode()));
        out.writeLong(partition.baseOffset());
        if (version >= 2) {
            out.writeLong(partition.logAppendTimeMs());
        }
    }

    /** Reads the request as version 3, which adds a leading transactional id. */
    private static ProduceRequestData readOld(Readable in) {
        var request = new ProduceRequestData().setTransactionalId(null);
        request.setAcks(in.readShort()).setTimeoutMs(in.readInt());
        int topics = LegacyArray.length(in, "topic");
        for (int i = 0; i < topics; i++) {
            request.topicData().add(new TopicProduceData(in, OLDEST));
        }
        return request;
    }
}
