package io.taffrail.broker.api;

import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.partition.ProducerTransaction;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.kernel.fault.Rejected;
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
 * The transactions of produce requests (KIP-98, KIP-890), as coordinators know them and as clients
 * of different versions want to hear of them.
 */
final class ProducedTransactions {

    /** Clients leave it to the broker to add the partition to their transaction. */
    private static final int ADDED_BY_BROKERS_FROM = 12;

    /** Clients know TRANSACTION_ABORTABLE. */
    private static final int ABORTABLE_FROM = 11;

    private final Function<Claim, CompletableFuture<Optional<Rejected>>> coordinators;

    /**
     * @param coordinators asked whether a partition is a part of a transaction; never fails
     */
    ProducedTransactions(Function<Claim, CompletableFuture<Optional<Rejected>>> coordinators) {
        this.coordinators = coordinators;
    }

    /** How the log is to judge the sequences of a batch in a transaction. */
    static AppendOrigin originOf(int version) {
        return version >= ADDED_BY_BROKERS_FROM
                ? AppendOrigin.NEXT_EPOCH_CLIENT
                : AppendOrigin.CLIENT;
    }

    /** Why a transactional batch can never be taken there, or null. */
    static @Nullable Rejected objection(PartitionId id, @Nullable String transactionalId) {
        if (CoordinatedTopics.contains(id.topic())) {
            return new Rejected(
                    Rejection.INVALID_TOPIC_EXCEPTION,
                    ("%s does not accept transactional batches: its coordinators store the state of open"
                                    + " transactions as their own records")
                            .formatted(id));
        }
        return transactionalId == null
                ? new Rejected(
                        Rejection.INVALID_TXN_STATE,
                        ("received a transactional batch for %s in a request without a transactional id: no"
                                        + " coordinator could complete the transaction")
                                .formatted(id))
                : null;
    }

    /**
     * @param version of the produce request
     * @param batch whose header is there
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
            Function<Claim, CompletableFuture<Optional<Rejected>>> coordinators)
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
        public CompletableFuture<Optional<Rejected>> confirm() {
            return coordinators.apply(claim);
        }

        @Override
        public Rejected toClient(Rejected refusal) {
            Rejection known =
                    switch (refusal.reason()) {
                        // An older client would not try again, but for this.
                        case CONCURRENT_TRANSACTIONS ->
                                version >= ADDED_BY_BROKERS_FROM
                                        ? Rejection.CONCURRENT_TRANSACTIONS
                                        : Rejection.NOT_ENOUGH_REPLICAS;
                        case TRANSACTION_ABORTABLE ->
                                version >= ABORTABLE_FROM
                                        ? Rejection.TRANSACTION_ABORTABLE
                                        : Rejection.INVALID_TXN_STATE;
                        // What producers expect of brokers.
                        case PRODUCER_FENCED -> Rejection.INVALID_PRODUCER_EPOCH;
                        default -> refusal.reason();
                    };
            return new Rejected(known, refusal.message());
        }
    }
}
