package io.taffrail.broker.partition;

import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.memory.WriteSource;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A produce request's share for one partition, from its arrival until it is acknowledged.
 *
 * @param request the bytes, which live until {@code release} is called
 * @param acks what the answer waits for
 * @param deadlineNs on the clock's stopwatch; after it an append that waits for replicas is
 *     answered with a timeout
 * @param release called once on the partition's loop, when the bytes are no longer needed
 * @param answer called once on the partition's loop, unless the precondition does not hold
 * @param precondition judged before it is written, or null for none
 * @param transaction of a transactional batch; null of others
 */
public record PendingAppend(
        AppendRequest request,
        Acks acks,
        long deadlineNs,
        Runnable release,
        Consumer<AppendResult> answer,
        @Nullable Precondition precondition,
        @Nullable ProducerTransaction transaction,
        WriteSource source) {

    /** An append that holds no shared memory. */
    public PendingAppend(
            AppendRequest request,
            Acks acks,
            long deadlineNs,
            Runnable release,
            Consumer<AppendResult> answer,
            @Nullable Precondition precondition,
            @Nullable ProducerTransaction transaction) {
        this(
                request,
                acks,
                deadlineNs,
                release,
                answer,
                precondition,
                transaction,
                WriteSource.NONE);
    }

    /** What must hold of the log for an append. */
    @FunctionalInterface
    public interface Precondition {

        /**
         * Asked on the partition's loop when all appends that came before are in the log, and again
         * when the append has waited since. Where it does not hold, it answers the sender itself.
         */
        boolean holds(PartitionLog log);
    }

    /** An append that is a part of no transaction. */
    public PendingAppend(
            AppendRequest request,
            Acks acks,
            long deadlineNs,
            Runnable release,
            Consumer<AppendResult> answer,
            @Nullable Precondition precondition) {
        this(request, acks, deadlineNs, release, answer, precondition, null);
    }

    /** The same without a precondition. */
    public PendingAppend(
            AppendRequest request,
            Acks acks,
            long deadlineNs,
            Runnable release,
            Consumer<AppendResult> answer) {
        this(request, acks, deadlineNs, release, answer, null, null);
    }

    /** The same again, now that the partition is known to be a part of the transaction. */
    PendingAppend confirmed() {
        return new PendingAppend(
                new AppendRequest(
                        request.batches(), AppendOrigin.CONFIRMED_CLIENT, null, request.timer()),
                acks,
                deadlineNs,
                release,
                answer,
                precondition,
                transaction,
                source);
    }

    /** The record bytes as they came, in bytes. */
    public int sizeInBytes() {
        return request.batches().remaining();
    }
}
