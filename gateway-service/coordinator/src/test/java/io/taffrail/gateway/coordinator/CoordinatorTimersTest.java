package io.taffrail.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoordinatorTimersTest {

    private final ManualLoop loop = new ManualLoop();
    private final List<String> expired = new ArrayList<>();
    private final CoordinatorTimers timers =
            new CoordinatorTimers(loop, loop, timer -> expired.add(timer + " at " + loop.nowMs()));

    @ParameterizedTest
    @ValueSource(ints = {10, 1_000})
    void aTimerKeepsItsRemainingTimeThroughPauses(int pauseMs) {
        timers.schedule("session", 100);
        for (int i = 0; i < 2; i++) {
            loop.advance(40);
            timers.pause(true);
            loop.advance(pauseMs);
            timers.pause(false);
        }
        loop.advance(500);

        assertThat(expired).containsExactly("session at " + (100 + 2 * pauseMs));
    }

    @Test
    void aTimerCanBeCancelledOrReplacedDuringAPause() {
        timers.schedule("cancelled", 10);
        timers.schedule("replaced", 10);
        timers.pause(true);
        loop.advance(100);
        timers.cancel("cancelled");
        timers.schedule("replaced", 30);
        loop.advance(100);
        timers.pause(false);
        loop.advance(500);

        assertThat(expired).containsExactly("replaced at 230");
    }

    private static final class ManualLoop implements Loop, Clock {
        private record Task(long dueMs, Runnable action) {}

        private final List<Task> tasks = new ArrayList<>();
        private long nowMs;

        void advance(int ms) {
            for (int i = 0; i < ms; i++) {
                nowMs++;
                for (Task task : List.copyOf(tasks)) {
                    if (task.dueMs() <= nowMs && tasks.remove(task)) {
                        task.action().run();
                    }
                }
            }
        }

        @Override
        public Timer schedule(long delayMs, Runnable action) {
            var task = new Task(nowMs + delayMs, action);
            tasks.add(task);
            return () -> tasks.remove(task);
        }

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public long nanoTime() {
            return nowMs * 1_000_000;
        }

        @Override
        public boolean offer(Runnable task) {
            execute(task);
            return true;
        }

        @Override
        public void execute(Runnable task) {
            schedule(0, task);
        }

        @Override
        public void whenIdle(Runnable task) {
            execute(task);
        }

        @Override
        public boolean isCurrent() {
            return true;
        }

        @Override
        public void close() {
            tasks.clear();
        }
    }
}
