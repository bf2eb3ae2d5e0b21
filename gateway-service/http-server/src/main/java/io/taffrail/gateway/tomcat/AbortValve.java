package io.taffrail.gateway.tomcat;

import io.taffrail.gateway.http.ResponseAbort;
import jakarta.servlet.ServletException;
import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;

/** Ends a marked response without its last chunk, or with a reset of its HTTP/2 stream. */
final class AbortValve extends ValveBase {

    AbortValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        getNext().invoke(request, response);
        if (ResponseAbort.isMarked(request)) {
            try {
                response.flushBuffer();
            } catch (IOException e) {
                // The client has disconnected.
            }
            // Otherwise Tomcat ends an HTTP/2 stream normally before it resets it.
            response.setSuspended(true);
            response.getCoyoteResponse().action(ActionCode.CLOSE_NOW, null);
        }
    }
}
