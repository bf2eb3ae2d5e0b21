package io.taffrail.simulation.transaction;

import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Add;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Verified;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Verify;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.api.CoordinatorShards;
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
    private static final long ANSWER_MS = 1_000;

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
        return this.<Verified>ask(
                        calls,
                        CoordinatorShards.shardOfTransaction(claim.transactionalId(), image),
                        (gateway, answer) -> {
                            if (claim.mayAdd()) {
                                gateway.transactions()
                                        .ask(
                                                new Add(
                                                        claim.transactionalId(),
                                                        producer,
                                                        List.of(partition)))
                                        .thenAccept(added ->
                                                answer.accept(
                                                        added.map(_ ->
                                                                new Verified(
                                                                        List.of(partition), -1))));
                            } else {
                                gateway.transactions()
                                        .ask(
                                                new Verify(
                                                        claim.transactionalId(),
                                                        producer,
                                                        List.of(partition)))
                                        .thenAccept(answer);
                            }
                        })
                .thenApply(response ->
                        new Verification(
                                objection(response.map(each -> !each.partitions().isEmpty())),
                                response.fold(Verified::startMs, _ -> -1L)));
    }

    private static Optional<Rejected> objection(Answer<Boolean> answer) {
        return switch (answer) {
            case Answer.Refused<Boolean> refused -> Optional.of(refused.rejected());
            case Answer.Given<Boolean> given ->
                    given.value()
                            ? Optional.empty()
                            : Optional.of(
                                    new Rejected(
                                            ErrorCode.TRANSACTION_ABORTABLE,
                                            "the partition is no part of the transaction"));
        };
    }

    /**
     * @param shard the partition whose coordinator receives the request, or null if it is unknown
     * @param request runs in the gateway
     */
    public <T> CompletableFuture<Answer<T>> ask(
            SimCalls calls,
            @Nullable PartitionImage shard,
            BiConsumer<SimCoordinator.Life, Consumer<Answer<T>>> request) {
        SimCoordinator gateway = shard == null ? null : find(shard.coordinator());
        if (gateway == null) {
            return calls.ask(0, null, ANSWER_MS, _ -> {});
        }
        SimCoordinator.Life life = gateway.life();
        return calls.ask(
                gateway.id(), life.process(), ANSWER_MS, answer -> request.accept(life, answer));
    }
}
