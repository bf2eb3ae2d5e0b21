package io.taffrail.gateway.app.signin;

import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.runtime.Clock;
import java.security.cert.X509Certificate;
import java.util.Set;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.authentication.preauth.PreAuthenticatedAuthenticationToken;

/** Authenticates by the name in a client certificate, which the TLS handshake has verified. */
final class CertificateProvider implements AuthenticationProvider {

    /** The name for a certificate that no mapping rule matches. */
    static final String UNMAPPED = "";

    private final Clock clock;

    CertificateProvider(Clock clock) {
        this.clock = clock;
    }

    @Override
    public Authentication authenticate(Authentication presented) {
        if (presented.getName().equals(UNMAPPED)) {
            throw new BadCredentialsException(
                    "no rule in ssl.principal.mapping.rules matches the certificate");
        }
        long expiresMs =
                presented.getCredentials() instanceof X509Certificate certificate
                        ? certificate.getNotAfter().getTime()
                        : ApiKey.NEVER;
        return new UserAuthentication(
                presented.getName(), Origin.external(clock.nowMs(), Set.of()), expiresMs);
    }

    @Override
    public boolean supports(Class<?> presented) {
        return PreAuthenticatedAuthenticationToken.class.isAssignableFrom(presented);
    }
}
