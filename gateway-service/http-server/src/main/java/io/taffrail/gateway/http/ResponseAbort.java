package io.taffrail.gateway.http;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks a response that must not look complete, so that the connector aborts it when the handler
 * returns. The servlet API can only throw an exception, which does not abort an HTTP/2 stream.
 */
public final class ResponseAbort {

    private static final Logger LOG = LoggerFactory.getLogger(ResponseAbort.class);
    private static final String ATTRIBUTE = ResponseAbort.class.getName();

    private ResponseAbort() {}

    public static void mark(ServletRequest request) {
        request.setAttribute(ATTRIBUTE, true);
    }

    /** Also logs the reason. */
    public static void mark(HttpServletRequest request, IncompleteResponseException reason) {
        LOG.warn(
                "{} {} was aborted: {}",
                request.getMethod(),
                request.getRequestURI(),
                reason.getMessage());
        mark(request);
    }

    public static boolean isMarked(ServletRequest request) {
        return request.getAttribute(ATTRIBUTE) != null;
    }
}
