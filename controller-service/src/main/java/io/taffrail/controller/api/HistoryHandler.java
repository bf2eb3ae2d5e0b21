package io.taffrail.controller.api;

import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.HistoryLine;
import io.taffrail.protocol.wire.HistoryQuery;
import io.taffrail.protocol.wire.HistoryRequest;
import io.taffrail.protocol.wire.HistoryResponse;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * History 0, a Taffrail API that serves the cluster's history to gateways, which have no database.
 * Any controller responds from its own database, but gateways query the active one. Concurrency is
 * limited, so that queries do not delay decisions.
 */
public final class HistoryHandler implements ApiHandler {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryHandler.class);
    private static final int LINES_MAX = 1_000;
    private static final int CONCURRENCY = 2;
    private static final int WAITING_MAX = 64;

    private final Function<HistoryQuery, List<HistoryLine>> history;
    private final Semaphore permits = new Semaphore(CONCURRENCY, true);

    /**
     * @param history runs a query, and may block on the database
     */
    public HistoryHandler(Function<HistoryQuery, List<HistoryLine>> history) {
        this.history = history;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.HISTORY);
    }

    @Override
    public void handle(Exchange exchange) {
        HistoryQuery query = exchange.request(HistoryRequest.class).query();
        boolean isValid = query.limit() >= 0 && query.limit() <= LINES_MAX;
        if (!isValid) {
            exchange.respond(
                    HistoryResponse.error(
                            Errors.INVALID_REQUEST.code(),
                            "%d history entries were requested, but the limit is %d per request"
                                    .formatted(query.limit(), LINES_MAX)));
        } else if (permits.getQueueLength() >= WAITING_MAX) {
            exchange.respond(
                    HistoryResponse.error(
                            Errors.THROTTLING_QUOTA_EXCEEDED.code(),
                            "more than %d history queries are pending: retry later"
                                    .formatted(WAITING_MAX)));
        } else {
            Thread.ofVirtual().name("history").start(() -> respond(exchange, query));
        }
    }

    private void respond(Exchange exchange, HistoryQuery query) {
        permits.acquireUninterruptibly();
        try {
            exchange.respond(HistoryResponse.of(history.apply(query)));
        } catch (RuntimeException failure) {
            LOG.warn("the history could not be read: {}", failure.toString());
            exchange.respond(
                    HistoryResponse.error(
                            Errors.UNKNOWN_SERVER_ERROR.code(),
                            "the controller's database cannot be read; see the controller's log"));
        } finally {
            permits.release();
        }
    }
}
