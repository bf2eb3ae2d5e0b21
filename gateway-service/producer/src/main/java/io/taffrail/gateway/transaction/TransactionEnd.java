package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import org.jspecify.annotations.Nullable;

/**
 * The result of a transaction.
 *
 * @param next the producer identity for the next transaction, or null if a new one is needed
 * @param failure why it was not committed, or null if it was
 */
record TransactionEnd(
        Result result, @Nullable ProducerIdentity next, @Nullable TransactionFailure failure) {

    enum Result {
        COMMITTED,
        /** No part of it is or will be committed. */
        ABORTED,
        /** As ABORTED, but an unavailable partition blocks its transactional id. */
        BLOCKED,
        /** The commit was requested, but no response was received. */
        UNKNOWN
    }
}
