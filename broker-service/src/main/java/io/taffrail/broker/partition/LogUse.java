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
final class LogUse {

    private final Loop loop;
    private final LogUpkeep.Opener opener;
    private final Function<PartitionLog, PartitionView> publish;
    private final CoalescedWork<PartitionView> viewing = new CoalescedWork<>();

    LogUse(Loop loop, LogUpkeep.Opener opener, Function<PartitionLog, PartitionView> publish) {
        this.loop = loop;
        this.opener = opener;
        this.publish = publish;
    }

    /** The current view; concurrent callers share one query. */
    CompletableFuture<PartitionView> view() {
        return viewing.join(() -> ask(publish));
    }

    <T> CompletableFuture<T> ask(Function<PartitionLog, T> question) {
        var asking = new CompletableFuture<T>();
        loop.execute(() -> ask(question, asking));
        return asking;
    }

    private <T> void ask(Function<PartitionLog, T> question, CompletableFuture<T> asking) {
        try {
            if (!opener.defers(() -> ask(question, asking))) {
                asking.complete(question.apply(opener.open()));
            }
        } catch (IOException e) {
            asking.completeExceptionally(e);
        }
    }
}
