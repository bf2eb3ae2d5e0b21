package io.taffrail.gateway.clusterclient.kafka;

import org.jspecify.annotations.Nullable;

/** The unused producer ids that the controller has allocated to this gateway. */
final class FreeProducerIds {

    private long next;
    private long end;

    synchronized @Nullable Long take() {
        return next < end ? next++ : null;
    }

    /** Installs a new block and returns its first id, atomically. */
    synchronized long refill(long first, int count) {
        next = first + 1;
        end = first + count;
        return first;
    }
}
