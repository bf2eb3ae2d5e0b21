package io.taffrail.gateway.ws;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.ProblemException;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** The servlet at {@code /ws}. */
public final class SocketServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient SocketUpgrades upgrades;

    public SocketServlet(SocketUpgrades upgrades) {
        this.upgrades = upgrades;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        var call = new HttpCall(request, response);
        try {
            upgrades.upgradeMultiplexed(call);
        } catch (ProblemException e) {
            call.problem(e.problem());
        }
    }
}
