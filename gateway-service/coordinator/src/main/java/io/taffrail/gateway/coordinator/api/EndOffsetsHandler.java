package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.EndTransaction;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Results;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.EndOffsetsRequest;
import io.taffrail.protocol.wire.EndOffsetsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/**
 * EndOffsets 0, a Taffrail extension: ends a transaction that has committed offsets of groups at
 * this coordinator.
 */
final class EndOffsetsHandler implements ApiHandler {

    private final GroupRequestRouter coordinator;

    EndOffsetsHandler(GroupRequestRouter coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.END_OFFSETS);
    }

    @Override
    public void handle(Exchange exchange) {
        List<CompletableFuture<Short>> responses = new ArrayList<>();
        for (var each : exchange.request(EndOffsetsRequest.class).ended()) {
            var end =
                    new EndTransaction(
                            each.producerId(),
                            each.producerEpoch(),
                            each.isEpochBumped(),
                            each.isCommitted(),
                            each.startMs());
            responses.add(
                    coordinator
                            .submitToPartition(each.coordinatorPartition(), end)
                            .thenApply(EndOffsetsHandler::code));
        }
        CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
                .thenRun(() ->
                        exchange.respond(
                                new EndOffsetsResponse(
                                        responses.stream().map(CompletableFuture::join).toList())));
    }

    private static Short code(CallResult<Results> response) {
        return response instanceof CallResult.Failure<Results> rejected
                ? ErrorTable.code(rejected.rejected().reason())
                : Errors.NONE.code();
    }
}
