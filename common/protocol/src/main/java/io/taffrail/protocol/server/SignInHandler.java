package io.taffrail.protocol.server;

import java.util.List;
import java.util.function.BiConsumer;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * SaslHandshake 0–1 (KIP-43, KIP-152) and SaslAuthenticate 0–2 (KIP-152, KIP-368). Every listener
 * handles them; a listener without SASL returns an error immediately.
 */
final class SignInHandler implements ApiHandler {

    private final ApiRange range;
    private final BiConsumer<SignIn, Exchange> answer;

    private SignInHandler(ApiRange range, BiConsumer<SignIn, Exchange> answer) {
        this.range = range;
        this.answer = answer;
    }

    static List<ApiHandler> all() {
        return List.of(
                new SignInHandler(ApiRange.of(ApiKeys.SASL_HANDSHAKE, 0, 1), SignIn::begin),
                new SignInHandler(ApiRange.of(ApiKeys.SASL_AUTHENTICATE, 0, 2), SignIn::goOn));
    }

    @Override
    public ApiRange range() {
        return range;
    }

    @Override
    public void handle(Exchange exchange) {
        answer.accept(exchange.signIn(), exchange);
    }
}
