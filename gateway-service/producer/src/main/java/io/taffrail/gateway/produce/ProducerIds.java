package io.taffrail.gateway.produce;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The producer id that all lanes share, which is possible because sequences are per partition. A
 * lane with a sequence error abandons the id and gets a new one, while the other lanes keep theirs.
 */
final class ProducerIds {

    private final Supplier<CompletableFuture<CallResult<ProducerIdentity>>> source;
    private @Nullable CompletableFuture<CallResult<ProducerIdentity>> current;

    ProducerIds(Supplier<CompletableFuture<CallResult<ProducerIdentity>>> source) {
        this.source = source;
    }

    /**
     * The id for a lane that has none. A lane that abandoned an id must call {@link #forget} first.
     */
    CompletableFuture<CallResult<ProducerIdentity>> next() {
        CompletableFuture<CallResult<ProducerIdentity>> shared;
        synchronized (this) {
            if (current == null || hasFailed(current)) {
                current = source.get();
            }
            shared = current;
        }
        return shared;
    }

    /** Makes the next request return a new id. */
    synchronized void forget() {
        current = null;
    }

    private static boolean hasFailed(CompletableFuture<CallResult<ProducerIdentity>> response) {
        return response.isDone() && response.join() instanceof CallResult.Failure;
    }
}
