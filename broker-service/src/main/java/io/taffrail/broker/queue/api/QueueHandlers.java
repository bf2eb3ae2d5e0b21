package io.taffrail.broker.queue.api;

import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.storage.read.BatchExcerpts;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.QueueCommandRequest;
import io.taffrail.protocol.wire.QueueCommandResponse;
import io.taffrail.protocol.wire.QueueProblemsResponse;
import io.taffrail.protocol.wire.QueueStateRequest;
import io.taffrail.protocol.wire.QueueStateResponse;
import java.util.List;
import java.util.function.Consumer;

/** The APIs of share groups that a broker serves. */
public final class QueueHandlers {

    private record Private(ApiRange range, Consumer<Exchange> work) implements ApiHandler {
        @Override
        public void handle(Exchange exchange) {
            work.accept(exchange);
        }
    }

    private QueueHandlers() {}

    public static List<ApiHandler> all(
            int nodeId, Queues queues, BatchExcerpts excerpts, SharedPool sessionMemory) {
        var sessions = new ShareSessions(queues, sessionMemory);
        return List.of(
                new ShareFetchHandler(nodeId, queues, sessions, excerpts),
                new ShareAcknowledgeHandler(queues, sessions),
                new Private(
                        ApiRange.ofExtension(ApiCatalog.QUEUE_COMMAND),
                        exchange ->
                                queues.execute(
                                                exchange.request(QueueCommandRequest.class)
                                                        .command())
                                        .thenAccept(results ->
                                                exchange.respond(
                                                        new QueueCommandResponse(results)))),
                new Private(
                        ApiRange.ofExtension(ApiCatalog.QUEUE_PROBLEMS),
                        exchange ->
                                exchange.respond(new QueueProblemsResponse(queues.withProblems()))),
                new Private(
                        ApiRange.ofExtension(ApiCatalog.QUEUE_STATE),
                        exchange ->
                                queues.store()
                                        .serve(exchange.request(QueueStateRequest.class).change())
                                        .thenAccept(result ->
                                                exchange.respond(new QueueStateResponse(result)))));
    }
}
