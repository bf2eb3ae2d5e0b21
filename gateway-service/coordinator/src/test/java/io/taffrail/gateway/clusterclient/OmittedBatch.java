package io.taffrail.gateway.clusterclient;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Removes the offsets of one batch from fetches. */
record OmittedBatch(Uuid topicId, int partition, long startOffset, long endOffset)
        implements Interceptor<FetchRequestData> {

    @Override
    public CompletableFuture<ApiMessage> send(
            FetchRequestData request, Supplier<CompletableFuture<ApiMessage>> onward) {
        request.topics().stream()
                .filter(topic -> topic.topicId().equals(topicId))
                .flatMap(topic -> topic.partitions().stream())
                .filter(each -> each.partition() == partition && isOmitted(each.fetchOffset()))
                .forEach(each -> each.setFetchOffset(endOffset));
        return onward.get()
                .thenApply(response -> {
                    ((FetchResponseData) response)
                            .responses().stream()
                                    .filter(topic -> topic.topicId().equals(topicId))
                                    .flatMap(topic -> topic.partitions().stream())
                                    .filter(each ->
                                            each.partitionIndex() == partition
                                                    && each.records() != null)
                                    .forEach(each ->
                                            each.setRecords(
                                                    without((MemoryRecords) each.records())));
                    return response;
                });
    }

    private boolean isOmitted(long offset) {
        return offset >= startOffset && offset < endOffset;
    }

    private MemoryRecords without(MemoryRecords records) {
        ByteBuffer kept = ByteBuffer.allocate(records.sizeInBytes());
        for (var batch : records.batches()) {
            if (!isOmitted(batch.baseOffset())) {
                batch.writeTo(kept);
            }
        }
        return MemoryRecords.readableRecords(kept.flip());
    }
}
