package io.taffrail.gateway.transaction;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.transaction.Trouble.Kind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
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
    private final GroupCommit<Write> commits;

    /**
     * @param nodeId the id of this gateway
     */
    public TransactionPool(TransactionPorts ports, int nodeId) {
        this.ports = ports;
        this.commits =
                new GroupCommit<>(
                        ports,
                        IntStream.range(0, IDS)
                                .mapToObj(i -> "taffrail-gateway-" + nodeId + "-" + i)
                                .toList(),
                        false,
                        new Steps());
    }

    private static final class Write extends WaitingWrite {
        final CompletableFuture<Answer<Places>> answer;

        Write(AtomicWrite write, long untilNs, CompletableFuture<Answer<Places>> answer) {
            super(write, untilNs);
            this.answer = answer;
        }
    }

    /**
     * Completes when the whole write is visible to {@code read_committed} consumers, or when none
     * of it will be committed. REQUEST_TIMED_OUT means that the result is unknown.
     */
    public CompletableFuture<Answer<Places>> write(AtomicWrite write) {
        var answer = new CompletableFuture<Answer<Places>>();
        var waiting = new Write(write, ports.inMs(ports.limits().deliveryTimeoutMs()), answer);
        boolean isTaken = ports.loop().offer(() -> commits.add(waiting));
        if (!isTaken) {
            answer.complete(
                    Answer.refused(
                            ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                            "the gateway has too many pending transactions: retry in a second"));
        }
        return answer;
    }

    private final class Steps implements CommitSteps<Write> {

        @Override
        public void begun(Runnable ready) {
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
                List<Write> group, List<Places> places, ProducerIdentity producer) {
            return null;
        }

        @Override
        public void committed(
                List<Write> group, List<Places> places, @Nullable PartitionRecords last) {
            for (int i = 0; i < group.size(); i++) {
                group.get(i).answer.complete(Answer.of(places.get(i)));
            }
        }

        @Override
        public void refused(Write write, Rejected why) {
            boolean isRetriable = Trouble.kind(why.reason()) == Kind.RETRIABLE;
            if (isRetriable && !ports.isOver(write.untilNs())) {
                ports.loop().schedule(RETRY_MS, () -> commits.add(write));
            } else {
                write.answer.complete(Answer.refused(why));
            }
        }

        @Override
        public void undecided(List<Write> group, Rejected why) {
            var unknown =
                    new Rejected(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "it is not known whether the transaction was committed ("
                                    + why.message()
                                    + "): check for its records before you retry, or send such requests with an Idempotency-Key");
            group.forEach(write -> write.answer.complete(Answer.refused(unknown)));
        }
    }
}
