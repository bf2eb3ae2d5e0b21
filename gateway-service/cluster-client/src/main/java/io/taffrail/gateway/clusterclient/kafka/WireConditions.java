package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ConditionalWriter;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.kafka.Leaders.Leader;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendIfRequest;
import io.taffrail.protocol.wire.AppendIfResponse;
import io.taffrail.protocol.wire.AppendOutcome;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Sends AppendIf requests to partition leaders. */
final class WireConditions implements ConditionalWriter {

    private final NodeClient client;
    private final Leaders leaders;

    WireConditions(NodeClient client, Leaders leaders) {
        this.client = client;
        this.leaders = leaders;
    }

    @Override
    public CompletableFuture<CallResult<AppendOutcome>> appendIf(
            TopicPartition partition, ByteBuffer batch, AppendCondition condition, int timeoutMs) {
        return switch (leaders.of(partition)) {
            case CallResult.Failure<Leader> rejected ->
                    CompletableFuture.completedFuture(CallResult.failure(rejected.rejected()));
            case CallResult.Success<Leader> given ->
                    client.during(given.value().duty())
                            .send(
                                    given.value().address(),
                                    WirePartitions.produceLane(partition),
                                    request(partition, batch, condition, timeoutMs),
                                    timeoutMs + WirePartitions.GRACE_MS,
                                    AppendIfResponse.class)
                            .handle((response, failure) -> read(partition, response, failure));
        };
    }

    private static AppendIfRequest request(
            TopicPartition partition, ByteBuffer batch, AppendCondition condition, int timeoutMs) {
        byte[] bytes = new byte[batch.remaining()];
        batch.get(batch.position(), bytes);
        return new AppendIfRequest(
                partition.topic(), partition.partition(), timeoutMs, condition, bytes);
    }

    private static CallResult<AppendOutcome> read(
            TopicPartition partition,
            @Nullable AppendIfResponse response,
            @Nullable Throwable failure) {
        if (response == null) {
            Throwable cause = failure == null ? new IllegalStateException("no response") : failure;
            return CallErrors.unreachable(cause, "the leader of " + partition);
        }
        return CallErrors.isError(response.errorCode())
                ? CallErrors.of(response.errorCode(), response.message(), "writing to " + partition)
                : CallResult.of(response.outcome());
    }
}
