package io.taffrail.gateway.produce;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The producer id that all lanes share, which is possible because sequences are per partition. A
 * lane with a sequence error abandons the id and gets a new one, while the other lanes keep theirs.
 */
final class ProducerIds {

    private final Supplier<CompletableFuture<Answer<ProducerIdentity>>> source;
    private @Nullable CompletableFuture<Answer<ProducerIdentity>> current;

    ProducerIds(Supplier<CompletableFuture<Answer<ProducerIdentity>>> source) {
        this.source = source;
    }

    /**
     * The id for a lane that has none. A lane that abandoned an id must call {@link #forget} first.
     */
    CompletableFuture<Answer<ProducerIdentity>> next() {
        CompletableFuture<Answer<ProducerIdentity>> shared;
        synchronized (this) {
            if (current == null || isRefused(current)) {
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

    private static boolean isRefused(CompletableFuture<Answer<ProducerIdentity>> answer) {
        return answer.isDone() && answer.join() instanceof Answer.Refused;
    }
}
