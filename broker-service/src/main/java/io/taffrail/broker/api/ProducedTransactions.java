package io.taffrail.broker.api;

import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.ProducerTransaction;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.protocol.api.TransactionPartitions.Claim;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the transactions of produce requests with their coordinators (KIP-98, KIP-890), and maps
 * errors to the codes that each client version expects.
 */
final class ProducedTransactions {

    /** From this version on, the broker adds the partition to the client's transaction. */
    private static final int ADDED_BY_BROKERS_FROM = 12;

    /** From this version on, clients understand TRANSACTION_ABORTABLE. */
    private static final int ABORTABLE_FROM = 11;

    private final Function<Claim, CompletableFuture<Optional<Rejection>>> coordinators;

    /**
     * @param coordinators verifies that a partition is part of a transaction; never fails
     */
    ProducedTransactions(Function<Claim, CompletableFuture<Optional<Rejection>>> coordinators) {
        this.coordinators = coordinators;
    }

    /** Determines how the log validates the sequence numbers of a transactional batch. */
    static AppendOrigin originOf(int version) {
        return version >= ADDED_BY_BROKERS_FROM
                ? AppendOrigin.NEXT_EPOCH_CLIENT
                : AppendOrigin.CLIENT;
    }

    /** Why the partition can never accept this transactional batch, or null. */
    static @Nullable Rejection rejection(PartitionId id, @Nullable String transactionalId) {
        if (CoordinatedTopics.contains(id.topic())) {
            return new Rejection(
                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                    ("%s does not accept transactional batches: its coordinators store the state of open"
                                    + " transactions as their own records")
                            .formatted(id));
        }
        return transactionalId == null
                ? new Rejection(
                        ErrorCode.INVALID_TXN_STATE,
                        ("received a transactional batch for %s in a request without a transactional id: no"
                                        + " coordinator could complete the transaction")
                                .formatted(id))
                : null;
    }

    /**
     * @param version the version of the produce request
     * @param batch a batch with a complete header
     */
    ProducerTransaction of(int version, String transactionalId, PartitionId id, ByteBuffer batch) {
        var header = new BatchHeader().wrap(batch, batch.position());
        var claim =
                new Claim(
                        transactionalId,
                        header.producerId(),
                        header.producerEpoch(),
                        id.topic(),
                        id.partition(),
                        version >= ADDED_BY_BROKERS_FROM);
        return new OfRequest(claim, version, coordinators);
    }

    private record OfRequest(
            Claim claim,
            int version,
            Function<Claim, CompletableFuture<Optional<Rejection>>> coordinators)
            implements ProducerTransaction {

        @Override
        public long producerId() {
            return claim.producerId();
        }

        @Override
        public short producerEpoch() {
            return claim.producerEpoch();
        }

        @Override
        public CompletableFuture<Optional<Rejection>> confirm() {
            return coordinators.apply(claim);
        }

        @Override
        public Rejection toClient(Rejection rejection) {
            ErrorCode known =
                    switch (rejection.reason()) {
                        // An older client retries only with NOT_ENOUGH_REPLICAS.
                        case CONCURRENT_TRANSACTIONS ->
                                version >= ADDED_BY_BROKERS_FROM
                                        ? ErrorCode.CONCURRENT_TRANSACTIONS
                                        : ErrorCode.NOT_ENOUGH_REPLICAS;
                        case TRANSACTION_ABORTABLE ->
                                version >= ABORTABLE_FROM
                                        ? ErrorCode.TRANSACTION_ABORTABLE
                                        : ErrorCode.INVALID_TXN_STATE;
                        // The code that producers expect from a broker.
                        case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
                        default -> rejection.reason();
                    };
            return new Rejection(known, rejection.message());
        }
    }
}
