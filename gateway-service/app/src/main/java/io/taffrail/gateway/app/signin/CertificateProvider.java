package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.Credential;
import java.security.cert.X509Certificate;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.authentication.preauth.PreAuthenticatedAuthenticationToken;

/** Takes over the name of a client certificate, which the connection has checked. */
final class CertificateProvider implements AuthenticationProvider {

    /** For a certificate that no rule has a name for. */
    static final String NOBODY = "";

    @Override
    public Authentication authenticate(Authentication shown) {
        if (shown.getName().equals(NOBODY)) {
            throw new BadCredentialsException(
                    "no rule in ssl.principal.mapping.rules matches the certificate");
        }
        Credential credential =
                shown.getCredentials() instanceof X509Certificate certificate
                        ? new Credential.Token(certificate.getNotAfter().getTime())
                        : new Credential.Lasting();
        return new SignedIn(shown.getName(), credential);
    }

    @Override
    public boolean supports(Class<?> shown) {
        return PreAuthenticatedAuthenticationToken.class.isAssignableFrom(shown);
    }
}
