package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.KeyedWrites;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.wire.KeyedOutcome;
import io.taffrail.protocol.wire.KeyedWrite;
import io.taffrail.protocol.wire.KeyedWriteRequest;
import io.taffrail.protocol.wire.KeyedWriteResponse;
import java.util.concurrent.CompletableFuture;

/**
 * Sends KeyedWrite requests (version 0, a Taffrail extension). The keys of one partition are
 * written in consecutive transactions, so sharing a connection costs them nothing, and other
 * partitions do not wait for them.
 */
final class WireKeyedWrites implements KeyedWrites {

    private final NodeRequests requests;

    WireKeyedWrites(NodeRequests requests) {
        this.requests = requests;
    }

    @Override
    public CompletableFuture<CallResult<KeyedOutcome>> send(
            int gateway, KeyedWrite write, int timeoutMs) {
        NodeImage node = requests.image().node(gateway);
        Endpoint endpoint = node == null ? null : Listeners.kafkaEndpoint(node);
        if (endpoint == null) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.COORDINATOR_NOT_AVAILABLE,
                            "gateway "
                                    + gateway
                                    + ", which owns the idempotency key, is unavailable"));
        }
        String id = IdempotencyTopic.transactionalId(write.partition());
        var owns =
                new Duty(
                        gateway,
                        image ->
                                CoordinatorPartitioner.partitionOfTransaction(id, image)
                                                instanceof PartitionImage state
                                        && state.coordinator() == gateway);
        return requests.during(owns)
                .send(
                        new NodeAddress(endpoint.host(), endpoint.port()),
                        LanePurpose.KEYED_WRITE.laneOf(write.partition()),
                        new KeyedWriteRequest(write),
                        timeoutMs,
                        KeyedWriteResponse.class)
                .handle((response, failure) ->
                        failure == null
                                ? read(response)
                                : CallErrors.unreachable(
                                        failure,
                                        "gateway " + gateway + ", which owns the idempotency key"));
    }

    private static CallResult<KeyedOutcome> read(KeyedWriteResponse response) {
        return CallErrors.isError(response.errorCode())
                ? CallErrors.of(
                        response.errorCode(), response.message(), "writing with an idempotency key")
                : CallResult.of(response.outcome());
    }
}
