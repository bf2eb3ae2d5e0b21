package io.taffrail.gateway.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.TopicPartition;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LogEndsTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final Semaphore answers = new Semaphore(0);
    private final AtomicLong questions = new AtomicLong();
    private final LogEnds ends =
            new LogEnds(() -> {
                long number = questions.incrementAndGet();
                answers.acquireUninterruptibly();
                return Answer.of(Map.of(ORDERS, number));
            });

    @Test
    void callersThatComeDuringAQuestionShareTheNextOne() {
        var first = ends.ask();
        await().until(() -> questions.get() == 1);
        var second = ends.ask();
        var third = ends.ask();
        answers.release(2);

        assertThat(first.join()).isEqualTo(Answer.of(Map.of(ORDERS, 1L)));
        assertThat(second.join()).isEqualTo(Answer.of(Map.of(ORDERS, 2L)));
        assertThat(third.join()).isSameAs(second.join());

        answers.release();
        assertThat(ends.ask().join()).isEqualTo(Answer.of(Map.of(ORDERS, 3L)));
    }
}
