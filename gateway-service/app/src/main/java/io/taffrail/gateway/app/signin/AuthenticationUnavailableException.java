package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.http.Problem;
import org.springframework.security.core.AuthenticationException;

/**
 * A credential may be valid, but cannot be verified at the moment. Clients retry a 503, but not a
 * 401.
 */
final class AuthenticationUnavailableException extends AuthenticationException {

    private static final long serialVersionUID = 1L;

    AuthenticationUnavailableException(String reason) {
        super(reason);
    }

    Problem problem() {
        return new Problem(
                503,
                50301,
                "unavailable",
                "Authentication unavailable",
                "credentials cannot be checked now, because " + getMessage() + ": retry",
                true);
    }
}
