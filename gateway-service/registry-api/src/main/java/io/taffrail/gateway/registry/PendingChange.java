package io.taffrail.gateway.registry;

import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.rules.Change;
import io.taffrail.schema.rules.Change.Decision;
import io.taffrail.schema.rules.Refusal;
import io.taffrail.schema.rules.StableIds;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A change that is queued to be appended to the log. Confined to the loop. */
final class PendingChange<T> {

    private static final Logger LOG = LoggerFactory.getLogger(PendingChange.class);

    private final Change<T> change;
    private final CompletableFuture<Outcome<T>> answer;
    private Outcome<T> outcome =
            new Outcome.Refused<>(Refusal.timeout("it timed out in the queue"));

    PendingChange(Change<T> change, CompletableFuture<Outcome<T>> answer) {
        this.change = change;
        this.answer = answer;
    }

    /** Whether the caller has stopped waiting. */
    boolean isOver() {
        return answer.isDone();
    }

    /**
     * Returns the entries to write. The outcome is reported when they and all earlier entries are
     * written.
     */
    List<RegistryEntry> decide(RegistryImage image, long nowMs) {
        try {
            Decision<T> decision = StableIds.decide(change, image, nowMs);
            outcome = new Outcome.Done<>(decision.answer());
            return decision.entries();
        } catch (Refusal refusal) {
            outcome = new Outcome.Refused<>(refusal);
        } catch (RuntimeException | StackOverflowError e) {
            LOG.error("the registry failed to process a request", e);
            outcome =
                    new Outcome.Refused<>(
                            Refusal.store("internal error in the registry; see the gateway's log"));
        }
        return List.of();
    }

    void tell() {
        answer.complete(outcome);
    }

    void refuse(Refusal refusal) {
        answer.complete(new Outcome.Refused<>(refusal));
    }
}
