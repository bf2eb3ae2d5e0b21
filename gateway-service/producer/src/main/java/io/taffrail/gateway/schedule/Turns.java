package io.taffrail.gateway.schedule;

import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayDeque;
import java.util.Deque;

/** Limits how many schedules hold records in memory at once. Each waits with one task at most. */
final class Turns {

    private final Loop loop;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private int free;

    Turns(Loop loop, int count) {
        this.loop = loop;
        this.free = count;
    }

    /** The task must lead to one call of {@link #end}. */
    void begin(Runnable task) {
        if (free > 0) {
            free--;
            task.run();
        } else {
            waiting.add(task);
        }
    }

    void end() {
        if (waiting.isEmpty()) {
            free++;
        } else {
            loop.execute(waiting.remove());
        }
    }
}
