package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import jakarta.servlet.ServletException;
import java.io.IOException;

/** Completes a WebSocket handshake only to report a problem in the close frame. */
@FunctionalInterface
public interface HandshakeRejection {

    void reject(HttpCall handshake, Problem problem) throws IOException, ServletException;
}
