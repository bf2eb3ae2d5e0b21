package io.taffrail.broker.api;

import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.records.TransactionMarker;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * WriteTxnMarkers 1–2 (KIP-98, KIP-1228): a coordinator completes a transaction in the partitions
 * that this broker leads. Responds when every marker is replicated.
 */
final class WriteTxnMarkersHandler implements ApiHandler {

    private static final Logger LOG = LoggerFactory.getLogger(WriteTxnMarkersHandler.class);
    private static final ApiRange RANGE = ApiRange.of(ApiKeys.WRITE_TXN_MARKERS, 1, 2);

    /** The transaction version from which a marker carries the producer's next epoch. */
    private static final int NEXT_EPOCH_FROM = 2;

    /** Matches Kafka's {@code request.timeout.ms}. */
    private static final long TIMEOUT_NS = 30_000_000_000L;

    private final Partitions partitions;
    private final Clock clock;
    private final RecentRejections rejections;

    WriteTxnMarkersHandler(Partitions partitions, Clock clock, RecentRejections rejections) {
        this.partitions = partitions;
        this.clock = clock;
        this.rejections = rejections;
    }

    @Override
    public ApiRange range() {
        return RANGE;
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(WriteTxnMarkersRequestData.class);
        var response = new WriteTxnMarkersResponseData();
        List<CompletableFuture<?>> written = new ArrayList<>();
        long deadlineNs = exchange.receivedNs() + TIMEOUT_NS;
        for (WritableTxnMarker marker : request.markers()) {
            var ofMarker = new WritableTxnMarkerResult().setProducerId(marker.producerId());
            response.markers().add(ofMarker);
            for (WritableTxnMarkerTopic topic : marker.topics()) {
                var ofTopic = new WritableTxnMarkerTopicResult().setName(topic.name());
                ofMarker.topics().add(ofTopic);
                for (int index : topic.partitionIndexes()) {
                    var partitionResult =
                            new WritableTxnMarkerPartitionResult().setPartitionIndex(index);
                    ofTopic.partitions().add(partitionResult);
                    written.add(
                            write(marker, topic.name(), index, deadlineNs)
                                    .thenAccept(
                                            result -> fill(partitionResult, topic.name(), result)));
                }
            }
        }
        CompletableFuture.allOf(written.toArray(CompletableFuture<?>[]::new))
                .whenComplete((_, _) -> exchange.respond(response));
    }

    private CompletableFuture<AppendResult> write(
            WritableTxnMarker marker, String topic, int index, long deadlineNs) {
        Partition partition = partitions.find(topic, index);
        if (CoordinatedTopics.contains(topic)) {
            return rejected(
                    ErrorCode.INVALID_REQUEST,
                    ("%s-%d does not accept transaction markers: its coordinators complete transactions there on"
                                    + " request")
                            .formatted(topic, index));
        }
        if (partition == null) {
            return rejected(
                    partitions.notFoundError(topic, index),
                    "partition %s-%d is not on this broker".formatted(topic, index));
        }
        boolean isOfNextEpoch = marker.transactionVersion() >= NEXT_EPOCH_FROM;
        ByteBuffer batch =
                new TransactionMarker(marker.transactionResult(), marker.coordinatorEpoch())
                        .batch(marker.producerId(), marker.producerEpoch(), clock.nowMs());
        var result = new CompletableFuture<AppendResult>();
        partition.append(
                new PendingAppend(
                        new AppendRequest(
                                batch,
                                isOfNextEpoch
                                        ? AppendOrigin.NEXT_EPOCH_MARKER
                                        : AppendOrigin.MARKER),
                        Acks.ALL,
                        deadlineNs,
                        () -> {},
                        result::complete));
        return result;
    }

    private static CompletableFuture<AppendResult> rejected(ErrorCode reason, String message) {
        return CompletableFuture.completedFuture(new Rejected(new Rejection(reason, message)));
    }

    private void fill(
            WritableTxnMarkerPartitionResult partitionResult, String topic, AppendResult result) {
        switch (result) {
            case Appended _ -> {}
            case Rejected rejected -> {
                // The response has no field for the message.
                rejections.record(topic, rejected.rejected());
                if (rejected.rejected().reason() == ErrorCode.INVALID_REQUEST) {
                    LOG.warn("rejected a transaction marker: {}", rejected.rejected().message());
                }
                partitionResult.setErrorCode(ErrorTable.code(rejected.rejected().reason()));
            }
        }
    }
}
