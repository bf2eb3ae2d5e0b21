package io.taffrail.broker.api;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.TimestampOffset;
import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.tier.NotLoadedException;
import io.taffrail.broker.tier.RemoteStorageException;
import io.taffrail.broker.tier.TieredLog;
import io.taffrail.broker.tier.Upload;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ErrorDetail;
import io.taffrail.protocol.wire.EstimatedLookup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * ListOffsets 1–11 (KIP-79 timestamps, KIP-320 epochs, KIP-734 max timestamp, KIP-405, KIP-1005 and
 * KIP-1023 tiered storage).
 */
final class ListOffsetsHandler implements ApiHandler {

    private static final Logger LOG = LoggerFactory.getLogger(ListOffsetsHandler.class);
    private static final ApiRange RANGE = ApiRange.of(ApiKeys.LIST_OFFSETS, 1, 11);

    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;
    private static final long UNKNOWN = -1;
    private static final int DEBUGGING_REPLICA = -2;
    private static final byte READ_COMMITTED = 1;
    private static final int LEADER_EPOCHS_FROM = 4;
    private static final int NOT_AVAILABLE_FROM = 5;
    private static final int TAGGED_FIELDS_FROM = 6;

    private final Partitions partitions;

    ListOffsetsHandler(Partitions partitions) {
        this.partitions = partitions;
    }

    @Override
    public ApiRange range() {
        return RANGE;
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ListOffsetsRequestData.class);
        var response = new ListOffsetsResponseData();
        List<CompletableFuture<?>> results = new ArrayList<>();
        for (ListOffsetsTopic topic : request.topics()) {
            var topicResponse = new ListOffsetsTopicResponse().setName(topic.name());
            response.topics().add(topicResponse);
            for (ListOffsetsPartition requested : topic.partitions()) {
                var partitionResponse = unknown(requested);
                topicResponse.partitions().add(partitionResponse);
                results.add(fill(partitionResponse, topic.name(), requested, request, exchange));
            }
        }
        CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, failure) -> exchange.respond(response));
    }

    private static ListOffsetsPartitionResponse unknown(ListOffsetsPartition requested) {
        return new ListOffsetsPartitionResponse()
                .setPartitionIndex(requested.partitionIndex())
                .setOffset(UNKNOWN)
                .setTimestamp(UNKNOWN)
                .setLeaderEpoch(-1);
    }

    private CompletableFuture<?> fill(
            ListOffsetsPartitionResponse partitionResponse,
            String topic,
            ListOffsetsPartition requested,
            ListOffsetsRequestData request,
            Exchange exchange) {
        short version = exchange.version();
        Partition partition = partitions.find(topic, requested.partitionIndex());
        if (partition == null) {
            partitionResponse.setErrorCode(
                    ErrorTable.code(partitions.notFoundError(topic, requested.partitionIndex())));
            return CompletableFuture.completedFuture(null);
        }
        // A coordinator takes this response as proof that it has not been replaced.
        if (CoordinatedTopics.contains(topic) && partitions.mayHaveMissedElection(partition)) {
            partitionResponse.setErrorCode(Errors.NOT_LEADER_OR_FOLLOWER.code());
            return CompletableFuture.completedFuture(null);
        }
        return RemoteLookup.run(
                        exchange,
                        partition,
                        request.timeoutMs(),
                        view -> lookUp(partition, view, requested, request))
                .handle((found, failure) -> {
                    if (failure == null) {
                        partitionResponse
                                .setOffset(found.offset())
                                .setTimestamp(found.timestamp())
                                .setLeaderEpoch(
                                        version < LEADER_EPOCHS_FROM ? -1 : found.leaderEpoch())
                                .setErrorCode(
                                        errorForVersion(version, Errors.forCode(found.errorCode()))
                                                .code());
                    } else {
                        // A gateway only starts the download, and expects the storage error.
                        boolean hasTimedOut =
                                failure instanceof NotLoadedException && request.timeoutMs() != 1;
                        partitionResponse.setErrorCode(
                                (hasTimedOut
                                                ? Errors.REQUEST_TIMED_OUT
                                                : RemoteLookup.error(failure))
                                        .code());
                        if (version >= TAGGED_FIELDS_FROM
                                && (failure instanceof RemoteStorageException
                                        || failure instanceof NotLoadedException)) {
                            ErrorDetail.addTo(
                                    partitionResponse, String.valueOf(failure.getMessage()));
                        }
                    }
                    return null;
                });
    }

    private static ListOffsetsPartitionResponse lookUp(
            Partition partition,
            PartitionView view,
            ListOffsetsPartition requested,
            ListOffsetsRequestData request)
            throws IOException {
        ListOffsetsPartitionResponse found = unknown(requested);
        return found.setErrorCode(fill(found, partition, view, requested, request).code());
    }

    /** Both errors are retriable, but older clients know only the older code. */
    private static Errors errorForVersion(short version, Errors error) {
        return error == Errors.OFFSET_NOT_AVAILABLE && version < NOT_AVAILABLE_FROM
                ? Errors.LEADER_NOT_AVAILABLE
                : error;
    }

    private static Errors fill(
            ListOffsetsPartitionResponse partitionResponse,
            Partition partition,
            PartitionView view,
            ListOffsetsPartition requested,
            ListOffsetsRequestData request)
            throws IOException {
        Errors leaderError = PartitionRead.checkLeader(view, requested.currentLeaderEpoch());
        if (leaderError != Errors.NONE) {
            return leaderError;
        }
        LogView log = view.log();
        TierImage tier = view.tier();
        long latest =
                request.isolationLevel() == READ_COMMITTED
                        ? view.lastStableOffset()
                        : view.highWatermark();
        try {
            long timestamp = requested.timestamp();
            if (!view.isHighWatermarkCurrent()
                    && timestamp != EARLIEST
                    && timestamp != EARLIEST_LOCAL) {
                // A previous leader may have exposed more, and the end offset must not appear to
                // decrease.
                return Errors.OFFSET_NOT_AVAILABLE;
            }
            if (EstimatedLookup.asksForTime(request)) {
                partitionResponse.setOffset(estimateTimestamp(view, timestamp));
            } else if (timestamp == LATEST) {
                offset(
                        partitionResponse,
                        log,
                        request.replicaId() == DEBUGGING_REPLICA ? log.endOffset() : latest);
            } else if (timestamp == EARLIEST) {
                offset(partitionResponse, log, view.startOffset());
            } else if (timestamp == EARLIEST_LOCAL) {
                offset(partitionResponse, log, Math.max(view.startOffset(), log.logStartOffset()));
            } else if (timestamp == MAX_TIMESTAMP) {
                found(partitionResponse, view.records().maxTimestamp(), latest);
            } else if (timestamp >= 0) {
                found(
                        partitionResponse,
                        view.records() instanceof TieredLog tiered && EstimatedLookup.isIn(request)
                                ? tiered.estimateByTimestamp(timestamp)
                                : view.records().lookupByTimestamp(timestamp),
                        latest);
            } else if (timestamp == LATEST_TIERED) {
                if (!tier.isEmpty()) {
                    partitionResponse
                            .setOffset(tier.endOffset() - 1)
                            .setLeaderEpoch(tier.lastEpoch());
                }
            } else if (timestamp == EARLIEST_PENDING_UPLOAD) {
                if (partition.isTiered()) {
                    offset(partitionResponse, log, Upload.startOffset(tier, log));
                }
            } else {
                return Errors.UNSUPPORTED_VERSION;
            }
            return Errors.NONE;
        } catch (ColdReadException | NotLoadedException | RemoteStorageException e) {
            throw e;
        } catch (IOException e) {
            LOG.error("cannot look up {} in {}", requested.timestamp(), partition.id(), e);
            partition.onUnreadable(e);
            return Errors.KAFKA_STORAGE_ERROR;
        }
    }

    /** The largest timestamp of the offset's block if it is uploaded, or else of its batch. */
    private static long estimateTimestamp(PartitionView view, long offset) throws IOException {
        long ofBlock =
                view.records() instanceof TieredLog tiered
                        ? tiered.estimateTimestamp(offset)
                        : UNKNOWN;
        if (ofBlock == UNKNOWN
                && view.log().read(offset, 1, view.highWatermark(), true) instanceof LogSlice slice
                && slice.file() instanceof ReadableFile file) {
            var header = new BatchHeader();
            header.wrap(file.bytes(slice.position(), BatchHeader.SIZE_BYTES), 0);
            return header.maxTimestamp();
        }
        return ofBlock;
    }

    private static void offset(
            ListOffsetsPartitionResponse partitionResponse, LogView log, long offset) {
        partitionResponse.setOffset(offset).setLeaderEpoch(log.leaderEpochs().epochOf(offset));
    }

    /** A record that is not replicated yet is invisible to consumers. */
    private static void found(
            ListOffsetsPartitionResponse partitionResponse,
            @Nullable TimestampOffset found,
            long latest) {
        if (found != null && found.offset() < latest) {
            partitionResponse
                    .setOffset(found.offset())
                    .setTimestamp(found.timestamp())
                    .setLeaderEpoch(found.leaderEpoch());
        }
    }
}
