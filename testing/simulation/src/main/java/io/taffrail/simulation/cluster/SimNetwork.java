package io.taffrail.simulation.cluster;

import io.taffrail.protocol.client.NodeAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Delivers messages between nodes, with delays and losses. Messages in one direction between two
 * nodes arrive in order, as on a connection; all others can be reordered. A request and its
 * response are separate messages, so either can be lost.
 */
public final class SimNetwork {

    private final SimScheduler scheduler;
    private final Random random;
    private final Set<Link> disconnected = new HashSet<>();
    private final Map<Link, Long> lastArrivalNs = new HashMap<>();
    private long delayNsMax = 1_000_000;
    private double loss;
    private final Map<NodeAddress, SimTransport> listeners = new HashMap<>();
    private int addresses;
    private Observer observer = (_, _, _) -> {};

    private record Link(int from, int to) {}

    public SimNetwork(SimScheduler scheduler, Random random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    /** The address of a new machine. */
    public NodeAddress newAddress() {
        return new NodeAddress("sim", ++addresses);
    }

    /** Reports every response that a handler gives, even if it never reaches its client. */
    public void observe(Observer newObserver) {
        observer = newObserver;
    }

    /** Receives the requests that nodes have handled. */
    @FunctionalInterface
    public interface Observer {
        void onResponse(ApiMessage request, ApiMessage response, long sentNs);
    }

    Observer observer() {
        return observer;
    }

    /** The latest process that has listened at each address. */
    Map<NodeAddress, SimTransport> listeners() {
        return listeners;
    }

    SimScheduler scheduler() {
        return scheduler;
    }

    Random random() {
        return random;
    }

    /** Sets the maximum delay of a message. */
    public void delay(long nanosMax) {
        delayNsMax = nanosMax;
    }

    /**
     * @param probability the probability that a message is lost, from 0 to 1
     */
    public void lossProbability(double probability) {
        loss = probability;
    }

    /**
     * Drops all messages in this direction, including those in flight. The other direction stays
     * open.
     */
    public void disconnect(int from, int to) {
        disconnected.add(new Link(from, to));
    }

    public void reconnect(int from, int to) {
        disconnected.remove(new Link(from, to));
    }

    /** Holds messages in this direction for the given duration, and then delivers them in order. */
    public void stall(int from, int to, long durationNs) {
        lastArrivalNs.merge(new Link(from, to), scheduler.nowNs() + durationNs, Math::max);
    }

    /** Ends all network partitions. */
    public void reconnect() {
        disconnected.clear();
    }

    /** Ends all network partitions and message loss. */
    public void heal() {
        disconnected.clear();
        loss = 0;
    }

    /**
     * Delivers a message to a process, unless the message is lost or the process has exited.
     *
     * @param delivery runs in the receiver
     */
    public void send(int from, int to, SimProcess receiver, Runnable delivery) {
        send(from, to, receiver, delivery, () -> {});
    }

    /**
     * @param onLost runs instead of the delivery, and before those of later messages
     */
    void send(int from, int to, SimProcess receiver, Runnable delivery, Runnable onLost) {
        var link = new Link(from, to);
        boolean isLost = random.nextDouble() < loss;
        long arrivesNs = scheduler.nowNs() + 1 + random.nextLong(delayNsMax);

        // One nanosecond apart, because the scheduler shuffles simultaneous events.
        long inOrderNs = Math.max(arrivesNs, lastArrivalNs.getOrDefault(link, 0L) + 1);
        lastArrivalNs.put(link, inOrderNs);
        scheduler.after(
                inOrderNs - scheduler.nowNs(),
                () -> {
                    if (isLost || disconnected.contains(link) || !receiver.isAlive()) {
                        onLost.run();
                    } else {
                        receiver.run(delivery);
                    }
                });
    }
}
