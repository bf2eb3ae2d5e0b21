package io.taffrail.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RunQueueTest {

    private final Queue<Runnable> starting = new ArrayDeque<>();
    private final RunQueue queue = new RunQueue(starting::add);
    private final List<Integer> done = new ArrayList<>();

    private int runThreads() {
        int count = 0;
        for (; !starting.isEmpty(); count++) {
            starting.remove().run();
        }
        return count;
    }

    private void add(int tasks) {
        IntStream.range(0, tasks).forEach(i -> queue.execute(() -> done.add(i)));
    }

    @Test
    void aThousandTasksShareAFewThreadsThatEachEnd() {
        add(1_000);

        assertThat(runThreads()).isBetween(10, 20);
        assertThat(done).isSorted().hasSize(1_000);
    }

    @Test
    void theOthersRunWhileATaskIsBlocked() {
        queue.execute(() -> {
            runThreads();
            done.add(-1);
        });
        add(2);

        runThreads();

        assertThat(done).containsExactly(0, 1, -1);
    }

    @Test
    void aTaskThatArrivesWhileTheOnlyThreadIsBlockedGetsAnother() {
        queue.execute(() -> {
            add(1);
            runThreads();
            done.add(-1);
        });

        runThreads();

        assertThat(done).containsExactly(0, -1);
    }

    @Test
    void aFailedTaskDoesNotStopTheOthers() {
        queue.execute(() -> {
            throw new IllegalStateException("planted");
        });
        add(2);

        assertThatThrownBy(this::runThreads).hasMessage("planted");
        runThreads();

        assertThat(done).containsExactly(0, 1);
    }
}
