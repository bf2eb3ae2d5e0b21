package io.taffrail.gateway.table;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.table.ConditionalWrite.Hidden;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Waits for open transactions that hide an offset from {@code read_committed} consumers. */
public final class OpenTransactionWaiter {

    /** The retries total more than a second, within which most transactions end. */
    private static final int RETRIES_MAX = 8;

    private static final Backoff BACKOFF = new Backoff(5, 1_000);

    private final PartitionReader reader;
    private final Scheduler scheduler;

    public OpenTransactionWaiter(PartitionReader reader, Scheduler scheduler) {
        this.reader = reader;
        this.scheduler = scheduler;
    }

    /** Empty once no transaction hides the offset, or else where the open transaction begins. */
    public CompletableFuture<CallResult<OptionalLong>> awaitEnd(
            TopicPartition partition, long offset) {
        return awaitEnd(partition, offset, 1);
    }

    /** Empty once every record that the partitions have now is visible or aborted. */
    public CompletableFuture<CallResult<Optional<Hidden>>> awaitAll(
            List<TopicPartition> partitions) {
        return partitions.stream()
                .map(this::awaitAll)
                .reduce(
                        CompletableFuture.completedFuture(CallResult.of(Optional.empty())),
                        (one, other) -> one.thenCombine(other, OpenTransactionWaiter::first));
    }

    private CompletableFuture<CallResult<Optional<Hidden>>> awaitAll(TopicPartition partition) {
        return reader.offset(partition, PartitionReader.LATEST, Isolation.UNCOMMITTED)
                .thenCompose(end -> end.thenRequest(offset -> awaitEnd(partition, offset - 1)))
                .thenApply(response ->
                        response.map(from ->
                                from.stream()
                                        .mapToObj(offset -> new Hidden(partition, offset))
                                        .findAny()));
    }

    private static CallResult<Optional<Hidden>> first(
            CallResult<Optional<Hidden>> one, CallResult<Optional<Hidden>> other) {
        return one.flatMap(hidden -> hidden.isPresent() ? one : other);
    }

    private CompletableFuture<CallResult<OptionalLong>> awaitEnd(
            TopicPartition partition, long offset, int attempt) {
        return reader.offset(partition, PartitionReader.LATEST, Isolation.COMMITTED)
                .thenCombine(
                        reader.offset(partition, PartitionReader.LATEST, Isolation.UNCOMMITTED),
                        (stable, end) ->
                                stable.flatMap(from -> end.map(to -> hidden(offset, from, to))))
                .thenCompose(response ->
                        attempt <= RETRIES_MAX && response.fold(OptionalLong::isPresent, _ -> false)
                                ? scheduler.after(
                                        BACKOFF.delayMs(attempt),
                                        () -> awaitEnd(partition, offset, attempt + 1))
                                : CompletableFuture.completedFuture(response));
    }

    private static OptionalLong hidden(long offset, long stableOffset, long highWatermark) {
        return stableOffset > offset || stableOffset >= highWatermark
                ? OptionalLong.empty()
                : OptionalLong.of(stableOffset);
    }
}
