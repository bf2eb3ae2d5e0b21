package io.taffrail.broker.queue;

import io.taffrail.kernel.runtime.Loop;
import org.jspecify.annotations.Nullable;

/** Runs a task at the earliest of the requested times. Owned by the loop. */
final class EarliestTimer {

    private final Loop loop;
    private final Runnable task;
    private Loop.@Nullable Timer timer;
    private long timerMs = Long.MAX_VALUE;

    EarliestTimer(Loop loop, Runnable task) {
        this.loop = loop;
        this.task = task;
    }

    void cancel() {
        if (timer != null) {
            timer.cancel();
        }
        timerMs = Long.MAX_VALUE;
    }

    void at(long atMs, long nowMs) {
        if (atMs < timerMs) {
            cancel();
            timerMs = atMs;
            timer =
                    loop.schedule(
                            Math.max(1, atMs - nowMs),
                            () -> {
                                timerMs = Long.MAX_VALUE;
                                task.run();
                            });
        }
    }
}
