package io.taffrail.gateway.app;

import org.springframework.context.SmartLifecycle;

/**
 * The first shutdown step: sends clients to other gateways, and makes streams leave their groups
 * while connections and coordinators still work. Separate from {@link GatewayLifecycle}, which must
 * stop after the web server.
 */
public final class StreamShutdown implements SmartLifecycle {

    /**
     * Above the web server's two phases (1024 and 2048 below the default), because it needs the
     * server's sockets.
     */
    private static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 512;

    private final GatewayNode node;
    private volatile boolean isRunning;

    StreamShutdown(GatewayNode node) {
        this.node = node;
    }

    @Override
    public void start() {
        isRunning = true;
    }

    @Override
    public void stop() {
        isRunning = false;
        node.closeStreams();
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
