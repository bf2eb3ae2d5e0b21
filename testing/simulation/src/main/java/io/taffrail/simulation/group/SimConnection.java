package io.taffrail.simulation.group;

import io.taffrail.simulation.cluster.SimNetwork;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * A connection from a client to one incarnation of a gateway. The client sends its first real
 * request after the ApiVersions response. Either side may close the connection. The gateway may
 * still read requests that were in flight when the client closed it.
 */
final class SimConnection {

    private final int from;
    private final SimProcess client;
    private final SimGroupGateway gateway;
    private final SimProcess server;
    private final SimNetwork network;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private long acceptedNs;
    private boolean isReady;
    private boolean isClosedByGateway;
    private boolean isAbandoned;

    SimConnection(
            int from,
            SimProcess client,
            SimGroupGateway gateway,
            SimNetwork network,
            SimScheduler scheduler) {
        this.from = from;
        this.client = client;
        this.gateway = gateway;
        this.server = gateway.process();
        this.network = network;
        network.send(
                from,
                gateway.id(),
                server,
                () -> {
                    acceptedNs = scheduler.nowNs();
                    respond(() -> {
                        isReady = true;
                        waiting.forEach(this::deliver);
                        waiting.clear();
                    });
                });
    }

    /** Whether the client considers the connection open to that gateway. */
    boolean isOpenTo(SimGroupGateway wanted) {
        return !isAbandoned && wanted == gateway && server == gateway.process();
    }

    long acceptedNs() {
        return acceptedNs;
    }

    /** Sends a request, which runs in the gateway. */
    void send(Runnable request) {
        if (isReady) {
            deliver(request);
        } else {
            waiting.add(request);
        }
    }

    private void deliver(Runnable request) {
        network.send(
                from,
                gateway.id(),
                server,
                () -> {
                    if (!isClosedByGateway) {
                        request.run();
                    }
                });
    }

    /** Sends a response, which runs in the client. */
    void respond(Runnable response) {
        network.send(gateway.id(), from, client, response);
    }

    /** The gateway stops reading requests. The client detects this from the response. */
    void closeByGateway() {
        isClosedByGateway = true;
    }

    /**
     * The client abandons the connection after a timeout, a close by the gateway or a change of
     * coordinator.
     */
    void abandon() {
        isAbandoned = true;
        waiting.clear();
    }
}
