package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply.ReportsApplied;
import io.taffrail.controller.command.ControllerCommand.ReportReplicas;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ReportReplicasRequest;
import io.taffrail.protocol.wire.ReportReplicasResponse;
import java.util.List;

/**
 * ReportReplicas 0, a Taffrail API: reports replicas that may be incomplete, and their log end
 * offsets.
 */
final class ReportReplicasHandler implements ApiHandler {

    private static final long TIMEOUT_MS = 10_000;

    private final Proposer proposer;

    ReportReplicasHandler(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.REPORT_REPLICAS);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ReportReplicasRequest.class);
        proposer.propose(
                        new ReportReplicas(
                                request.nodeId(), request.nodeEpoch(), request.reports()),
                        "Node:" + request.nodeId(),
                        TIMEOUT_MS)
                .thenAccept(reply ->
                        exchange.respond(
                                new ReportReplicasResponse(
                                        ResponseError.of(reply).code(),
                                        reply instanceof ReportsApplied applied
                                                ? applied.partitionEpochs()
                                                : List.of())));
    }
}
