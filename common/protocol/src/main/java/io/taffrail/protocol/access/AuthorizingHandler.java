package io.taffrail.protocol.access;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.Api;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Readable;

/**
 * Applies the API's authorization rule, and passes the authorized part of the request to the
 * handler.
 */
final class AuthorizingHandler implements ApiHandler {

    private final ApiHandler handler;
    private final ApiRule rule;
    private final Supplier<MetadataImage> images;

    /**
     * @throws IllegalStateException when the API has no rule
     */
    AuthorizingHandler(ApiHandler handler, Supplier<MetadataImage> images) {
        this.handler = handler;
        this.rule = ApiRules.of(handler.range().key());
        this.images = images;
    }

    @Override
    public ApiRange range() {
        return handler.range();
    }

    @Override
    public ApiMessage read(Api api, Readable in, short version) {
        return handler.read(api, in, version);
    }

    @Override
    public void handle(Exchange exchange) {
        Access access = exchange.access();
        if (access.isUnlimited()) {
            handler.handle(exchange);
            return;
        }
        ApiMessage request = exchange.request(ApiMessage.class);
        switch (rule.authorize(
                new AuthorizationContext(request, exchange.version(), access, images.get()))) {
            case AuthorizationResult.Allowed _ -> handler.handle(exchange);
            case AuthorizationResult.Rejected rejected -> reject(exchange, rejected);
            case AuthorizationResult.Amended amended -> {
                if (amended.isPartlyDenied()) {
                    exchange.recordDenial();
                }
                handler.handle(
                        exchange.translated(
                                exchange.version(),
                                request,
                                response -> {
                                    if (response == null) {
                                        exchange.respondNothing();
                                    } else {
                                        exchange.respond(amended.amendResponse().apply(response));
                                    }
                                }));
            }
        }
    }

    private static void reject(Exchange exchange, AuthorizationResult.Rejected rejected) {
        exchange.recordDenial();
        ApiMessage response = rejected.response();
        if (response == null) {
            exchange.closeConnection(
                    "%s lacks a permission required for %s"
                            .formatted(
                                    exchange.access().caller().principal(), exchange.api().name()));
        } else {
            exchange.respond(response);
        }
    }
}
