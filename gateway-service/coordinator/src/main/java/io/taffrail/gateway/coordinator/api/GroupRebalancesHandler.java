package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.SurveyRebalances;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.GroupRebalances;
import io.taffrail.protocol.wire.GroupRebalancesResponse;
import java.util.ArrayList;
import java.util.List;

/**
 * GroupRebalances 0, a Taffrail extension: how often groups rebalance and why, for the dashboard.
 */
final class GroupRebalancesHandler implements ApiHandler {

    private final GroupRequestRouter coordinator;

    GroupRebalancesHandler(GroupRequestRouter coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.GROUP_REBALANCES);
    }

    /**
     * Omits the groups of coordinator partitions that are loading, whose rebalance causes are lost
     * anyway.
     */
    @Override
    public void handle(Exchange exchange) {
        coordinator
                .submitToAll(new SurveyRebalances())
                .thenAccept(responses -> {
                    List<GroupRebalances> groups = new ArrayList<>();
                    for (CallResult<List<GroupRebalances>> response : responses) {
                        if (response instanceof CallResult.Success<List<GroupRebalances>> given) {
                            groups.addAll(given.value());
                        }
                    }
                    exchange.respond(new GroupRebalancesResponse(groups));
                });
    }
}
