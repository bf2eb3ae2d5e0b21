package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Delete;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Results;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponsePartition;
import org.apache.kafka.common.message.OffsetDeleteResponseData.OffsetDeleteResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** OffsetDelete 0 (KIP-496). */
final class OffsetDeleteHandler implements ApiHandler {

    private final GroupRequestRouter coordinator;
    private final Supplier<MetadataImage> image;

    OffsetDeleteHandler(GroupRequestRouter coordinator, Supplier<MetadataImage> image) {
        this.coordinator = coordinator;
        this.image = image;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.OFFSET_DELETE, 0, 0);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(OffsetDeleteRequestData.class);
        if (request.groupId().isEmpty()) {
            exchange.respond(
                    new OffsetDeleteResponseData().setErrorCode(Errors.INVALID_GROUP_ID.code()));
            return;
        }
        var response = new OffsetDeleteResponseData();
        List<TopicPartition> partitions = new ArrayList<>();
        List<OffsetDeleteResponsePartition> results = new ArrayList<>();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            var topicResult = new OffsetDeleteResponseTopic().setName(topic.name());
            response.topics().add(topicResult);
            for (OffsetDeleteRequestPartition partition : topic.partitions()) {
                var partitionResult =
                        new OffsetDeleteResponsePartition()
                                .setPartitionIndex(partition.partitionIndex());
                topicResult.partitions().add(partitionResult);
                if (image.get().partition(topic.name(), partition.partitionIndex()) == null) {
                    partitionResult.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
                } else {
                    partitions.add(new TopicPartition(topic.name(), partition.partitionIndex()));
                    results.add(partitionResult);
                }
            }
        }
        coordinator
                .route(new Delete(request.groupId(), partitions))
                .thenAccept(result -> exchange.respond(filled(response, results, result)));
    }

    private static OffsetDeleteResponseData filled(
            OffsetDeleteResponseData response,
            List<OffsetDeleteResponsePartition> results,
            CallResult<Results> result) {
        switch (result) {
            case CallResult.Failure<Results> rejected -> {
                return new OffsetDeleteResponseData()
                        .setErrorCode(ErrorTable.code(rejected.rejected().reason()));
            }
            case CallResult.Success<Results> given -> {
                for (int i = 0; i < results.size(); i++) {
                    Rejection rejection = given.value().rejections().get(i);
                    if (rejection != null) {
                        results.get(i).setErrorCode(ErrorTable.code(rejection.reason()));
                    }
                }
                return response;
            }
        }
    }
}
