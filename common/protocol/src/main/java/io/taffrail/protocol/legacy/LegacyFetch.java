package io.taffrail.protocol.legacy;

import io.netty.buffer.Unpooled;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.MessageSetWriter;
import io.taffrail.protocol.records.MessageSetWriter.Messages;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.RegionRecords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetch 0–3, translated to version 4. Batches are down-converted to messages: magic 0 for versions
 * 0 and 1, and magic 1 from version 2. Conversion uses the heap, so these responses have a lower
 * size limit.
 *
 * <p>An old consumer resumes after the last message that it received. If the fetched data yields no
 * messages, as with transaction markers, it would repeat the same request forever. The fetch is
 * therefore retried from the offset after that data, for as long as the client would wait.
 */
final class LegacyFetch implements ApiHandler {

    private static final Logger LOG = LoggerFactory.getLogger(LegacyFetch.class);

    private static final short OLDEST = 4;
    private static final int RESPONSE_BYTES_MAX = 8 << 20;
    private static final int SHARE_BYTES_MIN = 64 << 10;
    private static final int FIRST_VERSION_WITH_MAX_BYTES = 3;

    /** Each network thread may hold a batch three times: stored, decompressed and converted. */
    static final int BATCH_BYTES_MAX =
            Math.clamp(
                    NodeMemory.OF_PROCESS.heapBytes() / 24, RESPONSE_BYTES_MAX, Integer.MAX_VALUE);

    private final ApiHandler handler;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    LegacyFetch(ApiHandler handler) {
        this.handler = handler;
    }

    @Override
    public ApiRange range() {
        return new ApiRange(ApiKeys.FETCH.id, (short) 0, handler.range().max());
    }

    @Override
    public ApiMessage read(Api api, Readable in, short version) {
        return version < OLDEST ? readOld(in, version) : handler.read(api, in, version);
    }

    @Override
    public void handle(Exchange exchange) {
        if (exchange.version() < OLDEST) {
            fetch(exchange, exchange.request(FetchRequestData.class));
        } else {
            handler.handle(exchange);
        }
    }

    private void fetch(Exchange exchange, FetchRequestData request) {
        handler.handle(
                exchange.translated(
                        OLDEST,
                        request,
                        result -> {
                            var response = (FetchResponseData) result;
                            if (response != null) {
                                onResponse(exchange, request, response);
                            }
                        }));
    }

    private void fetchAgain(Exchange exchange, FetchRequestData request) {
        if (exchange.isConnected()) {
            exchange.attempt(() -> fetch(exchange, request));
        }
    }

    private void onResponse(
            Exchange exchange, FetchRequestData request, FetchResponseData response) {
        if (exchange.isShortOfMemory()) {
            // Conversion copies the records. The client fetches them again, and waits for memory
            // then.
            response.responses()
                    .forEach(topic ->
                            topic.partitions()
                                    .forEach(data -> data.setRecords(MemoryRecords.EMPTY)));
        }
        var conversion = new Conversion(request, exchange.version());
        conversion.convert(response);
        if (conversion.hasAdvanced && !conversion.hasDataOrError) {
            // In a new task rather than recursively, because the skipped range may be long.
            exchange.executor().execute(() -> fetchAgain(exchange, request));
        } else {
            exchange.respond(write(response, exchange.version()));
        }
    }

    private record PartitionKey(String topic, int partition) {}

    /** The conversion of one response. */
    private final class Conversion {
        private final Map<PartitionKey, FetchPartition> requests = new HashMap<>();
        private final MessageSetWriter messages;
        private int remainingBytes;
        private boolean hasMessages;
        private boolean hasDataOrError;
        private boolean hasAdvanced;

        Conversion(FetchRequestData request, short version) {
            for (FetchTopic topic : request.topics()) {
                for (FetchPartition partition : topic.partitions()) {
                    requests.put(new PartitionKey(topic.topic(), partition.partition()), partition);
                }
            }
            this.messages = new MessageSetWriter(version < 2 ? 0 : 1, BATCH_BYTES_MAX);
            this.remainingBytes = request.maxBytes();
        }

        void convert(FetchResponseData response) {
            for (FetchableTopicResponse topic : response.responses()) {
                for (PartitionData data : topic.partitions()) {
                    FetchPartition requested =
                            requests.get(new PartitionKey(topic.topic(), data.partitionIndex()));
                    if (data.errorCode() == Errors.NONE.code() && requested != null) {
                        convert(topic.topic(), data, requested);
                    }
                    hasDataOrError |= data.errorCode() != Errors.NONE.code();
                }
            }
        }

        private void convert(String topic, PartitionData data, FetchPartition requested) {
            // Only a single batch exceeds the size of a response.
            if (data.records() != null && data.records().sizeInBytes() > BATCH_BYTES_MAX) {
                rejectAsTooLarge(topic, data, requested);
                return;
            }
            try {
                Messages converted =
                        messages.write(
                                bytes(data.records()),
                                requested.fetchOffset(),
                                Math.min(remainingBytes, requested.partitionMaxBytes()),
                                !hasMessages);
                int convertedBytes = converted.bytes().remaining();
                remainingBytes = Math.max(0, remainingBytes - convertedBytes);
                hasMessages |= convertedBytes > 0;
                hasDataOrError |= convertedBytes > 0;
                data.setRecords(MemoryRecords.readableRecords(converted.bytes()));
                if (converted.nextOffset() > requested.fetchOffset()) {
                    hasAdvanced = true;
                    requested.setFetchOffset(converted.nextOffset());
                }
            } catch (CorruptBatchException unreadable) {
                if (unreadable.isTooLarge()) {
                    rejectAsTooLarge(topic, data, requested);
                } else {
                    Errors error =
                            unreadable.isCodecMissing()
                                    ? Errors.UNSUPPORTED_COMPRESSION_TYPE
                                    : Errors.CORRUPT_MESSAGE;
                    data.setErrorCode(error.code()).setRecords(MemoryRecords.EMPTY);
                }
            }
        }
    }

    /** The response has no error message field. The client retries, so this is logged only once. */
    private void rejectAsTooLarge(String topic, PartitionData data, FetchPartition requested) {
        if (hasWarned.compareAndSet(false, true)) {
            LOG.warn(
                    "cannot convert offset {} of {}-{} for a consumer that uses Fetch v0 to v3: its batch or record exceeds {} bytes; upgrade the consumer, or increase TAFFRAIL_HEAP",
                    requested.fetchOffset(),
                    topic,
                    data.partitionIndex(),
                    BATCH_BYTES_MAX);
        }
        data.setErrorCode(Errors.MESSAGE_TOO_LARGE.code()).setRecords(MemoryRecords.EMPTY);
    }

    /** The batches, read from their file if they are not in memory. */
    private static ByteBuffer bytes(@Nullable BaseRecords records) {
        if (records instanceof RegionRecords region) {
            ByteBuffer bytes = ByteBuffer.allocate(region.sizeInBytes());
            try {
                region.copyTo(Unpooled.wrappedBuffer(bytes).clear(), 0, region.sizeInBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return bytes;
        }
        return records instanceof MemoryRecords memory
                ? memory.buffer()
                : MemoryRecords.EMPTY.buffer();
    }

    static LegacyResponse write(FetchResponseData response, short version) {
        return LegacyResponse.of(
                ApiKeys.FETCH.id,
                out -> {
                    if (version >= 1) {
                        out.writeInt(response.throttleTimeMs());
                    }
                    out.writeInt(response.responses().size());
                    for (FetchableTopicResponse topic : response.responses()) {
                        LegacyResponse.writeString(out, topic.topic());
                        out.writeInt(topic.partitions().size());
                        for (PartitionData data : topic.partitions()) {
                            out.writeInt(data.partitionIndex());
                            out.writeShort(LegacyResponse.error(data.errorCode()));
                            out.writeLong(data.highWatermark());
                            ByteBuffer set = bytes(data.records());
                            out.writeInt(set.remaining());
                            out.write(
                                    set.array(),
                                    set.arrayOffset() + set.position(),
                                    set.remaining());
                        }
                    }
                });
    }

    /**
     * Reads the request as version 4, which adds the isolation level. Before version 3 a response
     * has no total size limit and clients do not rotate their partitions, so each partition gets an
     * equal share of the broker's limit.
     */
    static FetchRequestData readOld(Readable in, short version) {
        in.readInt(); // The replica id is ignored, because Taffrail's followers do not use
        // these versions.
        var request = new FetchRequestData().setReplicaId(-1);
        request.setMaxWaitMs(in.readInt()).setMinBytes(in.readInt());
        int requestedBytes =
                version >= FIRST_VERSION_WITH_MAX_BYTES ? in.readInt() : RESPONSE_BYTES_MAX;
        request.setMaxBytes(Math.max(0, Math.min(requestedBytes, RESPONSE_BYTES_MAX)));
        int topics = LegacyArray.length(in, "topic");
        int partitions = 0;
        for (int i = 0; i < topics; i++) {
            var topic = new FetchTopic(in, OLDEST);
            partitions += topic.partitions().size();
            request.topics().add(topic);
        }
        if (version < FIRST_VERSION_WITH_MAX_BYTES) {
            share(request, Math.max(SHARE_BYTES_MIN, RESPONSE_BYTES_MAX / Math.max(1, partitions)));
        }
        return request;
    }

    private static void share(FetchRequestData request, int bytesMax) {
        // One partition with a backlog could otherwise never reach the minimum.
        request.setMinBytes(Math.min(bytesMax, request.minBytes()));
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition partition : topic.partitions()) {
                partition.setPartitionMaxBytes(Math.min(bytesMax, partition.partitionMaxBytes()));
            }
        }
    }
}
