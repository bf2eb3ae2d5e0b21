package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Announce;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Announced;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Commit;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.CommitInTransaction;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Results;
import io.taffrail.gateway.link.Answer;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.api.TransactionPartitions.Claim;
import io.taffrail.protocol.api.TransactionPartitions.Verification;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Commits offsets as part of a transaction. The commit is announced to the group's coordinator
 * partition before the transaction coordinator verifies it, so that the partition detects a
 * transaction that ends in between.
 */
public final class TransactionalCommits {

    private final Shards shards;
    private final Function<Claim, CompletableFuture<Verification>> coordinators;

    /**
     * @param coordinators verifies that a coordinator partition is part of a transaction
     */
    public TransactionalCommits(
            Shards shards, Function<Claim, CompletableFuture<Verification>> coordinators) {
        this.shards = shards;
        this.coordinators = coordinators;
    }

    /**
     * @param claim names the group's coordinator partition
     */
    public CompletableFuture<Answer<Results>> commit(Commit commit, Claim claim) {
        return shards.ask(new Announce(commit.groupId(), claim.producerId()))
                .thenCompose(answer ->
                        switch (answer) {
                            case Answer.Refused<Announced> refused -> refused(refused.rejected());
                            case Answer.Given<Announced> given ->
                                    confirm(commit, claim, given.value());
                        });
    }

    private CompletableFuture<Answer<Results>> confirm(
            Commit commit, Claim claim, Announced announcement) {
        return coordinators
                .apply(claim)
                .thenCompose(result ->
                        result.objection().isPresent()
                                ? refused(ofAnother(result.objection().get()))
                                : shards.ask(
                                        new CommitInTransaction(
                                                commit,
                                                claim.producerId(),
                                                claim.producerEpoch(),
                                                result.startMs(),
                                                announcement)));
    }

    /**
     * An error about the transaction's coordinator must not make the client look for another group
     * coordinator.
     */
    private static Rejected ofAnother(Rejected why) {
        return why.reason() == ErrorCode.NOT_COORDINATOR
                        || why.reason() == ErrorCode.COORDINATOR_NOT_AVAILABLE
                ? new Rejected(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, why.message())
                : why;
    }

    private static CompletableFuture<Answer<Results>> refused(Rejected why) {
        return CompletableFuture.completedFuture(Answer.refused(why));
    }
}
