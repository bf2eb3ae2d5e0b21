package io.taffrail.protocol.link;

import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.protocol.client.NodeAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The order in which a node tries the controllers, and the timeouts, in heartbeat intervals. Owned
 * by the link's loop, except for {@link #current}.
 */
final class ControllerRotation {

    /**
     * An unfenced node abandons a controller that has not responded for this long. A new leader
     * gives each node one session, four heartbeats from the start of its leadership, to find it.
     */
    private static final int RESPONSE_HEARTBEATS = 3;

    /**
     * For an unresponsive controller, which would otherwise delay an unfenced node in every round.
     */
    private static final int UNRESPONSIVE_HEARTBEATS = 1;

    /**
     * To unfence a node or let it shut down, a controller must reach a quorum and may have to
     * change thousands of partitions. No client depends on the node during that time.
     */
    private static final int DECISION_HEARTBEATS = 10;

    /** An election takes a few rounds, so delays and timeouts double only after this many. */
    private static final int ROUNDS_PER_DOUBLING = 4;

    /** Rare enough that an election does not cost a handshake for every request. */
    private static final int ROUNDS_PER_RECONNECT = 8;

    private final List<NodeAddress> all;
    private final Consumer<NodeAddress> disconnect;

    /** The controllers that did not respond to their last request. */
    private final Set<NodeAddress> unresponsive = new HashSet<>();

    private int turn;
    private int currentTurn;
    private int failures;
    private volatile NodeAddress current;

    ControllerRotation(List<NodeAddress> all, Consumer<NodeAddress> disconnect) {
        this.all = all;
        this.disconnect = disconnect;
        this.current = all.getFirst();
    }

    /** The controller that is in use, or was used last. Any thread. */
    NodeAddress current() {
        return current;
    }

    /** Makes the controller whose turn it is the current one. */
    void begin() {
        // The list changes when controllers join or leave.
        List<NodeAddress> now = List.copyOf(all);
        current =
                now.get(
                        Math.floorMod(
                                Math.max(0, now.indexOf(current)) + turn - currentTurn,
                                now.size()));
        currentTurn = turn;
    }

    /**
     * Moves on, so that the next attempt uses the next controller. Connections that keep failing
     * are replaced, because a stale name may have led to another controller.
     */
    void advance() {
        turn++;
        if (turn / all.size() % ROUNDS_PER_RECONNECT == ROUNDS_PER_RECONNECT - 1) {
            disconnect.accept(current);
        }
        failures++;
    }

    /** The current controller is the active one, so no request needs to wait for a silent one. */
    void onAdmitted() {
        unresponsive.forEach(disconnect);
    }

    void resetBackoff() {
        failures = 0;
    }

    /** The delays are for a round of all controllers, because the last one may be the leader. */
    long retryDelayMs(long firstMs, long maxMs) {
        return Math.max(1, backOff(firstMs, Math.max(firstMs, maxMs)) / all.size());
    }

    private long backOff(long first, long max) {
        return new Backoff(first, max).delayMs(1 + failures / all.size() / ROUNDS_PER_DOUBLING);
    }

    /** Records whether the current controller responded. */
    void recordOutcome(boolean hasResponded) {
        if (hasResponded) {
            unresponsive.remove(current);
        } else {
            unresponsive.add(current);
        }
    }

    /**
     * @param isServing whether the node was unfenced in the last heartbeat response
     */
    long heartbeatsToRegister(boolean isServing) {
        // A hung controller must not keep the node from a new leader for a whole session.
        int limit = unresponsive.containsAll(all) ? DECISION_HEARTBEATS : RESPONSE_HEARTBEATS;
        return isServing && all.size() > 1 && unresponsive.contains(current)
                ? backOff(UNRESPONSIVE_HEARTBEATS, limit)
                : DECISION_HEARTBEATS;
    }

    /**
     * @param mayWait whether the node is waiting to be unfenced or to shut down
     */
    int heartbeatsToRespond(boolean mayWait) {
        // Giving up fences the node, and gains nothing if there is no other controller.
        return mayWait || all.size() == 1 ? DECISION_HEARTBEATS : RESPONSE_HEARTBEATS;
    }
}
