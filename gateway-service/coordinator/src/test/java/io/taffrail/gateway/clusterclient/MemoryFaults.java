package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.NodeUnavailable;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.errors.KafkaErrorResponse;
import io.taffrail.protocol.wire.AppendIfRequest;
import io.taffrail.protocol.wire.AppendIfResponse;
import io.taffrail.protocol.wire.AppendOutcome;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Holds, rejects and alters the requests of a {@link MemoryCluster}. Its own coordinators are
 * exempt.
 */
public abstract class MemoryFaults {
    final MemoryNetwork network;

    private final Queue<ErrorCode> writeRejections = new ConcurrentLinkedQueue<>();
    private final Queue<ErrorCode> fetchRejections = new ConcurrentLinkedQueue<>();
    private final Queue<ErrorCode> offsetRejections = new ConcurrentLinkedQueue<>();
    private final Queue<ErrorCode> changeRejections = new ConcurrentLinkedQueue<>();
    private final Gate writes = new Gate();
    private final Gate fetches = new Gate();
    private final Gate offsets = new Gate();
    private final Gate replication = new Gate();
    private final AtomicLong unacknowledgedWrites = new AtomicLong();
    private final AtomicInteger lostResponses = new AtomicInteger();

    MemoryFaults(MemoryNetwork network) {
        this.network = network;
        intercept(ProduceRequestData.class, this::onProduce);
        intercept(FetchRequestData.class, this::onFetch);
        intercept(ListOffsetsRequestData.class, this::onListOffsets);
        intercept(AppendIfRequest.class, this::onAppendIf);
        intercept(
                IncrementalAlterConfigsRequestData.class,
                (request, onward) -> rejectOrSend(changeRejections, request, onward));
    }

    public abstract MetadataImage image();

    /**
     * @return ends the interception
     */
    public final <T extends ApiMessage> Runnable intercept(
            Class<T> type, Interceptor<T> interceptor) {
        return network.intercept(type, interceptor);
    }

    /**
     * Changes the responses of that type, for states that a test cannot reach quickly or exactly.
     *
     * @return ends the interception
     */
    public <T extends ApiMessage> Runnable amend(Class<T> type, UnaryOperator<T> change) {
        return intercept(
                ApiMessage.class,
                (_, onward) ->
                        onward.get()
                                .thenApply(response ->
                                        type.isInstance(response)
                                                ? change.apply(type.cast(response))
                                                : response));
    }

    /** Rejects the next writes, one per reason, without appending them. */
    public void rejectNext(ErrorCode... reasons) {
        writeRejections.addAll(List.of(reasons));
    }

    /** Rejects the next fetches, one per reason. */
    public void rejectNextFetches(ErrorCode... reasons) {
        fetchRejections.addAll(List.of(reasons));
    }

    /** Rejects one partition of the next ListOffsets request. */
    public void rejectNextOffset(ErrorCode reason) {
        offsetRejections.add(reason);
    }

    /** Rejects the next change of settings. */
    public void rejectNextChange(ErrorCode reason) {
        changeRejections.add(reason);
    }

    public void holdWrites() {
        writes.close();
    }

    public int heldWriteCount() {
        return writes.heldCount();
    }

    public void releaseWrites() {
        writes.open();
    }

    /** Holds consumers' fetches, and the responses to those that are already waiting. */
    public void holdFetches() {
        fetches.close();
    }

    public int heldFetchCount() {
        return fetches.heldCount();
    }

    public void releaseFetches() {
        fetches.open();
    }

    public void holdOffsets() {
        offsets.close();
    }

    public int heldOffsetCount() {
        return offsets.heldCount();
    }

    public void releaseOffsets() {
        offsets.open();
    }

    /** Holds followers' fetches, so that no replica joins an ISR and no reassignment completes. */
    public void holdReplication() {
        replication.close();
    }

    public void releaseReplication() {
        replication.open();
    }

    /** The number of batches sent with acks=0. */
    public long pendingWriteCount() {
        return unacknowledgedWrites.get();
    }

    /** Drops the responses to the next conditional writes that are appended. */
    public void loseNextResponses(int count) {
        lostResponses.set(count);
    }

    private CompletableFuture<ApiMessage> onProduce(
            ProduceRequestData request, Supplier<CompletableFuture<ApiMessage>> onward) {
        if (CoordinatedTopics.contains(request.topicData().iterator().next().name())
                && !isCoordinatorTest()) {
            return onward.get();
        }
        if (request.acks() == 0) {
            unacknowledgedWrites.incrementAndGet();
            return onward.get();
        }
        return writes.pass(() -> rejectOrSend(writeRejections, request, onward));
    }

    private CompletableFuture<ApiMessage> onFetch(
            FetchRequestData request, Supplier<CompletableFuture<ApiMessage>> onward) {
        if (request.replicaState().replicaId() >= 0) {
            return replication.pass(onward);
        }
        boolean isInterrupt = request.topics().isEmpty() && request.sessionId() == 0;
        boolean isOfCoordinator =
                request.topics().stream()
                        .map(topic -> image().topic(WireIds.java(topic.topicId())))
                        .anyMatch(
                                topic -> topic != null && CoordinatedTopics.contains(topic.name()));
        if (isInterrupt || isOfCoordinator && !isCoordinatorTest()) {
            return onward.get();
        }
        return fetches.pass(() -> rejectOrSend(fetchRejections, request, onward))
                .thenCompose(response ->
                        fetches.pass(() -> CompletableFuture.completedFuture(response)));
    }

    private CompletableFuture<ApiMessage> onListOffsets(
            ListOffsetsRequestData request, Supplier<CompletableFuture<ApiMessage>> onward) {
        return CoordinatedTopics.contains(request.topics().getFirst().name())
                        && !isCoordinatorTest()
                ? onward.get()
                : offsets.pass(onward).thenApply(this::withOffsetRejection);
    }

    private ApiMessage withOffsetRejection(ApiMessage response) {
        ErrorCode reason = offsetRejections.poll();
        if (reason != null) {
            ((ListOffsetsResponseData) response)
                    .topics()
                    .getFirst()
                    .partitions()
                    .getFirst()
                    .setErrorCode(ErrorTable.code(reason));
        }
        return response;
    }

    private CompletableFuture<ApiMessage> onAppendIf(
            AppendIfRequest request, Supplier<CompletableFuture<ApiMessage>> onward) {
        return onward.get()
                .thenCompose(response -> {
                    boolean isAppended =
                            ((AppendIfResponse) response).outcome()
                                    instanceof AppendOutcome.Appended;
                    return isAppended
                                    && lostResponses.getAndUpdate(left -> Math.max(0, left - 1)) > 0
                            ? rejection(request, ErrorCode.NETWORK_EXCEPTION)
                            : CompletableFuture.completedFuture(response);
                });
    }

    /**
     * Whether the coordinators under test are the test's own, so that faults apply to their logs
     * too.
     */
    abstract boolean isCoordinatorTest();

    private static CompletableFuture<ApiMessage> rejectOrSend(
            Queue<ErrorCode> reasons,
            ApiMessage request,
            Supplier<CompletableFuture<ApiMessage>> onward) {
        ErrorCode reason = reasons.poll();
        return reason == null ? onward.get() : rejection(request, reason);
    }

    /**
     * The response that rejects the whole request. NETWORK_EXCEPTION stands for a lost connection.
     */
    static CompletableFuture<ApiMessage> rejection(ApiMessage request, ErrorCode reason) {
        if (reason == ErrorCode.NETWORK_EXCEPTION) {
            return CompletableFuture.failedFuture(new NodeUnavailable("lost by the test", null));
        }
        var error = Errors.forCode(ErrorTable.code(reason)).exception("rejected by the test");
        return CompletableFuture.completedFuture(
                KafkaErrorResponse.of(
                        ApiKeys.forId(request.apiKey()),
                        request.highestSupportedVersion(),
                        request,
                        error));
    }
}
