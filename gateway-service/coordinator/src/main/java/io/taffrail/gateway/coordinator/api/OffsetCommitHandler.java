package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Commit;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Offset;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Results;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * OffsetCommit 2–10 (KIP-211 retention, KIP-320 leader epochs, KIP-345 instances, KIP-848 member
 * epochs, version 10 topic ids). An unknown topic is rejected without affecting the others.
 */
final class OffsetCommitHandler implements ApiHandler {

    private static final int TOPIC_IDS_FROM = 10;
    private static final int GROUP_ID_NOT_FOUND_FROM = 9;

    private final GroupRequestRouter coordinator;
    private final Supplier<MetadataImage> image;

    OffsetCommitHandler(GroupRequestRouter coordinator, Supplier<MetadataImage> image) {
        this.coordinator = coordinator;
        this.image = image;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.OFFSET_COMMIT, 2, 10);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(OffsetCommitRequestData.class);
        var response = new OffsetCommitResponseData();
        List<Offset> offsets = new ArrayList<>();
        List<OffsetCommitResponsePartition> results = new ArrayList<>();
        boolean byId = exchange.version() >= TOPIC_IDS_FROM;
        for (OffsetCommitRequestTopic topic : request.topics()) {
            var topicResult =
                    new OffsetCommitResponseTopic()
                            .setName(topic.name())
                            .setTopicId(topic.topicId());
            response.topics().add(topicResult);
            TopicImage known =
                    byId
                            ? image.get().topic(WireIds.java(topic.topicId()))
                            : image.get().topic(topic.name());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                var partitionResult =
                        new OffsetCommitResponsePartition()
                                .setPartitionIndex(partition.partitionIndex());
                topicResult.partitions().add(partitionResult);
                if (known == null || known.partition(partition.partitionIndex()) == null) {
                    partitionResult.setErrorCode(ErrorTable.code(notFoundError(known, byId)));
                } else {
                    results.add(partitionResult);
                    offsets.add(offset(known, partition));
                }
            }
        }
        boolean needsCoordinator = !offsets.isEmpty() || request.topics().isEmpty();
        if (!needsCoordinator) {
            exchange.respond(response);
            return;
        }
        coordinator
                .submitInOrder(commit(request, exchange.version(), offsets), exchange.sentAfterNs())
                .thenAccept(result -> {
                    fill(results, result);
                    if (isNotCoordinator(result)) {
                        // Other requests in flight on this connection may be overtaken by those on
                        // a new one; see OwnershipPeriod.
                        exchange.respondLast(response);
                    } else {
                        exchange.respond(response);
                    }
                });
    }

    private static boolean isNotCoordinator(CallResult<Results> response) {
        return response instanceof CallResult.Failure<Results> rejected
                && rejected.rejected().reason() == ErrorCode.NOT_COORDINATOR;
    }

    static ErrorCode notFoundError(@Nullable TopicImage known, boolean byId) {
        return known == null && byId
                ? ErrorCode.UNKNOWN_TOPIC_ID
                : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private static Offset offset(TopicImage topic, OffsetCommitRequestPartition partition) {
        return new Offset(
                new TopicPartition(topic.name(), partition.partitionIndex()),
                topic.id(),
                partition.committedOffset(),
                partition.committedLeaderEpoch(),
                partition.committedMetadata());
    }

    private static Commit commit(
            OffsetCommitRequestData request, short version, List<Offset> offsets) {
        return new Commit(
                request.groupId(),
                request.memberId(),
                request.groupInstanceId(),
                request.generationIdOrMemberEpoch(),
                request.retentionTimeMs(),
                version >= GROUP_ID_NOT_FOUND_FROM
                        ? ErrorCode.GROUP_ID_NOT_FOUND
                        : ErrorCode.ILLEGAL_GENERATION,
                offsets);
    }

    private static void fill(
            List<OffsetCommitResponsePartition> results, CallResult<Results> response) {
        for (int i = 0; i < results.size(); i++) {
            Rejection rejection =
                    switch (response) {
                        case CallResult.Success<Results> given -> given.value().rejections().get(i);
                        case CallResult.Failure<Results> all -> all.rejected();
                    };
            if (rejection != null) {
                results.get(i).setErrorCode(ErrorTable.code(rejection.reason()));
            }
        }
    }
}
