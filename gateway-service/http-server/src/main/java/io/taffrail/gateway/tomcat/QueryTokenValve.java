package io.taffrail.gateway.tomcat;

import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import java.io.IOException;
import java.util.StringJoiner;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.jspecify.annotations.Nullable;

/**
 * Removes {@code access_token} (RFC 6750, section 2.3) from the query before anything else reads
 * it, so that no log, audit record or error response can contain the token.
 */
public final class QueryTokenValve extends ValveBase {
    private static final String PARAMETER = "access_token=";
    private static final String ATTRIBUTE = QueryTokenValve.class.getName();

    public QueryTokenValve() {
        super(true);
    }

    /** The token that was in the query, or null. Browser tokens need no percent-encoding. */
    public static @Nullable String token(ServletRequest request) {
        return (String) request.getAttribute(ATTRIBUTE);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        String query = request.getQueryString();
        if (query != null && query.contains(PARAMETER)) {
            var rest = new StringJoiner("&");
            for (String part : query.split("&", -1)) {
                if (part.startsWith(PARAMETER)) {
                    request.setAttribute(ATTRIBUTE, part.substring(PARAMETER.length()));
                } else {
                    rest.add(part);
                }
            }
            request.getCoyoteRequest()
                    .queryString()
                    .setString(rest.length() == 0 ? null : rest.toString());
        }
        getNext().invoke(request, response);
    }
}
