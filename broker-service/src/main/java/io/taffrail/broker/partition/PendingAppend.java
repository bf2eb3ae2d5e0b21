package io.taffrail.broker.partition;

import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.memory.WriteSource;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One partition's part of a produce request, from arrival until acknowledgement.
 *
 * @param request the batches, valid until {@code release} is called
 * @param acks what the acknowledgement waits for
 * @param deadlineNs monotonic time after which an append that waits for replicas fails with a
 *     timeout
 * @param release called once on the partition's loop, when the bytes are no longer needed
 * @param onResult called once on the partition's loop, unless the precondition fails
 * @param precondition evaluated before the write; null if none
 * @param transaction null unless the batch is transactional
 * @param source the request that holds the memory of the batches
 */
public record PendingAppend(
        AppendRequest request,
        Acks acks,
        long deadlineNs,
        Runnable release,
        Consumer<AppendResult> onResult,
        @Nullable Precondition precondition,
        @Nullable ProducerTransaction transaction,
        WriteSource source) {

    /** An append that holds no shared memory. */
    public PendingAppend(
            AppendRequest request,
            Acks acks,
            long deadlineNs,
            Runnable release,
            Consumer<AppendResult> onResult,
            @Nullable Precondition precondition,
            @Nullable ProducerTransaction transaction) {
        this(
                request,
                acks,
                deadlineNs,
                release,
                onResult,
                precondition,
                transaction,
                WriteSource.NONE);
    }

    /** A condition on the log that must hold for the append. */
    @FunctionalInterface
    public interface Precondition {

        /**
         * Called on the partition's loop when all earlier appends are in the log, and again if the
         * append has waited since. If the condition fails, the implementation responds to the
         * sender itself.
         */
        boolean holds(PartitionLog log);
    }

    /** A non-transactional append. */
    public PendingAppend(
            AppendRequest request,
            Acks acks,
            long deadlineNs,
            Runnable release,
            Consumer<AppendResult> onResult,
            @Nullable Precondition precondition) {
        this(request, acks, deadlineNs, release, onResult, precondition, null);
    }

    /** A non-transactional append without a precondition. */
    public PendingAppend(
            AppendRequest request,
            Acks acks,
            long deadlineNs,
            Runnable release,
            Consumer<AppendResult> onResult) {
        this(request, acks, deadlineNs, release, onResult, null, null);
    }

    /**
     * A copy for use after the coordinator has confirmed that the partition is part of the
     * transaction.
     */
    PendingAppend confirmed() {
        return new PendingAppend(
                new AppendRequest(
                        request.batches(),
                        AppendOrigin.CONFIRMED_CLIENT,
                        null,
                        request.timer(),
                        request.order()),
                acks,
                deadlineNs,
                release,
                onResult,
                precondition,
                transaction,
                source);
    }

    /** The size of the batches as received. */
    public int sizeInBytes() {
        return request.batches().remaining();
    }
}
