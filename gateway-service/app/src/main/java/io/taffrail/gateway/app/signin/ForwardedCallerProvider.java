package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.CallerProofs;
import io.taffrail.gateway.access.Credential;
import io.taffrail.gateway.app.signin.GatewayTokenSigner.VerifiedToken;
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
final class ForwardedCallerProvider implements AuthenticationProvider, CallerProofs {

    private static final String HOST = "host";

    /** Longer than a poll takes. */
    private static final Duration LIFETIME = Duration.ofMinutes(5);

    private final GatewayTokenSigner tokens;
    private final Clock clock;

    ForwardedCallerProvider(GatewayTokenSigner tokens, Clock clock) {
        this.tokens = tokens;
        this.clock = clock;
    }

    @Override
    public String of(CallerAccess access) {
        Caller caller = access.caller();
        Instant now = Instant.ofEpochMilli(clock.nowMs());
        // Token times are in whole seconds, and the expiry must be after the issue time.
        long lifetimeMs =
                Math.clamp(
                        access.credential().expiresMs() - now.toEpochMilli(),
                        1_000,
                        LIFETIME.toMillis());
        return tokens.sign(
                access.credential().origin(),
                claims ->
                        claims.subject(caller.principal().toString())
                                .issuedAt(now)
                                .expiresAt(now.plusMillis(lifetimeMs))
                                .claim(HOST, caller.host()));
    }

    @Override
    public @Nullable Authentication authenticate(Authentication presented) {
        VerifiedToken verified =
                tokens.read(((BearerTokenAuthenticationToken) presented).getToken());
        if (verified == null) {
            return null;
        }
        Principal user = Principal.parse(verified.user());
        Credential credential = tokens.credential(verified, user.name());
        return new UserAuthentication(
                new Caller(user, verified.text(HOST), credential.origin().groups()), credential);
    }

    @Override
    public boolean supports(Class<?> presented) {
        return BearerTokenAuthenticationToken.class.isAssignableFrom(presented);
    }
}
