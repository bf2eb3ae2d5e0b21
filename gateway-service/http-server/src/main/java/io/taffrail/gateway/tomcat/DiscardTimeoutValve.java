package io.taffrail.gateway.tomcat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.ActionCode;

/**
 * Tomcat discards what a handler has not read of a body. Idle or slow clients must not occupy the
 * requests in progress with that.
 */
final class DiscardTimeoutValve extends ValveBase {

    private static final long TIMEOUT_MS = 5_000;

    /** Half of what {@link RequestShareValve} leaves for health checks. */
    private static final Semaphore DISCARDS = new Semaphore(GatewayEndpoint.REQUESTS_MAX / 16);

    private static final Set<Thread> DISCARDING = ConcurrentHashMap.newKeySet();

    DiscardTimeoutValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        // The previous request of this connection may have run on the same thread.
        endDiscard();
        // Tomcat has rejected it already, and its headers cannot be used.
        boolean isMalformed = response.isError();
        getNext().invoke(request, response);
        boolean hasRest =
                !isMalformed
                        && request.getProtocol().startsWith("HTTP/1.")
                        && RequestShareValve.isUploading(request, false)
                        && !request.isFinished();
        if (hasRest || response.getStatus() >= 400) {
            RequestConnection.setReadTimeout(TIMEOUT_MS);
        }
        if (hasRest && !startDiscard()) {
            request.getCoyoteRequest().action(ActionCode.DISABLE_SWALLOW_INPUT, null);
        }
    }

    private static boolean startDiscard() {
        try {
            return DISCARDS.tryAcquire(1, TimeUnit.SECONDS)
                    && DISCARDING.add(Thread.currentThread());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Called when Tomcat has finished with the connection on this thread. */
    static void endDiscard() {
        if (DISCARDING.remove(Thread.currentThread())) {
            DISCARDS.release();
        }
    }
}
