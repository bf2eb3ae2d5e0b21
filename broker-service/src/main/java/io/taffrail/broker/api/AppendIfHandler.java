package io.taffrail.broker.api;

import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.KeySearch;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.TransactionMarker;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendIfRequest;
import io.taffrail.protocol.wire.AppendIfResponse;
import io.taffrail.protocol.wire.AppendOutcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles AppendIf v0, a Taffrail extension. It appends a record if the log has no record with that
 * key newer than the sender knows, or a batch if the log has no newer records at all. Other
 * producers write concurrently, so only the leader can decide: it checks the condition when all
 * earlier appends are in the log. A node can also append a {@link TransactionMarker#FENCE}.
 */
public final class AppendIfHandler implements ApiHandler {

    /** The maximum number of bytes that the partition's loop reads for one append. */
    private static final int SEARCHED_BYTES_MAX = 1 << 20;

    private final Partitions partitions;

    AppendIfHandler(Partitions partitions) {
        this.partitions = partitions;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.APPEND_IF);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(AppendIfRequest.class);
        Partition partition = partitions.find(request.topic(), request.partition());
        if (partition == null) {
            exchange.respond(
                    errorResponse(
                            new Rejection(
                                    partitions.notFoundError(request.topic(), request.partition()),
                                    "partition %s-%d is not on this broker"
                                            .formatted(request.topic(), request.partition()))));
            return;
        }
        if (exchange.isFromNode() && isFence(ByteBuffer.wrap(request.batch()))) {
            fence(partition, request, exchange);
            return;
        }
        Rejection reserved = partitions.writeRejection(partition, exchange::isFromNode);
        if (reserved != null) {
            exchange.respond(errorResponse(reserved));
            return;
        }
        append(partition, request, exchange.peer(), exchange.receivedNs(), exchange::respond);
    }

    private static boolean isFence(ByteBuffer batch) {
        var header = new BatchHeader();
        return header.wrapIfComplete(batch, 0)
                && header.isControl()
                && TransactionMarker.FENCE.equals(TransactionMarker.in(batch, 0));
    }

    private static void fence(Partition partition, AppendIfRequest request, Exchange exchange) {
        Rejection rejection = validatePartition(partition, request.condition());
        if (rejection != null) {
            exchange.respond(errorResponse(rejection));
            return;
        }
        partition.append(
                new PendingAppend(
                        new AppendRequest(
                                ByteBuffer.wrap(request.batch()), AppendOrigin.NEXT_EPOCH_MARKER),
                        Acks.ALL,
                        exchange.receivedNs() + request.timeoutMs() * 1_000_000L,
                        () -> {},
                        result -> exchange.respond(responseToFence(result)),
                        // With a precondition, earlier batches are written and so can be read.
                        _ -> true));
    }

    private static AppendIfResponse responseToFence(AppendResult result) {
        return result instanceof Appended fence && !isOfEarlierBatch(fence)
                ? AppendIfResponse.of(new AppendOutcome.Changed(fence.lastOffset() + 1))
                : response(result);
    }

    private static boolean isOfEarlierBatch(Appended result) {
        return result.isDuplicate() && result.firstOffset() != Appended.UNKNOWN_OFFSET;
    }

    /** Appends to a partition of this broker. The simulation calls it without a connection. */
    public static void append(
            Partition partition,
            AppendIfRequest request,
            @Nullable Object peer,
            long receivedNs,
            Consumer<AppendIfResponse> respond) {
        ByteBuffer batch = ByteBuffer.wrap(request.batch());
        Rejection rejection = validate(partition, request.condition(), batch);
        if (rejection != null) {
            respond.accept(errorResponse(rejection));
            return;
        }
        var append =
                new PendingAppend(
                        new AppendRequest(batch, AppendOrigin.CLIENT, peer),
                        Acks.ALL,
                        receivedNs + request.timeoutMs() * 1_000_000L,
                        () -> {},
                        result -> respond.accept(response(result)),
                        log -> isUnchanged(respond, partition, log, request.condition(), batch));
        if (request.condition().isOnWholeLog()) {
            partition.append(append);
        } else {
            partition.whenCached(
                    request.condition().searchedTo(),
                    SEARCHED_BYTES_MAX,
                    () -> partition.append(append));
        }
    }

    private static @Nullable Rejection validate(
            Partition partition, AppendCondition condition, ByteBuffer batch) {
        Rejection rejection = validatePartition(partition, condition);
        if (rejection != null) {
            return rejection;
        }
        if (batch.remaining() < BatchHeader.SIZE_BYTES) {
            return new Rejection(
                    ErrorCode.INVALID_RECORD, "no record was sent for partition " + partition.id());
        }
        return new BatchHeader().wrap(batch, 0).isTransactional()
                ? new Rejection(
                        ErrorCode.INVALID_TXN_STATE,
                        "no transaction is open for " + partition.id() + ": begin one first")
                : null;
    }

    private static @Nullable Rejection validatePartition(
            Partition partition, AppendCondition condition) {
        if (isOfAnotherTopic(partition, condition)) {
            return new Rejection(
                    ErrorCode.UNKNOWN_TOPIC_ID,
                    "partition %s does not belong to the topic with id %s"
                            .formatted(partition.id(), condition.topicId()));
        }
        return CoordinatedTopics.contains(partition.id().topic())
                ? new Rejection(
                        ErrorCode.INVALID_TOPIC_EXCEPTION,
                        "only the coordinator can write to " + partition.id())
                : null;
    }

    private static boolean isOfAnotherTopic(Partition partition, AppendCondition condition) {
        return condition.topicId() != null && !condition.topicId().equals(partition.id().topicId());
    }

    /**
     * Checks the condition, and sends the response if the record must not be appended. Runs on the
     * partition's loop.
     */
    private static boolean isUnchanged(
            Consumer<AppendIfResponse> respond,
            Partition partition,
            PartitionLog log,
            AppendCondition condition,
            ByteBuffer batch) {
        if (condition.isRepeated() && isDuplicate(log, batch)) {
            // The log detects the duplicate and returns its offset.
            return true;
        }
        try {
            AppendOutcome conflict =
                    skipsUploaded(partition, log, condition)
                            ? new AppendOutcome.ReadAgain()
                            : conflict(log.view(), condition);
            if (conflict != null) {
                respond.accept(AppendIfResponse.of(conflict));
            }
            return conflict == null;
        } catch (IOException e) {
            respond.accept(
                    errorResponse(
                            new Rejection(
                                    ErrorCode.KAFKA_STORAGE_ERROR,
                                    "the end of the log cannot be read: " + e.getMessage())));
            return false;
        }
    }

    /**
     * A sender has at most one batch in flight per producer, so checking the last batch is enough.
     */
    private static boolean isDuplicate(PartitionLog log, ByteBuffer batch) {
        var header = new BatchHeader().wrap(batch, batch.position());
        return log.activeProducers().stream()
                .anyMatch(producer ->
                        producer.producerId() == header.producerId()
                                && producer.epoch() == header.producerEpoch()
                                && producer.lastSequence() == header.lastSequence());
    }

    /** Whether the sender has yet to search records that are no longer local. */
    private static boolean skipsUploaded(
            Partition partition, PartitionLog log, AppendCondition condition) {
        PartitionView view = partition.view();
        return !condition.isOnWholeLog()
                && view != null
                && !view.tier().isEmpty()
                && Math.max(condition.searchedTo(), view.startOffset())
                        < log.view().logStartOffset();
    }

    private static @Nullable AppendOutcome conflict(LogView log, AppendCondition condition)
            throws IOException {
        if (condition.isOnWholeLog()) {
            return conflict(log.endOffset(), condition.searchedTo());
        }
        KeySearch.Found found =
                KeySearch.search(log, condition.key(), condition.searchedTo(), SEARCHED_BYTES_MAX);
        long newest = found.newestOffset();
        if (newest != KeySearch.NONE && newest != condition.lastOffset()) {
            return new AppendOutcome.Changed(newest);
        }
        // The log may have lost records that the sender has seen.
        boolean isSearched = found.nextOffset() == log.endOffset();
        return isSearched ? null : new AppendOutcome.ReadAgain();
    }

    private static @Nullable AppendOutcome conflict(long endOffset, long expectedEndOffset) {
        if (endOffset == expectedEndOffset) {
            return null;
        }
        return endOffset > expectedEndOffset
                ? new AppendOutcome.Changed(endOffset)
                : new AppendOutcome.ReadAgain();
    }

    private static AppendIfResponse response(AppendResult result) {
        return switch (result) {
            case Appended appended ->
                    AppendIfResponse.of(
                            new AppendOutcome.Appended(
                                    appended.firstOffset(), appended.logAppendTimeMs()));
            case Rejected rejected -> errorResponse(rejected.rejected());
        };
    }

    private static AppendIfResponse errorResponse(Rejection rejection) {
        return AppendIfResponse.error(ErrorTable.code(rejection.reason()), rejection.message());
    }
}
