package io.taffrail.gateway.ws;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.kernel.fault.Rejected;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * All sockets of this gateway: counts them, sends pings, and closes them when the gateway stops.
 */
public final class OpenSockets {

    private static final int RECONNECT_AFTER_MS = 2000;
    private static final long FAREWELL_MS_MAX = 1_000;

    private final SocketLimits limits;
    private final UnreadBytes unread;
    private final AtomicLong refused = new AtomicLong();
    private final Map<Socket, Session> sockets = new ConcurrentHashMap<>();
    private volatile boolean isClosing;
    private long ticks;

    public OpenSockets(SocketLimits limits) {
        this.limits = limits;
        this.unread = new UnreadBytes(limits.unreadBytesMax());
    }

    UnreadBytes unread() {
        return unread;
    }

    void opened(Socket socket, Session session) {
        sockets.put(socket, session);
        if (isClosing) {
            var _ = farewell(socket);
        }
    }

    void closed(Socket socket) {
        Session session = sockets.remove(socket);
        if (session != null) {
            session.closed();
        }
    }

    public int count() {
        return sockets.size();
    }

    /** How many may be open. */
    public int max() {
        return limits.sockets().max();
    }

    /** How many were refused because so many were open. */
    public long refused() {
        return refused.get();
    }

    /** The bytes that are kept for clients that do not read. */
    public long unreadBytes() {
        return unread.count();
    }

    /**
     * Sockets in their handshake are not counted yet, so the maximum may be exceeded by a few.
     *
     * @throws ProblemException when there is no room for another one
     */
    void requireRoom() {
        if (sockets.size() >= max()) {
            refused.incrementAndGet();
            throw new ProblemException(limits.sockets().refusal());
        }
    }

    /** Called once a second by one thread, which must not block on a slow socket. */
    public void tick() {
        ticks++;
        long pingTicks = Math.max(1, limits.pingMs() / 1000);
        sockets.forEach((socket, session) -> {
            Rejected objection = session.objection();
            if (socket.isClosed()) {
                closed(socket);
            } else if (objection != null) {
                // A close frame may wait for the client.
                Thread.ofVirtual().name("objection").start(() -> end(socket, objection));
            } else if (Math.max(socket.silentMs(), socket.fullMs()) > limits.silenceMsMax()) {
                // It answered no ping, so a close frame would only block.
                socket.disconnect();
                closed(socket);
            } else if (Math.floorMod(socket.hashCode() - ticks, pingTicks) == 0) {
                // Each in its own second: a hundred thousand at once would take much memory.
                Thread.ofVirtual().start(socket::ping);
            }
        });
    }

    private void end(Socket socket, Rejected objection) {
        Problem problem = Problem.of(objection);
        socket.close(CloseCode.ofStatus(problem.status()), problem.detail());
        closed(socket);
    }

    /**
     * Tells every client to reconnect later, also new ones, and closes the sockets. Returns when
     * all were told, or after a moment, so that a client that does not read delays no other.
     */
    public void closeAll() {
        isClosing = true;
        CompletableFuture.allOf(
                        sockets.keySet().stream()
                                .map(this::farewell)
                                .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, FAREWELL_MS_MAX, TimeUnit.MILLISECONDS)
                .join();
    }

    private CompletableFuture<?> farewell(Socket socket) {
        var told = new CompletableFuture<Void>();
        Thread.ofVirtual()
                .name("farewell")
                .start(() -> {
                    try {
                        JsonBytes farewell = ServerFrames.goingAway(RECONNECT_AFTER_MS);
                        socket.send(farewell);
                    } catch (IOException e) {
                        // It is gone already.
                    }
                    socket.close(CloseCode.GOING_AWAY, "the gateway stops");
                    closed(socket);
                    socket.awaitGone();
                    told.complete(null);
                });
        return told;
    }
}
