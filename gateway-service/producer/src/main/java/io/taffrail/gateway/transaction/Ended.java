package io.taffrail.gateway.transaction;

import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import org.jspecify.annotations.Nullable;

/**
 * How a transaction has ended.
 *
 * @param next the identity for the next one, or null when a new one is needed
 * @param trouble why it was not committed, or null when it was
 */
record Ended(Result result, @Nullable ProducerIdentity next, @Nullable Trouble trouble) {

    enum Result {
        COMMITTED,
        /** Nothing of it is or will be committed. */
        ABORTED,
        /** As ABORTED, but an unavailable partition blocks its transactional id. */
        BLOCKED,
        /** It was asked to commit, and the answer is missing. */
        UNKNOWN
    }
}
