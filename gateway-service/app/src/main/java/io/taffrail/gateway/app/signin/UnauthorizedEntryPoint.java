package io.taffrail.gateway.app.signin;

import io.micrometer.core.instrument.Counter;
import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.ProxyErrors;
import io.taffrail.kernel.runtime.Clock;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authentication.CredentialsExpiredException;
import org.springframework.security.authentication.InsufficientAuthenticationException;
import org.springframework.security.authentication.ProviderNotFoundException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.AuthenticationEntryPoint;

/**
 * Responds to unauthenticated requests with 401, in the error format of the requested API. Invalid
 * credentials are counted and logged periodically, because someone may be guessing them.
 */
final class UnauthorizedEntryPoint implements AuthenticationEntryPoint {

    private static final Logger LOG = LoggerFactory.getLogger(UnauthorizedEntryPoint.class);
    private static final long LOG_MS = 10_000;

    private final Counter rejected;
    private final Clock clock;
    private final HandshakeRejection sockets;
    private final AtomicLong nextLogMs = new AtomicLong(Long.MIN_VALUE);
    private final AtomicLong unlogged = new AtomicLong();

    UnauthorizedEntryPoint(Counter rejected, Clock clock, HandshakeRejection sockets) {
        this.rejected = rejected;
        this.clock = clock;
        this.sockets = sockets;
    }

    @Override
    public void commence(
            HttpServletRequest request,
            HttpServletResponse response,
            AuthenticationException rejection)
            throws IOException, ServletException {
        if (rejection instanceof AuthenticationUnavailableException later) {
            ProxyErrors.respondByPath(request, response, later.problem());
            return;
        }
        boolean hasNoCredentials = rejection instanceof InsufficientAuthenticationException;
        if (!hasNoCredentials) {
            count(request);
        }
        if (!RequestTokenConverter.isBrowserHandshake(request)
                || !closeSocket(request, response, rejection)) {
            addChallenges(request, response);
            ProxyErrors.respondByPath(request, response, Problem.unauthorized(describe(rejection)));
        }
    }

    /**
     * A browser hides the status of a failed handshake from the page, but not a close code.
     *
     * @return false if the handshake is invalid or the WebSocket limit is reached
     */
    private boolean closeSocket(
            HttpServletRequest request,
            HttpServletResponse response,
            AuthenticationException rejection)
            throws IOException, ServletException {
        // The same reason as when the token expires on an open socket.
        String reason =
                rejection instanceof CredentialsExpiredException
                        ? String.valueOf(rejection.getMessage())
                        : describe(rejection);
        try {
            sockets.reject(new HttpCall(request, response), Problem.unauthorized(reason));
            return true;
        } catch (ProblemException cannotUpgrade) {
            return false;
        }
    }

    /**
     * Adds the authentication challenges, which a successful response may also carry (RFC 9110).
     */
    void addChallenges(HttpServletRequest request, HttpServletResponse response) {
        if (!isScriptRequest(request)) {
            // Omitted for script requests, for which browsers would open their own sign-in dialog.
            response.addHeader(
                    HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"taffrail\", charset=\"UTF-8\"");
        }
        response.addHeader(HttpHeaders.WWW_AUTHENTICATE, "Bearer realm=\"taffrail\"");
    }

    private static String describe(AuthenticationException rejection) {
        return switch (rejection) {
            case InsufficientAuthenticationException _ -> CallerAccess.AUTHENTICATION_REQUIRED;
            case ProviderNotFoundException _ ->
                    "the token is neither an API key nor from a trusted issuer";
            case RequestTokenConverter.NotAllowedInUrl _ -> String.valueOf(rejection.getMessage());
            default -> "the credentials are invalid or expired: " + rejection.getMessage();
        };
    }

    /** Detects a script request by a header that the script or its browser sets. */
    private static boolean isScriptRequest(HttpServletRequest request) {
        String target = request.getHeader("Sec-Fetch-Dest");
        return request.getHeader("X-Requested-With") != null
                || target != null && !target.equals("document")
                || request.getRequestURI().startsWith("/ui/v1/");
    }

    private void count(HttpServletRequest request) {
        rejected.increment();
        long more = unlogged.incrementAndGet();
        long nowMs = clock.stopwatchMs();
        long dueMs = nextLogMs.get();
        if (nowMs >= dueMs && nextLogMs.compareAndSet(dueMs, nowMs + LOG_MS)) {
            unlogged.addAndGet(-more);
            LOG.warn(
                    "{} HTTP request(s) had an invalid password, key or token; the last came from {}",
                    more,
                    request.getRemoteAddr());
        }
    }
}
