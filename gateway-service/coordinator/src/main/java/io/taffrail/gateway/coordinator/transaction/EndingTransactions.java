package io.taffrail.gateway.coordinator.transaction;

import io.taffrail.gateway.coordinator.Call;
import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Identified;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests that wait for the markers of a decided transaction: later requests for the same id,
 * and those that wait until consumers can see the outcome. Markers are normally fast, so waiting is
 * better than a rejection followed by a backoff. If they are slow, all waiting requests get a
 * response, since other responses on their connections are queued behind them. This state is lost
 * with the coordinator partition.
 */
final class EndingTransactions {

    private final Map<String, Ending> byId = new HashMap<>();

    /** One transaction that is ending. */
    static final class Ending {
        private final MarkersDue due;
        private final List<Call<? extends TransactionRequest<?>>> held = new ArrayList<>();
        private final List<Reply<Identified>> watching = new ArrayList<>();
        private boolean isSlow;

        private Ending(MarkersDue due) {
            this.due = due;
        }

        /**
         * Whether it waits for this exact instance, and not for equal markers that were requested
         * before the log was reloaded. In that case the current markers are still in flight, and
         * would end the next transaction.
         */
        boolean waitsFor(MarkersDue written) {
            return due == written;
        }

        /**
         * @return false if the markers are slow, so that requests are no longer held
         */
        boolean hold(Call<? extends TransactionRequest<?>> call) {
            return !isSlow && held.add(call);
        }

        boolean watch(Reply<Identified> reply) {
            return !isSlow && watching.add(reply);
        }

        /** Removes and returns the held requests, in order. */
        List<Call<? extends TransactionRequest<?>>> takeHeld() {
            List<Call<? extends TransactionRequest<?>>> all = List.copyOf(held);
            held.clear();
            return all;
        }

        List<Reply<Identified>> takeWatching() {
            List<Reply<Identified>> all = List.copyOf(watching);
            watching.clear();
            return all;
        }
    }

    void begin(MarkersDue due) {
        byId.put(due.transactionalId(), new Ending(due));
    }

    @Nullable Ending find(String transactionalId) {
        return byId.get(transactionalId);
    }

    void end(String transactionalId) {
        byId.remove(transactionalId);
    }

    /** Marks the transaction as slow, so that no more requests wait for it. */
    @Nullable Ending tooSlow(String transactionalId) {
        Ending ending = byId.get(transactionalId);
        if (ending != null) {
            ending.isSlow = true;
        }
        return ending;
    }
}
