package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.coordinator.group.DirectoryRequest.SurveyRebalances;
import io.taffrail.gateway.link.Answer;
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

    private final Shards shards;

    GroupRebalancesHandler(Shards shards) {
        this.shards = shards;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ours(ApiCatalog.GROUP_REBALANCES);
    }

    /**
     * Omits the groups of coordinator partitions that are loading, whose rebalance causes are lost
     * anyway.
     */
    @Override
    public void handle(Exchange exchange) {
        shards.askAll(new SurveyRebalances())
                .thenAccept(answers -> {
                    List<GroupRebalances> groups = new ArrayList<>();
                    for (Answer<List<GroupRebalances>> answer : answers) {
                        if (answer instanceof Answer.Given<List<GroupRebalances>> given) {
                            groups.addAll(given.value());
                        }
                    }
                    exchange.respond(new GroupRebalancesResponse(groups));
                });
    }
}
