package io.taffrail.broker.api;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.RecordsDeleted;
import io.taffrail.kernel.config.DeletionProtection;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResultCollection;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResultCollection;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * DeleteRecords 0–2 (KIP-107): advances log start offsets, and responds when the in-sync replicas
 * have them on disk. Coordinators read their topics from the start, so clients cannot delete
 * records from those.
 */
final class DeleteRecordsHandler implements ApiHandler {

    private static final ApiRange RANGE = ApiRange.of(ApiKeys.DELETE_RECORDS, 0, 2);
    private static final long UNKNOWN = -1;

    private final Partitions partitions;
    private final Supplier<MetadataImage> images;

    DeleteRecordsHandler(Partitions partitions, Supplier<MetadataImage> images) {
        this.partitions = partitions;
        this.images = images;
    }

    @Override
    public ApiRange range() {
        return RANGE;
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(DeleteRecordsRequestData.class);
        var response =
                new DeleteRecordsResponseData()
                        .setTopics(
                                new DeleteRecordsTopicResultCollection(capacity(request.topics())));
        List<CompletableFuture<?>> results = new ArrayList<>();
        for (DeleteRecordsTopic topic : request.topics()) {
            var topicResult = new DeleteRecordsTopicResult().setName(topic.name());
            topicResult.setPartitions(
                    new DeleteRecordsPartitionResultCollection(capacity(topic.partitions())));
            response.topics().add(topicResult);
            for (DeleteRecordsPartition requested : topic.partitions()) {
                var result =
                        new DeleteRecordsPartitionResult()
                                .setPartitionIndex(requested.partitionIndex())
                                .setLowWatermark(UNKNOWN);
                topicResult.partitions().add(result);
                results.add(delete(exchange, result, topic.name(), requested, request.timeoutMs()));
            }
        }
        CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, failure) -> exchange.respond(response));
    }

    /**
     * Presizes Kafka's keyed collections, which resize early and take at least quadratic time to do
     * so.
     */
    private static int capacity(List<?> listed) {
        return listed.size() + 2;
    }

    private CompletableFuture<?> delete(
            Exchange exchange,
            DeleteRecordsPartitionResult result,
            String topic,
            DeleteRecordsPartition requested,
            int timeoutMs) {
        Partition partition = partitions.find(topic, requested.partitionIndex());
        if (partition == null) {
            result.setErrorCode(
                    ErrorTable.code(partitions.notFoundError(topic, requested.partitionIndex())));
            return CompletableFuture.completedFuture(null);
        }
        TopicImage image = images.get().topic(topic);
        // A copy of a companion starts where its original does.
        boolean isCopied =
                Companion.isReserved(topic)
                        && MirrorConfigs.isCopying(
                                images.get().configs(ConfigResource.topic(topic)))
                        && exchange.access().isUnlimited();
        if (StateTopics.contains(topic) || (image != null && image.internal() && !isCopied)) {
            result.setErrorCode(ErrorTable.code(ErrorCode.INVALID_TOPIC_EXCEPTION));
            return CompletableFuture.completedFuture(null);
        }
        // The mirror, which is a super user, makes the log start offset follow the source's.
        if ((MirrorConfigs.isMirrored(images.get(), topic) && !exchange.access().isUnlimited())
                || DeletionProtection.rejection(images.get(), topic) != null) {
            result.setErrorCode(ErrorTable.code(ErrorCode.POLICY_VIOLATION));
            return CompletableFuture.completedFuture(null);
        }
        return partition
                .deleteRecordsBefore(requested.offset(), timeoutMs)
                .thenAccept(outcome -> {
                    switch (outcome) {
                        case RecordsDeleted.Done done ->
                                result.setLowWatermark(done.logStartOffset());
                        case RecordsDeleted.Failed not ->
                                result.setErrorCode(ErrorTable.code(not.rejected().reason()));
                    }
                });
    }
}
