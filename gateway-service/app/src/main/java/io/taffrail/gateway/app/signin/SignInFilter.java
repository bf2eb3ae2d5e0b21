package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.CallerRights;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.ProxyErrors;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Identifies the caller before a request reaches an endpoint. While authentication is disabled, it
 * only checks the rules, and Spring Security is not loaded.
 */
public final class SignInFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;

    private final transient BooleanSupplier isAsked;
    private final transient CallerRights rights;
    private final transient CallerAccess unasked;
    private final transient Supplier<Filter> security;
    private final transient Predicate<HttpServletRequest> isTooEarly;

    /**
     * @param isAsked whether the current rules enable authentication
     * @param security supplies the Spring Security filters, which it creates once
     */
    SignInFilter(
            BooleanSupplier isAsked,
            CallerRights rights,
            Supplier<Filter> security,
            Predicate<HttpServletRequest> isTooEarly) {
        this.isTooEarly = isTooEarly;
        this.isAsked = isAsked;
        this.rights = rights;
        this.unasked = rights.anonymous("");
        this.security = security;
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        boolean isAskedNow = isAsked.getAsBoolean();
        if (isAskedNow && isTooEarly.test(request)) {
            ProxyErrors.answerByPath(
                    request,
                    response,
                    new CannotCheckYet("this node has not loaded the users yet").problem());
        } else if (isAskedNow) {
            security.get().doFilter(request, response, chain);
        } else {
            HttpCall.setCaller(
                    request,
                    rights.hasQuotas()
                            ? unasked.withClientId(HttpCall.clientId(request))
                            : unasked);
            chain.doFilter(request, response);
        }
    }
}
