package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterHistory;
import io.taffrail.protocol.wire.HistoryLine;
import io.taffrail.protocol.wire.HistoryQuery;
import io.taffrail.protocol.wire.HistoryRequest;
import io.taffrail.protocol.wire.HistoryResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Queries the active controller for the history, without making heartbeats wait for the response.
 */
final class WireHistory implements ClusterHistory {

    private static final int TIMEOUT_MS = 10_000;

    private final NodeRequests requests;

    WireHistory(NodeRequests requests) {
        this.requests = requests;
    }

    @Override
    public CompletableFuture<CallResult<List<HistoryLine>>> lines(HistoryQuery query) {
        return requests.lookUp(new HistoryRequest(query), TIMEOUT_MS, HistoryResponse.class)
                .handle((response, failure) -> {
                    if (response == null) {
                        return CallErrors.unreachable(failure, "the controller");
                    }
                    return CallErrors.isError(response.errorCode())
                            ? CallErrors.of(
                                    response.errorCode(), response.errorMessage(), "the history")
                            : CallResult.of(response.lines());
                });
    }
}
