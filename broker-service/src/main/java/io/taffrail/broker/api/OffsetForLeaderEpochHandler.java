package io.taffrail.broker.api;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.tier.RemoteLog;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** OffsetForLeaderEpoch 2–4 (KIP-101, KIP-279, KIP-320): the end offset of an epoch in this log. */
final class OffsetForLeaderEpochHandler implements ApiHandler {

    private static final ApiRange RANGE = ApiRange.of(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 2, 4);

    private final Partitions partitions;

    OffsetForLeaderEpochHandler(Partitions partitions) {
        this.partitions = partitions;
    }

    @Override
    public ApiRange range() {
        return RANGE;
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(OffsetForLeaderEpochRequestData.class);
        var response = new OffsetForLeaderEpochResponseData();
        List<CompletableFuture<?>> results = new ArrayList<>();
        for (OffsetForLeaderTopic topic : request.topics()) {
            var topicResult = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            response.topics().add(topicResult);
            for (OffsetForLeaderPartition requested : topic.partitions()) {
                var result = new EpochEndOffset().setPartition(requested.partition());
                topicResult.partitions().add(result);
                results.add(fill(exchange, result, topic.topic(), requested));
            }
        }
        CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, failure) -> exchange.respond(response));
    }

    private CompletableFuture<?> fill(
            Exchange exchange,
            EpochEndOffset result,
            String topic,
            OffsetForLeaderPartition requested) {
        Partition partition = partitions.find(topic, requested.partition());
        if (partition == null) {
            result.setErrorCode(
                    ErrorTable.code(partitions.notFoundError(topic, requested.partition())));
            return CompletableFuture.completedFuture(null);
        }
        return RemoteLookup.run(exchange, partition, view -> lookUp(partition, view, requested))
                .handle((found, failure) ->
                        failure != null
                                ? result.setErrorCode(Errors.KAFKA_STORAGE_ERROR.code())
                                : result.setErrorCode(found.errorCode())
                                        .setLeaderEpoch(found.leaderEpoch())
                                        .setEndOffset(found.endOffset()));
    }

    private EpochEndOffset lookUp(
            Partition partition, PartitionView view, OffsetForLeaderPartition requested)
            throws IOException {
        Errors leaderError = PartitionRead.checkLeader(view, requested.currentLeaderEpoch());
        if (leaderError != Errors.NONE) {
            return new EpochEndOffset().setErrorCode(leaderError.code());
        }
        // Use the log end offset: after an election, the high watermark may be behind what a
        // consumer
        // has read. The consumer would conclude that the log was truncated, and rewind.
        int epoch = requested.leaderEpoch();
        var end = view.log().endOffsetFor(epoch);
        // An epoch without local records seems to end where they begin. That hides a truncation,
        // but
        // needs no download, so it is corrected only if there can have been one.
        RemoteLog remote = view.remote();
        if (remote != null
                && end.epoch() >= 0
                && view.startOffset() < end.endOffset()
                && end.endOffset() <= view.log().logStartOffset()
                && epoch < partitions.uncleanEpoch(partition.id())) {
            var uploaded = remote.endOffsetFor(epoch);
            end = uploaded.epoch() >= 0 && uploaded.endOffset() <= end.endOffset() ? uploaded : end;
        }
        return new EpochEndOffset().setLeaderEpoch(end.epoch()).setEndOffset(end.endOffset());
    }
}
