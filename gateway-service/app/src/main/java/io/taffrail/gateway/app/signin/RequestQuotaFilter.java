package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.RequestTimeSampler;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProxyErrors;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.Rejection;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.function.Predicate;

/** Enforces the {@code request_percentage} quota on the gateway's threads. */
public final class RequestQuotaFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;

    private final transient RequestTimeSampler time;
    private final transient Predicate<HttpServletRequest> isExempt;

    /**
     * @param isExempt whether a request is exempt from the quota, such as a health probe
     */
    public RequestQuotaFilter(RequestTimeSampler time, Predicate<HttpServletRequest> isExempt) {
        this.time = time;
        this.isExempt = isExempt;
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        CallerAccess caller = HttpCall.caller(request);
        if (!caller.hasQuota(QuotaKey.REQUEST_PERCENTAGE) || isExempt.test(request)) {
            chain.doFilter(request, response);
            return;
        }
        Rejection tooSoon = caller.overQuota(QuotaKey.REQUEST_PERCENTAGE);
        if (tooSoon != null) {
            ProxyErrors.respondByPath(request, response, Problem.of(tooSoon));
            return;
        }
        time.begin(caller);
        try {
            chain.doFilter(request, response);
        } finally {
            time.end();
        }
    }
}
