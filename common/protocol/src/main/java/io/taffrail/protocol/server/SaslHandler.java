package io.taffrail.protocol.server;

import java.util.List;
import java.util.function.BiConsumer;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * SaslHandshake 0–1 (KIP-43, KIP-152) and SaslAuthenticate 0–2 (KIP-152, KIP-368). Every listener
 * handles them; a listener without SASL returns an error immediately.
 */
final class SaslHandler implements ApiHandler {

    private final ApiRange range;
    private final BiConsumer<ConnectionAuthenticator, Exchange> responder;

    private SaslHandler(ApiRange range, BiConsumer<ConnectionAuthenticator, Exchange> responder) {
        this.range = range;
        this.responder = responder;
    }

    static List<ApiHandler> all() {
        return List.of(
                new SaslHandler(
                        ApiRange.of(ApiKeys.SASL_HANDSHAKE, 0, 1),
                        ConnectionAuthenticator::handshake),
                new SaslHandler(
                        ApiRange.of(ApiKeys.SASL_AUTHENTICATE, 0, 2),
                        ConnectionAuthenticator::authenticate));
    }

    @Override
    public ApiRange range() {
        return range;
    }

    @Override
    public void handle(Exchange exchange) {
        if (exchange.source() instanceof Connection socket) {
            responder.accept(socket.authenticator(), exchange);
        } else {
            exchange.source().reject("only a socket can authenticate");
        }
    }
}
