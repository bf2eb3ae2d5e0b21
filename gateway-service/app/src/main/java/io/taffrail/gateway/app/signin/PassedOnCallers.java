package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.CallerProofs;
import io.taffrail.gateway.app.signin.SignedTokens.Said;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.runtime.Clock;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;

/**
 * Identifies the caller of a request that one gateway forwards to another, with a token that only
 * gateways can sign. The receiving gateway thus does not need the client's credentials, which may
 * be a certificate.
 */
final class PassedOnCallers implements AuthenticationProvider, CallerProofs {

    private static final String HOST = "host";

    /** Longer than a poll takes. */
    private static final Duration LASTS = Duration.ofMinutes(5);

    private final SignedTokens tokens;
    private final Clock clock;

    PassedOnCallers(SignedTokens tokens, Clock clock) {
        this.tokens = tokens;
        this.clock = clock;
    }

    @Override
    public String of(CallerAccess access) {
        Caller caller = access.caller();
        Instant now = Instant.ofEpochMilli(clock.nowMs());
        // Token times are in whole seconds, and the expiry must be after the issue time.
        long lastsMs =
                Math.clamp(
                        access.credential().expiresMs() - now.toEpochMilli(),
                        1_000,
                        LASTS.toMillis());
        return tokens.sign(
                access.credential().origin(),
                claims ->
                        claims.subject(caller.principal().toString())
                                .issuedAt(now)
                                .expiresAt(now.plusMillis(lastsMs))
                                .claim(HOST, caller.host()));
    }

    @Override
    public @Nullable Authentication authenticate(Authentication shown) {
        Said said = tokens.read(((BearerTokenAuthenticationToken) shown).getToken());
        if (said == null) {
            return null;
        }
        Principal user = Principal.parse(said.user());
        return new SignedIn(
                new Caller(user, said.text(HOST), said.origin().groups()),
                tokens.credential(said, user.name()));
    }

    @Override
    public boolean supports(Class<?> shown) {
        return BearerTokenAuthenticationToken.class.isAssignableFrom(shown);
    }
}
