package io.taffrail.protocol.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.protocol.wire.Api;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * The server's end of a connection from another node, without a socket. As on a socket, requests
 * are parsed from their bytes and pipelined, and get their responses in order. Owned by its loop.
 */
public final class MemoryConnection implements RequestSource {

    private final Server server;
    private final InetSocketAddress peer;
    private final Client client;
    private final long openedNs;
    private final Deque<Exchange> inFlight = new ArrayDeque<>();
    private final List<Runnable> onClose = new ArrayList<>();
    private boolean isActive = true;

    /**
     * @param access the permissions of its clients
     */
    public record Server(ApiRouter router, Loop loop, Clock clock, Supplier<Access> access) {}

    /** The other end. Called on the server's loop. */
    public interface Client {

        /**
         * @param response null if the request has none
         */
        void onResponse(Exchange exchange, @Nullable ApiMessage response);

        void onClosed(@Nullable String why);
    }

    /**
     * @param openedNs when the client connected, on the server's clock
     */
    public MemoryConnection(Server server, InetSocketAddress peer, long openedNs, Client client) {
        this.server = server;
        this.peer = peer;
        this.openedNs = openedNs;
        this.client = client;
    }

    /** The version that the two ends would negotiate for that request. */
    public short highestVersion(ApiMessage request) {
        ApiHandler handler =
                Objects.requireNonNull(
                        server.router().find(request.apiKey()), request.getClass().getName());
        return (short) Math.min(handler.range().max(), request.highestSupportedVersion());
    }

    /**
     * @param request a header and a body, without the length
     */
    public void receive(ByteBuffer request) {
        if (!isActive) {
            return;
        }
        ByteBuf frame = Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(request));
        RequestParser.Parsed parsed =
                new RequestParser(server.router(), Integer.MAX_VALUE).parse(frame);
        var exchange =
                new Exchange(
                        this,
                        parsed.api(),
                        parsed.version(),
                        parsed.correlationId(),
                        parsed.clientId(),
                        parsed.request(),
                        frame,
                        null,
                        nanoTime());
        inFlight.add(exchange);
        exchange.attempt(() -> parsed.handler().handle(exchange));
    }

    @Override
    public void onResponseReady() {
        while (!inFlight.isEmpty() && inFlight.element().isDone()) {
            Exchange exchange = inFlight.remove();
            client.onResponse(exchange, exchange.response());
            if (exchange.isLast()) {
                close();
                client.onClosed(null);
            }
        }
    }

    /** Called when the client has closed its end. */
    public void close() {
        if (isActive) {
            isActive = false;
            List<Exchange> abandoned = inFlight();
            inFlight.clear();
            abandoned.forEach(Exchange::interrupt);
            onClose.forEach(Runnable::run);
        }
    }

    @Override
    public void reject(@Nullable String why) {
        onLoop(() -> {
            close();
            client.onClosed(why);
        });
    }

    @Override
    public void onClose(Runnable action) {
        onLoop(() -> {
            if (isActive) {
                onClose.add(action);
            } else {
                action.run();
            }
        });
    }

    @Override
    public void onLoop(Runnable task) {
        if (server.loop().isCurrent()) {
            task.run();
        } else {
            server.loop().execute(task);
        }
    }

    @Override
    public void schedule(Runnable task, long ms) {
        onLoop(() -> server.loop().schedule(ms, task));
    }

    @Override
    public Access currentAccess() {
        return server.access().get();
    }

    @Override
    public boolean isInternal() {
        return true;
    }

    @Override
    public void onDenied(Api api) {
        // Denials are only logged and counted for sockets.
    }

    @Override
    public InetSocketAddress peer() {
        return peer;
    }

    @Override
    public String listener() {
        return Endpoint.KAFKA;
    }

    @Override
    public TimedExecutor executor() {
        return server.loop();
    }

    @Override
    public boolean skipsInternalTopics() {
        return true;
    }

    @Override
    public long nanoTime() {
        return server.clock().nanoTime();
    }

    @Override
    public long sentAfterNs() {
        return openedNs;
    }

    @Override
    public List<Exchange> inFlight() {
        return List.copyOf(inFlight);
    }

    @Override
    public void pauseReading(long ms) {
        // Nodes are not throttled.
    }

    @Override
    public boolean isShortOfResponseMemory() {
        return false;
    }

    @Override
    public boolean isActive() {
        return isActive;
    }
}
