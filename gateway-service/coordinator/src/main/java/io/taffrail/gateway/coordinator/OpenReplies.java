package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.Rejection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The requests that a state machine has accepted and not yet responded to. Each gets exactly one
 * response. Owned by the partition's loop.
 */
final class OpenReplies {

    // In arrival order, so that simulations are deterministic.
    private final Set<Reply<?>> replies = new LinkedHashSet<>();

    int size() {
        return replies.size();
    }

    void add(Reply<?> reply) {
        replies.add(reply);
    }

    /** Does nothing if the request already has a response, such as a rejection. */
    <R> void complete(Reply<R> reply, CallResult<R> response) {
        if (replies.remove(reply)) {
            reply.complete(response);
        }
    }

    void rejectAll(Rejection why) {
        List<Reply<?>> waiting = List.copyOf(replies);
        replies.clear();
        waiting.forEach(reply -> reply.complete(CallResult.failure(why)));
    }
}
