package io.taffrail.gateway.tomcat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import org.apache.catalina.Globals;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;

/**
 * Marks a plaintext request on an HTTPS port as not secure. Tomcat decides by the port, but session
 * cookies and the DNS rebinding check depend on the connection.
 */
final class PlaintextValve extends ValveBase {

    PlaintextValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        if (request.isSecure() && request.getAttribute(Globals.CIPHER_SUITE_ATTR) == null) {
            request.setSecure(false);
            request.getCoyoteRequest().scheme().setString("http");
        }
        getNext().invoke(request, response);
    }
}
