package io.taffrail.gateway.http;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a write with a header that its route does not implement. A client that sends one relies
 * on it, so ignoring it would repeat or overwrite silently. A new route is rejected by default.
 */
public final class UnsupportedHeaders extends HttpFilter {
    private static final long serialVersionUID = 1L;

    private static final Set<String> WRITES = Set.of("POST", "PUT", "PATCH", "DELETE");
    private static final List<String> CONDITIONS = List.of("If-Match", "If-None-Match");

    private static final Pattern CONDITIONAL = routes("(PUT|DELETE) /topics/*/table/*");
    private static final Pattern IDEMPOTENT =
            routes(
                    "(PUT|DELETE) /topics/*/table/*",
                    "(POST|DELETE) /topics/*/records",
                    "POST /topics/*(/partitions/*)?",
                    "POST /transactions",
                    "POST /v3/clusters/*/topics/*/records((:|%3[Aa])batch)?");

    private static Pattern routes(String... routes) {
        return Pattern.compile("(" + String.join("|", routes).replace("*", "[^/]+") + ")/?");
    }

    @Override
    protected void doFilter(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String rejection = WRITES.contains(request.getMethod()) ? rejection(request) : null;
        if (rejection == null) {
            chain.doFilter(request, response);
        } else {
            ProxyErrors.answerByPath(request, response, Problem.badRequest(rejection));
        }
    }

    private static @Nullable String rejection(HttpServletRequest request) {
        if (isUnsupported(request, "Idempotency-Key", IDEMPOTENT)) {
            return route(request)
                    + " does not support Idempotency-Key, which applies only to record writes: omit the header";
        }
        for (String header : CONDITIONS) {
            if (isUnsupported(request, header, CONDITIONAL)) {
                return route(request)
                        + " does not support "
                        + header
                        + ": omit the header, or write to /topics/{topic}/table/{key}";
            }
        }
        // RFC 9110, 14.5: the part would be stored as the whole.
        return request.getHeader("Content-Range") == null
                ? null
                : "partial writes are not supported: send the whole body, without Content-Range";
    }

    private static boolean isUnsupported(
            HttpServletRequest request, String header, Pattern routes) {
        return request.getHeader(header) != null && !routes.matcher(route(request)).matches();
    }

    private static String route(HttpServletRequest request) {
        return request.getMethod() + " " + request.getRequestURI();
    }
}
