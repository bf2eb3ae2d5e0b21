package io.taffrail.gateway.tomcat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;

/** Lets {@link RequestConnection} see that the client has cancelled an HTTP/2 request. */
final class Http2ResetValve extends ValveBase {

    Http2ResetValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        if (!RequestConnection.isHttp2(request)) {
            getNext().invoke(request, response);
            return;
        }
        try {
            ScopedValue.where(RequestConnection.STREAM, request.getCoyoteRequest())
                    .call(() -> {
                        getNext().invoke(request, response);
                        return true;
                    });
        } catch (IOException | ServletException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }
}
