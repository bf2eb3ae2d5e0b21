package io.taffrail.gateway.ws;

import io.taffrail.gateway.http.Problem;

/** Closes a socket as soon as it opens, with the close code and the detail of a problem. */
record RejectedSession(Socket socket, Problem problem) implements Session {

    @Override
    public void opened() {
        socket.close(CloseCode.ofStatus(problem.status()), problem.detail());
    }

    @Override
    public void text(byte[] bytes, int from, int to) {
        // The client is not authenticated, so its frames are discarded.
    }

    @Override
    public void closed() {
        // Nothing was started.
    }
}
