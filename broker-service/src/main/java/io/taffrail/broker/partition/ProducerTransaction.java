package io.taffrail.broker.partition;

import io.taffrail.kernel.fault.Rejection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The transaction that a batch was sent in. */
public interface ProducerTransaction {

    long producerId();

    short producerEpoch();

    /**
     * Asks the coordinator whether the partition is part of the transaction. Completes on any
     * thread and never fails.
     *
     * @return empty if it is, otherwise the rejection
     */
    CompletableFuture<Optional<Rejection>> confirm();

    /** Maps the coordinator's error to one that the producer's version understands. */
    Rejection toClient(Rejection rejection);
}
