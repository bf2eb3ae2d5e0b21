package io.taffrail.protocol.api;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.client.Lane;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.wire.EndedOffsets;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransactionCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * Verifies with the transaction coordinator that a partition is part of a transaction before the
 * first record is appended (KIP-890). Without this check, a partition could accept records that no
 * marker would ever end.
 */
public final class TransactionPartitions {

    private static final int START_TAG = 10_000;
    private static final short VERSION = 5;
    private static final int TIMEOUT_MS = 5_000;

    private final NodeClient client;
    private final Supplier<MetadataImage> image;

    public TransactionPartitions(NodeClient client, Supplier<MetadataImage> image) {
        this.client = client;
        this.image = image;
    }

    /**
     * A partition and the transaction that writes to it.
     *
     * @param mayAdd whether to add the partition to the transaction if necessary; clients of
     *     transaction version 2 leave that to the broker
     */
    public record Claim(
            String transactionalId,
            long producerId,
            short producerEpoch,
            String topic,
            int partition,
            boolean mayAdd) {}

    /**
     * Completes with empty if the partition is part of the open transaction, or else with the
     * reason. Never fails. The caller retries CONCURRENT_TRANSACTIONS, NOT_COORDINATOR and other
     * transient errors.
     */
    public CompletableFuture<Optional<Rejection>> confirm(Claim claim) {
        return verify(claim).thenApply(Verification::rejection);
    }

    /**
     * @param startMs the start time of the open transaction, or {@link EndedOffsets#UNKNOWN_START}
     */
    public record Verification(Optional<Rejection> rejection, long startMs) {}

    public static void setStart(AddPartitionsToTxnResult result, long startMs) {
        result.unknownTaggedFields()
                .add(
                        new RawTaggedField(
                                START_TAG,
                                ByteBuffer.allocate(Long.BYTES).putLong(startMs).array()));
    }

    private static long startOf(AddPartitionsToTxnResult result) {
        return result.unknownTaggedFields().stream()
                .filter(field -> field.tag() == START_TAG)
                .mapToLong(field -> ByteBuffer.wrap(field.data()).getLong())
                .findFirst()
                .orElse(EndedOffsets.UNKNOWN_START);
    }

    /** Like {@link #confirm}, but also identifies the transaction. */
    public CompletableFuture<Verification> verify(Claim claim) {
        MetadataImage now = image.get();
        PartitionImage coordinatorPartition =
                CoordinatorPartitioner.partitionOfTransaction(claim.transactionalId(), now);
        NodeImage gateway =
                coordinatorPartition == null ? null : now.node(coordinatorPartition.coordinator());
        Endpoint endpoint = gateway == null ? null : Listeners.kafkaEndpoint(gateway);
        Duty duty = Duty.coordinates(CoordinatedTopics.TRANSACTION_STATE, coordinatorPartition);
        if (endpoint == null || duty == null) {
            return CompletableFuture.completedFuture(
                    rejected(
                            ErrorCode.COORDINATOR_NOT_AVAILABLE,
                            "no coordinator is available for transactional id %s"
                                    .formatted(claim.transactionalId())));
        }
        Lane lane = LanePurpose.VERIFICATION.laneOf(claim.transactionalId().hashCode());
        return client.during(duty)
                .sendExactly(
                        new NodeAddress(endpoint.host(), endpoint.port()),
                        lane,
                        request(claim),
                        VERSION,
                        TIMEOUT_MS,
                        AddPartitionsToTxnResponseData.class)
                .handle((response, failure) ->
                        failure == null
                                ? outcome(claim, response)
                                : rejected(
                                        ErrorCode.NETWORK_EXCEPTION,
                                        "the coordinator of transactional id %s did not respond: %s"
                                                .formatted(
                                                        claim.transactionalId(),
                                                        failure.getMessage())));
    }

    private static AddPartitionsToTxnRequestData request(Claim claim) {
        var topics = new AddPartitionsToTxnTopicCollection();
        topics.add(
                new AddPartitionsToTxnTopic()
                        .setName(claim.topic())
                        .setPartitions(List.of(claim.partition())));
        var transactions = new AddPartitionsToTxnTransactionCollection();
        transactions.add(
                new AddPartitionsToTxnTransaction()
                        .setTransactionalId(claim.transactionalId())
                        .setProducerId(claim.producerId())
                        .setProducerEpoch(claim.producerEpoch())
                        .setVerifyOnly(!claim.mayAdd())
                        .setTopics(topics));
        return new AddPartitionsToTxnRequestData().setTransactions(transactions);
    }

    private static Verification outcome(Claim claim, AddPartitionsToTxnResponseData response) {
        short code = response.errorCode();
        if (code == Errors.NONE.code()) {
            code =
                    response.resultsByTransaction()
                            .find(claim.transactionalId())
                            .topicResults()
                            .find(claim.topic())
                            .resultsByPartition()
                            .find(claim.partition())
                            .partitionErrorCode();
        }
        ErrorCode reason = ErrorTable.rejection(code);
        return reason == null
                ? new Verification(
                        Optional.empty(),
                        startOf(response.resultsByTransaction().find(claim.transactionalId())))
                : rejected(
                        reason,
                        "the coordinator of transactional id %s returned an error for %s-%d: %s"
                                .formatted(
                                        claim.transactionalId(),
                                        claim.topic(),
                                        claim.partition(),
                                        Errors.forCode(code).message()));
    }

    private static Verification rejected(ErrorCode reason, String message) {
        return new Verification(
                Optional.of(new Rejection(reason, message)), EndedOffsets.UNKNOWN_START);
    }
}
