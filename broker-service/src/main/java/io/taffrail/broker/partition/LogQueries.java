package io.taffrail.broker.partition;

import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Runs queries against a partition's log, opening it if necessary. Thread-safe; queries run on the
 * loop.
 */
final class LogQueries {

    private final Loop loop;
    private final PartitionMaintenance.Opener opener;
    private final Function<PartitionLog, PartitionView> publish;
    private final CoalescedWork<PartitionView> viewing = new CoalescedWork<>();

    LogQueries(
            Loop loop,
            PartitionMaintenance.Opener opener,
            Function<PartitionLog, PartitionView> publish) {
        this.loop = loop;
        this.opener = opener;
        this.publish = publish;
    }

    /** The current view; concurrent callers share one query. */
    CompletableFuture<PartitionView> view() {
        return viewing.join(() -> query(publish));
    }

    <T> CompletableFuture<T> query(Function<PartitionLog, T> query) {
        var result = new CompletableFuture<T>();
        loop.execute(() -> query(query, result));
        return result;
    }

    private <T> void query(Function<PartitionLog, T> query, CompletableFuture<T> result) {
        try {
            if (!opener.defers(() -> query(query, result))) {
                result.complete(query.apply(opener.open()));
            }
        } catch (IOException e) {
            result.completeExceptionally(e);
        }
    }
}
