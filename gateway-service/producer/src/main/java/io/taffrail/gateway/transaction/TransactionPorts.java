package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.Transactions;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * The gateway services that transactions depend on.
 *
 * @param loop runs all transactions
 * @param limits the timeouts, and the memory limit for queued writes
 * @param batchBytesMax the {@code max.message.bytes} of a topic
 * @param isUnwritable whether a partition currently rejects writes
 * @param onCommitted receives the duration of a transaction, in nanoseconds
 */
public record TransactionPorts(
        Transactions transactions,
        Loop loop,
        Clock clock,
        TransactionLimits limits,
        ToIntFunction<String> batchBytesMax,
        Predicate<TopicPartition> isUnwritable,
        LongConsumer onCommitted) {

    static final long NS_PER_MS = 1_000_000;

    /** Whether the write may succeed later, in this transaction or in another. */
    public static boolean isRetriable(Rejection why) {
        return TransactionFailure.kind(why.reason()) != TransactionFailure.Kind.FINAL;
    }

    /** The monotonic time, in nanoseconds, that many milliseconds from now. */
    public long deadlineAfterMs(long ms) {
        return clock.nanoTime() + ms * NS_PER_MS;
    }

    public boolean hasPassed(long untilNs) {
        return clock.nanoTime() - untilNs >= 0;
    }
}
