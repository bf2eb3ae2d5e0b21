package io.taffrail.broker.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommitQueueTest {
    private static final long SECOND_NS = 1_000_000_000;
    private final CommitQueue<String> queue = new CommitQueue<>(1000, 0);

    @Test
    void aLoneTopicFillsAFrame() {
        addBusyTails(12);

        assertThat(queue.take(200, 0)).hasSize(10);
        assertThat(queue.take(200, 0)).containsExactly("busy-10", "busy-11");
    }

    @ParameterizedTest
    @ValueSource(strings = {"calm-0", "busy-1-0", "bus-0"})
    void aQuietTopicGoesFirstInAShortCommit(String log) {
        addBusyTails(6);
        queue.add(log, log, 1);

        assertThat(queue.take(200, 0)).containsExactly(log, "busy-0", "busy-1");
    }

    @Test
    void commitsStayShortForASecondAfterAnotherTopic() {
        queue.add("quiet", "quiet-0", 1);
        addBusyTails(12);
        queue.take(200, 0);

        assertThat(queue.take(200, SECOND_NS - 1)).hasSize(2);
        assertThat(queue.take(200, SECOND_NS)).hasSize(8);
    }

    @Test
    void smallTailsDoNotStarveALargeOne() {
        addBusyTails(1);
        var taken = new ArrayList<String>();
        for (int i = 0; i < 320; i++) {
            queue.add("small", "quiet-0", 10);
            taken.addAll(queue.take(10, 0));
        }

        assertThat(taken).startsWith("small").contains("busy-0");
    }

    private void addBusyTails(int count) {
        for (int i = 0; i < count; i++) {
            queue.add("busy-" + i, "busy-" + i, 100);
        }
    }
}
