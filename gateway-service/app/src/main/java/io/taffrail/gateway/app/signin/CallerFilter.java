package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.CallerRights;
import io.taffrail.gateway.access.Credential;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.kernel.access.Caller;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.InsufficientAuthenticationException;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;

/**
 * Passes the user that Spring Security authenticated to the endpoints. If authentication is
 * required, a request without credentials reaches only public routes, and has no permissions there.
 */
final class CallerFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;

    private final transient CallerRights rights;
    private final transient SignInRefusals refusals;
    private final transient @Nullable Function<String, CallerAccess> strangers;
    private final transient Predicate<HttpServletRequest> isOpen;

    /**
     * @param strangers the permissions of unauthenticated callers, by address; null if
     * authentication is required
     * @param isOpen whether a request may proceed without credentials
     */
    CallerFilter(
            CallerRights rights,
            SignInRefusals refusals,
            @Nullable Function<String, CallerAccess> strangers,
            Predicate<HttpServletRequest> isOpen) {
        this.rights = rights;
        this.refusals = refusals;
        this.strangers = strangers;
        this.isOpen = isOpen;
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Authentication found = SecurityContextHolder.getContext().getAuthentication();
        String host = request.getRemoteAddr();
        if (found instanceof SignedIn user) {
            go(request, response, chain, user.access(rights, host));
        } else if (strangers != null) {
            refusals.offer(request, response);
            go(request, response, chain, strangers.apply(host));
        } else if (isOpen.test(request)) {
            var nobody = rights.of(Caller.anonymous(host), Credential.MISSING, null);
            go(request, response, chain, nobody);
        } else {
            refusals.commence(
                    request, response, new InsufficientAuthenticationException("no credentials"));
        }
    }

    private void go(
            HttpServletRequest request,
            HttpServletResponse response,
            FilterChain chain,
            CallerAccess caller)
            throws IOException, ServletException {
        HttpCall.setCaller(
                request,
                rights.hasQuotas() ? caller.withClientId(HttpCall.clientId(request)) : caller);
        chain.doFilter(request, response);
    }
}
