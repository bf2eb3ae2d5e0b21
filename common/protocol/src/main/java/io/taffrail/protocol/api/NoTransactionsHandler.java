package io.taffrail.protocol.api;

import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * ListTransactions 0–2 on a node without a transaction coordinator. A client that lists a cluster's
 * transactions queries every broker, and fails if any does not respond. If a coordinator shares the
 * listener, its handler takes precedence.
 */
public final class NoTransactionsHandler implements ApiHandler {

    private static final ApiRange RANGE = ApiRange.of(ApiKeys.LIST_TRANSACTIONS, 0, 2);

    @Override
    public ApiRange range() {
        return RANGE;
    }

    @Override
    public void handle(Exchange exchange) {
        exchange.respond(new ListTransactionsResponseData());
    }
}
