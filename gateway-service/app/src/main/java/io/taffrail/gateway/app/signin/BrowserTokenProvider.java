package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.TokenScope;
import io.taffrail.gateway.app.signin.GatewayTokenSigner.VerifiedToken;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.Origin;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.jwt.JwtClaimNames;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;

/**
 * Browser tokens, which let a web page read and write a limited set of records as the user who
 * created the token. Every gateway with the cluster secret accepts them.
 */
final class BrowserTokenProvider implements AuthenticationProvider {

    private static final String TOPIC = "topic";
    private static final String OPERATIONS = "operations";
    private static final String KEY = "key";
    private static final String KEY_PREFIX = "key_prefix";
    private static final String GROUP = "consumer_group";
    private static final String WEBHOOK = "webhook";
    private static final String RATE = "records_per_s";

    private final GatewayTokenSigner tokens;

    BrowserTokenProvider(GatewayTokenSigner tokens) {
        this.tokens = tokens;
    }

    /**
     * @param user the user that the page acts as
     */
    String create(String user, Origin origin, TokenScope scope, Instant from, Instant until) {
        return tokens.sign(
                origin,
                claims -> {
                    claims.id(scope.id())
                            .subject(user)
                            .issuedAt(from)
                            .expiresAt(until)
                            .claim(TOPIC, scope.topic())
                            .claim(
                                    OPERATIONS,
                                    scope.operations().stream()
                                            .map(Enum::name)
                                            .collect(Collectors.joining(" ")))
                            .claim(RATE, Integer.toString(scope.recordsPerS()));
                    if (scope.group() != null) {
                        claims.claim(GROUP, scope.group());
                    }
                    if (scope.webhook() != null) {
                        claims.claim(WEBHOOK, scope.webhook());
                    }
                    if (scope.key() != null) {
                        claims.claim(scope.isPrefix() ? KEY_PREFIX : KEY, scope.key());
                    }
                });
    }

    @Override
    public @Nullable Authentication authenticate(Authentication presented) {
        VerifiedToken verified =
                tokens.read(((BearerTokenAuthenticationToken) presented).getToken());
        return verified == null
                ? null
                : new UserAuthentication(
                        verified.user(),
                        tokens.credential(verified, verified.user()),
                        scope(verified));
    }

    private static TokenScope scope(VerifiedToken verified) {
        String prefix = verified.textOrNull(KEY_PREFIX);
        return new TokenScope(
                verified.text(JwtClaimNames.JTI),
                verified.text(TOPIC),
                Arrays.stream(verified.text(OPERATIONS).split(" "))
                        .map(Operation::valueOf)
                        .collect(Collectors.toSet()),
                prefix == null ? verified.textOrNull(KEY) : prefix,
                prefix != null,
                Integer.parseInt(verified.text(RATE)),
                verified.textOrNull(GROUP),
                verified.textOrNull(WEBHOOK));
    }

    @Override
    public boolean supports(Class<?> presented) {
        return BearerTokenAuthenticationToken.class.isAssignableFrom(presented);
    }
}
