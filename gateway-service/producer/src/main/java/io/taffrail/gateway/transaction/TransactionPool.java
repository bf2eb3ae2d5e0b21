package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.transaction.TransactionFailure.Kind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs atomic writes under this gateway's transactional ids. A restarted gateway uses the same ids,
 * which ends the transactions that its previous run left open. Thread-safe.
 */
public final class TransactionPool {

    /** Each id runs one transaction at a time, which contains the writes of many requests. */
    private static final int IDS = 8;

    private static final int RETRY_MS = 50;

    private final TransactionPorts ports;
    private final TransactionBatcher<Write> commits;

    /**
     * @param nodeId the id of this gateway
     */
    public TransactionPool(TransactionPorts ports, int nodeId) {
        this.ports = ports;
        this.commits =
                new TransactionBatcher<>(
                        ports,
                        IntStream.range(0, IDS)
                                .mapToObj(i -> "taffrail-gateway-" + nodeId + "-" + i)
                                .toList(),
                        false,
                        new Steps());
    }

    private static final class Write extends WaitingWrite {
        final CompletableFuture<CallResult<RecordPositions>> result;

        Write(
                AtomicWrite write,
                long untilNs,
                CompletableFuture<CallResult<RecordPositions>> result) {
            super(write, untilNs);
            this.result = result;
        }
    }

    /**
     * Completes when the whole write is visible to {@code read_committed} consumers, or when none
     * of it will be committed. REQUEST_TIMED_OUT means that the result is unknown.
     */
    public CompletableFuture<CallResult<RecordPositions>> write(AtomicWrite write) {
        var result = new CompletableFuture<CallResult<RecordPositions>>();
        var waiting =
                new Write(write, ports.deadlineAfterMs(ports.limits().deliveryTimeoutMs()), result);
        boolean isTaken = ports.loop().offer(() -> commits.add(waiting));
        if (!isTaken) {
            result.complete(
                    CallResult.failure(
                            ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                            "the gateway has too many pending transactions: retry in a second"));
        }
        return result;
    }

    private final class Steps implements CommitSteps<Write> {

        @Override
        public void initialized(Runnable ready) {
            ready.run();
        }

        @Override
        public int spareIds() {
            return 0;
        }

        @Override
        public void confirm(List<Write> group, PartitionRecords last, Consumer<Boolean> mayCommit) {
            mayCommit.accept(true);
        }

        @Override
        public boolean isNeeded(Write write) {
            return true;
        }

        @Override
        public @Nullable TopicPartition lastPartition() {
            return null;
        }

        @Override
        public @Nullable PartitionRecords last(
                List<Write> group, List<RecordPositions> positions, ProducerIdentity producer) {
            return null;
        }

        @Override
        public void committed(
                List<Write> group,
                List<RecordPositions> positions,
                @Nullable PartitionRecords last) {
            for (int i = 0; i < group.size(); i++) {
                group.get(i).result.complete(CallResult.of(positions.get(i)));
            }
        }

        @Override
        public void rejected(Write write, Rejection why) {
            boolean isRetriable = TransactionFailure.kind(why.reason()) == Kind.RETRIABLE;
            if (isRetriable && !ports.hasPassed(write.untilNs())) {
                ports.loop().schedule(RETRY_MS, () -> commits.add(write));
            } else {
                write.result.complete(CallResult.failure(why));
            }
        }

        @Override
        public void undecided(List<Write> group, Rejection why) {
            var unknown =
                    new Rejection(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "it is not known whether the transaction was committed ("
                                    + why.message()
                                    + "): check for its records before you retry, or send such requests with an Idempotency-Key");
            group.forEach(write -> write.result.complete(CallResult.failure(unknown)));
        }
    }
}
