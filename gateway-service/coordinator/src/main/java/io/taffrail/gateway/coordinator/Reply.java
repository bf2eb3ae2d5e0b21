package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.link.Answer;
import java.util.concurrent.CompletableFuture;

/**
 * The handle of a request that awaits its response. A state machine keeps it until the response is
 * known, and then passes it to {@link Turn#answer}. Only the runtime can complete it.
 */
public final class Reply<R> {

    private final CompletableFuture<Answer<R>> answer;

    Reply(CompletableFuture<Answer<R>> answer) {
        this.answer = answer;
    }

    void complete(Answer<R> given) {
        answer.complete(given);
    }

    boolean isDone() {
        return answer.isDone();
    }
}
