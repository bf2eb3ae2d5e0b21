package io.taffrail.protocol.api;

import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * ListGroups 0–5 on a node without a group coordinator. A client that lists a cluster's groups
 * queries every node, and fails if any does not respond. If a coordinator shares the listener, its
 * handler takes precedence.
 */
public final class NoGroupsHandler implements ApiHandler {

    private static final ApiRange RANGE = ApiRange.of(ApiKeys.LIST_GROUPS, 0, 5);

    @Override
    public ApiRange range() {
        return RANGE;
    }

    @Override
    public void handle(Exchange exchange) {
        exchange.respond(new ListGroupsResponseData());
    }
}
