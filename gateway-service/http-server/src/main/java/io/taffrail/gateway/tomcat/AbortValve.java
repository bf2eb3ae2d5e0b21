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
            response.setSuspended(true);
            if (RequestConnection.isHttp2(request)) {
                closeWithoutEndOfStream(response);
            }
            response.getCoyoteResponse().action(ActionCode.CLOSE_NOW, null);
        }
    }

    /**
     * Tomcat ends a stream normally before it resets it, and clients then ignore the reset. With
     * trailers, only they carry the end of the stream, so it is never sent if they fail.
     */
    private static void closeWithoutEndOfStream(Response response) {
        try {
            response.getCoyoteResponse()
                    .setTrailerFields(() -> {
                        throw new IllegalStateException("the response is aborted");
                    });
            response.getCoyoteResponse().action(ActionCode.CLOSE, null);
        } catch (IllegalStateException e) {
            // The trailers have failed, or the stream had already ended.
        }
    }
}
