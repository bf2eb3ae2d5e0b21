package io.taffrail.gateway.transaction;

import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.link.Transactions;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * What transactions need of their gateway.
 *
 * @param loop on which all of them live
 * @param limits of their times and of the memory of what waits
 * @param batchBytesMax the {@code max.message.bytes} of a topic
 * @param isUnwritable whether a partition cannot be written to now
 * @param onCommitted told how many nanoseconds a transaction has taken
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
    public static boolean mayRunAgain(Rejected why) {
        return Trouble.kind(why.reason()) != Trouble.Kind.FINAL;
    }

    /** The reading of the stopwatch after so many milliseconds. */
    public long inMs(long ms) {
        return clock.nanoTime() + ms * NS_PER_MS;
    }

    boolean isOver(long untilNs) {
        return clock.nanoTime() - untilNs >= 0;
    }
}
