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
 * Tells the doors whom Spring Security has recognized. A user who has shown nothing gets no further
 * than to what is open, and may do nothing there either.
 */
final class CallerFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;

    private final transient CallerRights rights;
    private final transient SignInRefusals refusals;
    private final transient @Nullable Function<String, CallerAccess> strangers;
    private final transient Predicate<HttpServletRequest> isOpen;

    /**
     * @param strangers what those who show nothing may do, by their address; null where they must
     *     sign in
     * @param isOpen whether a request may go on all the same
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
