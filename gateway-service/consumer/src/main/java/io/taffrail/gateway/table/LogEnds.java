package io.taffrail.gateway.table;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.Rejection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks where the partitions of a topic end. There is one question at a time. Callers that come
 * while it is under way share the next one, since an answer counts only for callers that were there
 * before its question. Any thread.
 */
final class LogEnds {

    private static final Logger LOG = LoggerFactory.getLogger(LogEnds.class);

    private final Supplier<Answer<Map<TopicPartition, Long>>> question;
    private CompletableFuture<Answer<Map<TopicPartition, Long>>> next = new CompletableFuture<>();
    private boolean isAsking;
    private boolean isAwaited;

    /**
     * @param question waits for the answer, on a thread of its own
     */
    LogEnds(Supplier<Answer<Map<TopicPartition, Long>>> question) {
        this.question = question;
    }

    /** The ends as they were at a moment after the call. */
    CompletableFuture<Answer<Map<TopicPartition, Long>>> ask() {
        CompletableFuture<Answer<Map<TopicPartition, Long>>> answer;
        synchronized (this) {
            answer = next;
            if (isAsking) {
                isAwaited = true;
                return answer;
            }
            isAsking = true;
            next = new CompletableFuture<>();
        }
        send(answer);
        return answer;
    }

    private void send(CompletableFuture<Answer<Map<TopicPartition, Long>>> first) {
        Thread.ofVirtual()
                .name("log-ends")
                .start(() -> {
                    CompletableFuture<Answer<Map<TopicPartition, Long>>> answer = first;
                    while (answer != null) {
                        answer.complete(answer());
                        answer = following();
                    }
                });
    }

    private Answer<Map<TopicPartition, Long>> answer() {
        try {
            return question.get();
        } catch (RuntimeException e) {
            // Otherwise all later questions would wait for this one.
            LOG.error("the ends of partitions could not be asked for", e);
            return Answer.refused(Rejection.UNKNOWN_SERVER_ERROR, e.toString());
        }
    }

    /** What callers wait for that have come meanwhile, or null. */
    private synchronized @Nullable CompletableFuture<Answer<Map<TopicPartition, Long>>>
            following() {
        CompletableFuture<Answer<Map<TopicPartition, Long>>> waiting = next;
        isAsking = isAwaited;
        if (!isAwaited) {
            return null;
        }
        isAwaited = false;
        next = new CompletableFuture<>();
        return waiting;
    }
}
