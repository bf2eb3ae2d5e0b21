package io.taffrail.simulation.transaction;

import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Add;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Verified;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Verify;
import io.taffrail.gateway.link.CallResult;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.api.TransactionPartitions.Claim;
import io.taffrail.protocol.api.TransactionPartitions.Verification;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The gateways, which other nodes look up through their own metadata. */
public final class SimCoordinators {

    public static final int FIRST_ID = 1000;
    private static final long RESPONSE_TIMEOUT_MS = 1_000;

    private final List<SimCoordinator> all = new ArrayList<>();

    public void add(SimCoordinator gateway) {
        all.add(gateway);
    }

    public List<SimCoordinator> all() {
        return all;
    }

    public @Nullable SimCoordinator find(int id) {
        int index = id - FIRST_ID;
        return index < 0 || index >= all.size() ? null : all.get(index);
    }

    /** Verifies a transaction with its coordinator, as a broker or a group coordinator does. */
    CompletableFuture<Verification> verify(SimCalls calls, MetadataImage image, Claim claim) {
        var producer = new ProducerIdentity(claim.producerId(), claim.producerEpoch());
        var partition = new TopicPartition(claim.topic(), claim.partition());
        return this.<Verified>call(
                        calls,
                        CoordinatorPartitioner.partitionOfTransaction(
                                claim.transactionalId(), image),
                        (gateway, result) -> {
                            if (claim.mayAdd()) {
                                gateway.transactions()
                                        .submit(
                                                new Add(
                                                        claim.transactionalId(),
                                                        producer,
                                                        List.of(partition)))
                                        .thenAccept(added ->
                                                result.accept(
                                                        added.map(_ ->
                                                                new Verified(
                                                                        List.of(partition), -1))));
                            } else {
                                gateway.transactions()
                                        .submit(
                                                new Verify(
                                                        claim.transactionalId(),
                                                        producer,
                                                        List.of(partition)))
                                        .thenAccept(result);
                            }
                        })
                .thenApply(response ->
                        new Verification(
                                rejection(response.map(each -> !each.partitions().isEmpty())),
                                response.fold(Verified::startMs, _ -> -1L)));
    }

    private static Optional<Rejection> rejection(CallResult<Boolean> response) {
        return switch (response) {
            case CallResult.Failure<Boolean> rejected -> Optional.of(rejected.rejected());
            case CallResult.Success<Boolean> given ->
                    given.value()
                            ? Optional.empty()
                            : Optional.of(
                                    new Rejection(
                                            ErrorCode.TRANSACTION_ABORTABLE,
                                            "the partition is no part of the transaction"));
        };
    }

    /**
     * @param coordinatorPartition the partition whose coordinator receives the request, or null if
     *     it is unknown
     * @param request runs in the gateway
     */
    public <T> CompletableFuture<CallResult<T>> call(
            SimCalls calls,
            @Nullable PartitionImage coordinatorPartition,
            BiConsumer<SimCoordinator.Incarnation, Consumer<CallResult<T>>> request) {
        SimCoordinator gateway =
                coordinatorPartition == null ? null : find(coordinatorPartition.coordinator());
        if (gateway == null) {
            return calls.call(0, null, RESPONSE_TIMEOUT_MS, _ -> {});
        }
        SimCoordinator.Incarnation incarnation = gateway.incarnation();
        return calls.call(
                gateway.id(),
                incarnation.process(),
                RESPONSE_TIMEOUT_MS,
                response -> request.accept(incarnation, response));
    }
}
