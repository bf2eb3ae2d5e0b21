package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.client.Lane;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Looks up a group's coordinator in the current metadata image, and sends requests to it. */
final class CoordinatorCalls {

    private static final int TIMEOUT_MS = 10_000;

    /** About five seconds in total, which covers a failover with the default session timeout. */
    private static final Backoff BACKOFF = new Backoff(50, 500);

    private static final int ATTEMPTS_MAX = 13;
    private static final long RETRY_NS_MAX = 15_000_000_000L;

    private final NodeRequests requests;

    CoordinatorCalls(NodeRequests requests) {
        this.requests = requests;
    }

    /**
     * Retries a user's administrative request during a coordinator failover. The gateway's own
     * polls repeat anyway.
     */
    <T> CompletableFuture<CallResult<T>> retrying(
            Supplier<CompletableFuture<CallResult<T>>> request) {
        return retrying(request, CoordinatorCalls::isTemporary);
    }

    <T> CompletableFuture<T> retrying(
            Supplier<CompletableFuture<T>> request, Predicate<T> needsRetry) {
        return requests.isForUser()
                ? attempt(request, needsRetry, 1, Clock.system().nanoTime())
                : request.get();
    }

    static boolean isTemporary(CallResult<?> response) {
        return response instanceof CallResult.Failure<?>(Rejection why)
                && (GroupResponseReader.isCoordinatorError(why)
                        || why.reason() == ErrorCode.NETWORK_EXCEPTION);
    }

    private static <T> CompletableFuture<T> attempt(
            Supplier<CompletableFuture<T>> request,
            Predicate<T> needsRetry,
            int number,
            long startNs) {
        return request.get()
                .thenCompose(response -> {
                    var done = CompletableFuture.completedFuture(response);
                    return needsRetry.test(response)
                                    && number < ATTEMPTS_MAX
                                    && Clock.system().nanoTime() - startNs < RETRY_NS_MAX
                            ? done.thenComposeAsync(
                                    _ -> attempt(request, needsRetry, number + 1, startNs),
                                    CompletableFuture.delayedExecutor(
                                            BACKOFF.delayMs(number), TimeUnit.MILLISECONDS))
                            : done;
                });
    }

    /** As {@link #send}, with retries during a coordinator failover. */
    <R extends ApiMessage, T> CompletableFuture<CallResult<T>> sendWithRetries(
            String group, ApiMessage request, Class<R> type, Function<R, CallResult<T>> read) {
        return retrying(
                () -> send(group, request, type, read),
                response -> hasOffsetsTopic() && isTemporary(response));
    }

    /**
     * Whether any client has ever joined a group or committed offsets, which creates the offsets
     * topic.
     */
    boolean hasOffsetsTopic() {
        return requests.image().topic(CoordinatedTopics.CONSUMER_OFFSETS) != null;
    }

    /**
     * Whether every coordinator partition is assigned to a live gateway. False before the first
     * metadata.
     */
    boolean areAllAssigned() {
        MetadataImage now = requests.image();
        if (now.clusterId().isEmpty()) {
            return false;
        }
        TopicImage topic = now.topic(CoordinatedTopics.CONSUMER_OFFSETS);
        var live = now.gateways().stream().map(NodeImage::id).toList();
        return topic == null
                || topic.partitions().stream().allMatch(each -> live.contains(each.coordinator()));
    }

    /** The gateway that coordinates the group now, or null. */
    @Nullable NodeImage of(String group) {
        return gatewayOf(ofGroup(group));
    }

    @Nullable Duty ofGroup(String group) {
        return Duty.coordinates(
                CoordinatedTopics.CONSUMER_OFFSETS,
                CoordinatorPartitioner.partitionOf(group, requests.image()));
    }

    @Nullable Duty ofTransaction(String transactionalId) {
        return Duty.coordinates(
                CoordinatedTopics.TRANSACTION_STATE,
                CoordinatorPartitioner.partitionOfTransaction(transactionalId, requests.image()));
    }

    private @Nullable NodeImage gatewayOf(@Nullable Duty duty) {
        return duty == null ? null : requests.image().node(duty.nodeId());
    }

    <R extends ApiMessage, T> CompletableFuture<CallResult<T>> send(
            String group, ApiMessage request, Class<R> type, Function<R, CallResult<T>> read) {
        return send(
                ofGroup(group),
                "group " + group,
                LanePurpose.COORDINATOR.lane(),
                request,
                type,
                read);
    }

    /**
     * @param duty null if there is no coordinator
     * @param what names the coordinated resource in error messages
     */
    <R extends ApiMessage, T> CompletableFuture<CallResult<T>> send(
            @Nullable Duty duty,
            String what,
            Lane lane,
            ApiMessage request,
            Class<R> type,
            Function<R, CallResult<T>> read) {
        NodeImage gateway = gatewayOf(duty);
        return duty == null || gateway == null
                ? CompletableFuture.completedFuture(
                        CallResult.failure(
                                ErrorCode.COORDINATOR_NOT_AVAILABLE,
                                "no coordinator is available for " + what + " yet: retry"))
                : send(gateway, duty, lane, request, type, read);
    }

    <R extends ApiMessage, T> CompletableFuture<CallResult<T>> send(
            NodeImage gateway, ApiMessage request, Class<R> type, Function<R, CallResult<T>> read) {
        return send(
                gateway,
                Duty.serves(gateway.id()),
                LanePurpose.COORDINATOR.lane(),
                request,
                type,
                read);
    }

    private <R extends ApiMessage, T> CompletableFuture<CallResult<T>> send(
            NodeImage gateway,
            Duty duty,
            Lane lane,
            ApiMessage request,
            Class<R> type,
            Function<R, CallResult<T>> read) {
        Endpoint endpoint = Listeners.kafkaEndpoint(gateway);
        if (endpoint == null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.COORDINATOR_NOT_AVAILABLE,
                            "gateway " + gateway.id() + " has no Kafka listener"));
        }
        return requests.during(duty)
                .send(
                        new NodeAddress(endpoint.host(), endpoint.port()),
                        lane,
                        request,
                        TIMEOUT_MS,
                        type)
                .handle((response, failure) ->
                        failure == null
                                ? read.apply(response)
                                : CallErrors.unreachable(
                                        failure, "the coordinator, gateway " + gateway.id()));
    }
}
