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
final class GuardedHandler implements ApiHandler {

    private final ApiHandler handler;
    private final ApiRule rule;
    private final Supplier<MetadataImage> images;

    /**
     * @throws IllegalStateException when the API has no rule
     */
    GuardedHandler(ApiHandler handler, Supplier<MetadataImage> images) {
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
        switch (rule.judge(new Asked(request, exchange.version(), access, images.get()))) {
            case Ruling.Passed _ -> handler.handle(exchange);
            case Ruling.Refused refused -> refuse(exchange, refused);
            case Ruling.Amended amended -> {
                if (amended.isPartRefused()) {
                    exchange.noteLack();
                }
                handler.handle(
                        exchange.translated(
                                exchange.version(),
                                request,
                                answer -> {
                                    if (answer == null) {
                                        exchange.respondNothing();
                                    } else {
                                        exchange.respond(amended.completed().apply(answer));
                                    }
                                }));
            }
        }
    }

    private static void refuse(Exchange exchange, Ruling.Refused refused) {
        exchange.noteLack();
        ApiMessage answer = refused.answer();
        if (answer == null) {
            exchange.refuse(
                    "%s lacks a permission required for %s"
                            .formatted(
                                    exchange.access().caller().principal(), exchange.api().name()));
        } else {
            exchange.respond(answer);
        }
    }
}
