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
    private final SimGateway gateway;
    private final SimProcess life;
    private final SimNetwork network;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private long acceptedNs;
    private boolean isReady;
    private boolean isClosedByGateway;
    private boolean isGivenUp;

    SimConnection(
            int from,
            SimProcess client,
            SimGateway gateway,
            SimNetwork network,
            SimScheduler scheduler) {
        this.from = from;
        this.client = client;
        this.gateway = gateway;
        this.life = gateway.process();
        this.network = network;
        network.send(
                from,
                gateway.id(),
                life,
                () -> {
                    acceptedNs = scheduler.nowNs();
                    answer(() -> {
                        isReady = true;
                        waiting.forEach(this::deliver);
                        waiting.clear();
                    });
                });
    }

    /** Whether the client considers the connection open to that gateway. */
    boolean isOpenTo(SimGateway wanted) {
        return !isGivenUp && wanted == gateway && life == gateway.process();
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
                life,
                () -> {
                    if (!isClosedByGateway) {
                        request.run();
                    }
                });
    }

    /** Sends a response, which runs in the client. */
    void answer(Runnable answer) {
        network.send(gateway.id(), from, client, answer);
    }

    /** The gateway stops reading requests. The client detects this from the response. */
    void closeByGateway() {
        isClosedByGateway = true;
    }

    /**
     * The client abandons the connection after a timeout, a close by the gateway or a change of
     * coordinator.
     */
    void giveUp() {
        isGivenUp = true;
        waiting.clear();
    }
}
