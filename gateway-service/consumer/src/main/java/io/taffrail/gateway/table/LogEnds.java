package io.taffrail.gateway.table;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Queries the end offsets of a topic, one query at a time. Callers that arrive during a query share
 * the next one, because its result may be older than their call. Any thread.
 */
final class LogEnds {

    private final Supplier<CompletableFuture<CallResult<Map<TopicPartition, Long>>>> query;
    private final Executor executor;
    private @Nullable CompletableFuture<CallResult<Map<TopicPartition, Long>>> next;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(true);

    LogEnds(
            Supplier<CompletableFuture<CallResult<Map<TopicPartition, Long>>>> query,
            Executor executor) {
        this.query = query;
        this.executor = executor;
    }

    /** The end offsets as of some moment after the call. */
    synchronized CompletableFuture<CallResult<Map<TopicPartition, Long>>> request() {
        if (next == null) {
            next = last.handle((_, _) -> true).thenComposeAsync(_ -> send(), executor);
            last = next;
        }
        return next.copy();
    }

    private CompletableFuture<CallResult<Map<TopicPartition, Long>>> send() {
        synchronized (this) {
            next = null;
        }
        return query.get();
    }
}
