package io.taffrail.gateway.tomcat;

import io.taffrail.gateway.http.Problem;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletException;
import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.apache.tomcat.util.res.StringManager;

/** Explains why Tomcat has rejected a request with oversized headers; its own page does not. */
final class HeaderLimitValve extends ValveBase {

    private static final String TOO_LARGE =
            StringManager.getManager(AbstractHttp11Protocol.class)
                    .getString("iib.requestheadertoolarge.error");

    HeaderLimitValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        if (response.isError()
                && request.getAttribute(RequestDispatcher.ERROR_EXCEPTION)
                        instanceof Throwable cause
                && TOO_LARGE.equals(cause.getMessage())
                && request.getConnector().getProtocolHandler()
                        instanceof AbstractHttp11Protocol<?> http) {
            String detail =
                    "The URL and headers exceed %d bytes. Shorten them, for example by reading fewer partitions per request, or raise server.max-http-request-header-size."
                            .formatted(http.getMaxHttpRequestHeaderSize());
            response.setSuspended(false);
            response.setErrorReported();
            response.setContentType(Problem.MEDIA_TYPE);
            response.getOutputStream().write(Problem.badRequest(detail).toJson("/"));
        } else {
            getNext().invoke(request, response);
        }
    }
}
