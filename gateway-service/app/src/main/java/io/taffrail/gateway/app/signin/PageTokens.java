package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.TokenScope;
import io.taffrail.gateway.app.signin.SignedTokens.Said;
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
final class PageTokens implements AuthenticationProvider {

    private static final String TOPIC = "topic";
    private static final String OPERATIONS = "operations";
    private static final String KEY = "key";
    private static final String KEY_PREFIX = "key_prefix";
    private static final String RATE = "records_per_s";

    private final SignedTokens tokens;

    PageTokens(SignedTokens tokens) {
        this.tokens = tokens;
    }

    /**
     * @param user the user that the page acts as
     */
    String make(String user, Origin origin, TokenScope scope, Instant from, Instant until) {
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
                    if (scope.key() != null) {
                        claims.claim(scope.isPrefix() ? KEY_PREFIX : KEY, scope.key());
                    }
                });
    }

    @Override
    public @Nullable Authentication authenticate(Authentication shown) {
        Said said = tokens.read(((BearerTokenAuthenticationToken) shown).getToken());
        return said == null
                ? null
                : new SignedIn(said.user(), tokens.credential(said, said.user()), scope(said));
    }

    private static TokenScope scope(Said said) {
        String prefix = said.textOrNull(KEY_PREFIX);
        return new TokenScope(
                said.text(JwtClaimNames.JTI),
                said.text(TOPIC),
                Arrays.stream(said.text(OPERATIONS).split(" "))
                        .map(Operation::valueOf)
                        .collect(Collectors.toSet()),
                prefix == null ? said.textOrNull(KEY) : prefix,
                prefix != null,
                Integer.parseInt(said.text(RATE)));
    }

    @Override
    public boolean supports(Class<?> shown) {
        return BearerTokenAuthenticationToken.class.isAssignableFrom(shown);
    }
}
