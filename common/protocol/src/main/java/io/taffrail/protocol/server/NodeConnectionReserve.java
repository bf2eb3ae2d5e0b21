package io.taffrail.protocol.server;

import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reserved capacity for connections beyond the client limits, whose peers have yet to prove that
 * they are nodes. A node does so quickly, so the oldest connection is evicted for a new one.
 * Thread-safe.
 */
final class NodeConnectionReserve {

    private static final int CONNECTIONS_MIN = 64;
    private static final int CONNECTIONS_DIVISOR = 10;
    private static final long PROOF_MS_MAX = 5_000;

    private final int connectionsMax;
    private final RequestObserver observer;
    private final SequencedSet<Candidate> candidates = new LinkedHashSet<>();

    NodeConnectionReserve(int clientConnectionsMax, RequestObserver observer) {
        this.connectionsMax = Math.max(CONNECTIONS_MIN, clientConnectionsMax / CONNECTIONS_DIVISOR);
        this.observer = observer;
    }

    /**
     * Returns null if there is no room. On the channel's event loop.
     *
     * @param excess by how many the open connections exceed the limit for clients
     * @param closeDelayMs how long a rejected client waits for the disconnect
     */
    synchronized @Nullable Candidate enter(Channel channel, int excess, long closeDelayMs) {
        if (excess >= connectionsMax || candidates.size() >= connectionsMax) {
            if (candidates.isEmpty()) {
                return null;
            }
            candidates.getFirst().close();
        }
        var candidate = new Candidate(channel, closeDelayMs);
        candidates.add(candidate);
        Future<?> timeout =
                channel.eventLoop().schedule(candidate::close, PROOF_MS_MAX, TimeUnit.MILLISECONDS);
        channel.closeFuture()
                .addListener(_ -> {
                    timeout.cancel(false);
                    if (leave(candidate)) {
                        observer.onRejected();
                    }
                });
        return candidate;
    }

    private synchronized boolean leave(Candidate candidate) {
        return candidates.remove(candidate);
    }

    /** A connection that may only authenticate until it is known to be a node's. */
    final class Candidate {

        private final Channel channel;
        private final long closeDelayMs;

        private Candidate(Channel channel, long closeDelayMs) {
            this.channel = channel;
            this.closeDelayMs = closeDelayMs;
        }

        void accept() {
            leave(this);
        }

        /** The delay slows down a client that reconnects at once. */
        void reject() {
            channel.eventLoop().schedule(this::close, closeDelayMs, TimeUnit.MILLISECONDS);
        }

        private void close() {
            if (leave(this)) {
                observer.onRejected();
                channel.close();
            }
        }
    }
}
