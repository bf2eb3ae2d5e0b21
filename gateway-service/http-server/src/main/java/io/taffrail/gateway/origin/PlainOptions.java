package io.taffrail.gateway.origin;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import org.jspecify.annotations.Nullable;

/**
 * A preflight request with its preflight header hidden, after the origin was checked. Spring would
 * respond to the preflight with an empty 403, whereas a plain OPTIONS gets the list of methods.
 */
final class PlainOptions extends HttpServletRequestWrapper {

    private static final String REQUEST_METHOD = "Access-Control-Request-Method";

    PlainOptions(HttpServletRequest request) {
        super(request);
    }

    @Override
    public @Nullable String getHeader(String name) {
        return name.equalsIgnoreCase(REQUEST_METHOD) ? null : super.getHeader(name);
    }
}
