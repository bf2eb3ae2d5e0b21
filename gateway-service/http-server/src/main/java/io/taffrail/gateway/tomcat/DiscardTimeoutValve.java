package io.taffrail.gateway.tomcat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;

/**
 * After an error, Tomcat discards the rest of the body. An idle client must not prolong that for as
 * long as an upload may pause.
 */
public final class DiscardTimeoutValve extends ValveBase {

    private static final long TIMEOUT_MS = 5_000;

    public DiscardTimeoutValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        getNext().invoke(request, response);
        if (response.getStatus() >= 400) {
            RequestConnection.setReadTimeout(TIMEOUT_MS);
        }
    }
}
