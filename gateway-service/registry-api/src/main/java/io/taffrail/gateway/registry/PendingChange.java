package io.taffrail.gateway.registry;

import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.rules.RegistryChange;
import io.taffrail.schema.rules.RegistryChange.Decision;
import io.taffrail.schema.rules.RegistryException;
import io.taffrail.schema.rules.StableIds;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A change that is queued to be appended to the log. Confined to the loop. */
final class PendingChange<T> {

    private static final Logger LOG = LoggerFactory.getLogger(PendingChange.class);

    private final RegistryChange<T> change;
    private final CompletableFuture<ChangeOutcome<T>> future;
    private ChangeOutcome<T> outcome =
            new ChangeOutcome.Rejected<>(RegistryException.timeout("it timed out in the queue"));

    PendingChange(RegistryChange<T> change, CompletableFuture<ChangeOutcome<T>> future) {
        this.change = change;
        this.future = future;
    }

    /** Whether the caller has stopped waiting. */
    boolean isAbandoned() {
        return future.isDone();
    }

    /**
     * Returns the entries to write. The outcome is reported when they and all earlier entries are
     * written.
     */
    List<RegistryEntry> decide(RegistryImage image, long nowMs) {
        try {
            Decision<T> decision = StableIds.decide(change, image, nowMs);
            outcome = new ChangeOutcome.Done<>(decision.result());
            return decision.entries();
        } catch (RegistryException rejection) {
            outcome = new ChangeOutcome.Rejected<>(rejection);
        } catch (RuntimeException | StackOverflowError e) {
            LOG.error("the registry failed to process a request", e);
            outcome =
                    new ChangeOutcome.Rejected<>(
                            RegistryException.store(
                                    "internal error in the registry; see the gateway's log"));
        }
        return List.of();
    }

    void complete() {
        future.complete(outcome);
    }

    void reject(RegistryException rejection) {
        future.complete(new ChangeOutcome.Rejected<>(rejection));
    }
}
