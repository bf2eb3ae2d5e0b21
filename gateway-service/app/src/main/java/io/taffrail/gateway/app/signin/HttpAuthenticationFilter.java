package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.CallerPermissions;
import io.taffrail.gateway.access.Credential;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.ProxyErrors;
import io.taffrail.gateway.http.route.RouteTable;
import io.taffrail.kernel.access.Caller;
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
public final class HttpAuthenticationFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;

    private final transient BooleanSupplier isEnabled;
    private final transient CallerPermissions permissions;

    private final transient Supplier<Filter> security;
    private final transient Predicate<HttpServletRequest> isTooEarly;

    /**
     * @param isEnabled whether the current rules enable authentication
     * @param security supplies the Spring Security filters, which it creates once
     */
    HttpAuthenticationFilter(
            BooleanSupplier isEnabled,
            CallerPermissions permissions,
            Supplier<Filter> security,
            Predicate<HttpServletRequest> isTooEarly) {
        this.isTooEarly = isTooEarly;
        this.isEnabled = isEnabled;
        this.permissions = permissions;

        this.security = security;
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        boolean isEnabledNow = isEnabled.getAsBoolean();
        if (RouteTable.isInbound(request)) {
            HttpCall.setCaller(
                    request,
                    permissions.of(
                            Caller.anonymous(request.getRemoteAddr()), Credential.MISSING, null));
            chain.doFilter(request, response);
        } else if (isEnabledNow && isTooEarly.test(request)) {
            ProxyErrors.respondByPath(
                    request,
                    response,
                    new AuthenticationUnavailableException("this node has not loaded the users yet")
                            .problem());
        } else if (isEnabledNow) {
            // Spring Security does not expect that reading or writing a session can fail.
            try {
                security.get().doFilter(request, response, chain);
            } catch (AuthenticationUnavailableException e) {
                ProxyErrors.respondByPath(request, response, e.problem());
            } catch (ProblemException e) {
                ProxyErrors.respondByPath(request, response, e.problem());
            }
        } else {
            CallerAccess anonymous = permissions.anonymous(request.getRemoteAddr());
            HttpCall.setCaller(
                    request,
                    permissions.hasQuotas()
                            ? anonymous.withClientId(HttpCall.clientId(request))
                            : anonymous);
            chain.doFilter(request, response);
        }
    }
}
