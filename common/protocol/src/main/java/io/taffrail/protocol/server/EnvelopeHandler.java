package io.taffrail.protocol.server;

import io.netty.buffer.Unpooled;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Principal;
import io.taffrail.protocol.wire.Envelope;
import org.apache.kafka.common.message.EnvelopeRequestData;
import org.apache.kafka.common.message.EnvelopeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Envelope 0 (KIP-590): a request that a node forwards on behalf of a client. The node has already
 * authorized it, so the client's identity is used only for the history.
 */
public final class EnvelopeHandler implements ApiHandler {

    private final RequestParser parser;

    /**
     * @param router the handlers for the requests that an envelope may contain
     */
    public EnvelopeHandler(ApiRouter router) {
        // The size of the enclosing frame has already been checked.
        this.parser = new RequestParser(router, Integer.MAX_VALUE);
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.ENVELOPE, 0, 0);
    }

    @Override
    public void handle(Exchange exchange) {
        var envelope = exchange.request(EnvelopeRequestData.class);
        if (!isFromNode(exchange.access())) {
            reject(exchange, Errors.CLUSTER_AUTHORIZATION_FAILED);
            return;
        }
        RequestParser.Parsed inside;
        Caller caller;
        try {
            inside = parser.parse(Unpooled.wrappedBuffer(envelope.requestData()));
            caller = Envelope.caller(envelope);
        } catch (RuntimeException unreadable) {
            reject(exchange, Errors.INVALID_REQUEST);
            return;
        }
        if (inside.api().key() == ApiKeys.ENVELOPE.id) {
            reject(exchange, Errors.INVALID_REQUEST);
            return;
        }
        inside.handler()
                .handle(
                        exchange.unwrapped(
                                inside,
                                caller,
                                response -> {
                                    if (response == null) {
                                        reject(exchange, Errors.INVALID_REQUEST);
                                    } else {
                                        exchange.respond(
                                                Envelope.wrap(
                                                        inside.api(),
                                                        inside.version(),
                                                        inside.correlationId(),
                                                        response));
                                    }
                                }));
    }

    /**
     * Only nodes may forward an identity. If nodes do not authenticate, they cannot be
     * distinguished from other anonymous callers.
     */
    private static boolean isFromNode(Access access) {
        Caller caller = access.caller();
        return caller.isNode()
                || caller.principal().equals(Principal.ANONYMOUS)
                        && access.allowsOnCluster(Operation.CLUSTER_ACTION);
    }

    private static void reject(Exchange exchange, Errors error) {
        exchange.respond(new EnvelopeResponseData().setErrorCode(error.code()));
    }
}
