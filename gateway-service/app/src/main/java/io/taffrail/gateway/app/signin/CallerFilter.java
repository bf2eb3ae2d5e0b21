package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.CallerPermissions;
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

    private final transient CallerPermissions permissions;
    private final transient UnauthorizedEntryPoint rejections;
    private final transient @Nullable Function<String, CallerAccess> anonymousAccess;
    private final transient Predicate<HttpServletRequest> isOpen;

    /**
     * @param anonymousAccess the permissions of unauthenticated callers, by address; null if
     *     authentication is required
     * @param isOpen whether a request may proceed without credentials
     */
    CallerFilter(
            CallerPermissions permissions,
            UnauthorizedEntryPoint rejections,
            @Nullable Function<String, CallerAccess> anonymousAccess,
            Predicate<HttpServletRequest> isOpen) {
        this.permissions = permissions;
        this.rejections = rejections;
        this.anonymousAccess = anonymousAccess;
        this.isOpen = isOpen;
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Authentication found = SecurityContextHolder.getContext().getAuthentication();
        String host = request.getRemoteAddr();
        if (found instanceof UserAuthentication user) {
            proceed(request, response, chain, user.access(permissions, host));
        } else if (anonymousAccess != null) {
            rejections.addChallenges(request, response);
            proceed(request, response, chain, anonymousAccess.apply(host));
        } else if (isOpen.test(request)) {
            var anonymous = permissions.of(Caller.anonymous(host), Credential.MISSING, null);
            proceed(request, response, chain, anonymous);
        } else {
            rejections.commence(
                    request, response, new InsufficientAuthenticationException("no credentials"));
        }
    }

    private void proceed(
            HttpServletRequest request,
            HttpServletResponse response,
            FilterChain chain,
            CallerAccess caller)
            throws IOException, ServletException {
        HttpCall.setCaller(
                request,
                permissions.hasQuotas() ? caller.withClientId(HttpCall.clientId(request)) : caller);
        chain.doFilter(request, response);
    }
}
