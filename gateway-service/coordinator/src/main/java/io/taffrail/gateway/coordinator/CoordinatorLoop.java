package io.taffrail.gateway.coordinator;

import io.taffrail.kernel.runtime.Loop;
import java.util.function.Consumer;

/**
 * A coordinator partition's view of the loop that it shares with others. A task that throws leaves
 * the partition partly modified, so the partition is notified and reloads its log while the others
 * continue. Errors that are not specific to one task, such as a full heap, propagate, and the
 * loop's owner stops the node.
 */
final class CoordinatorLoop implements Loop {

    private final Loop loop;
    private final Consumer<Throwable> onBug;

    /**
     * @param onBug called on the loop
     */
    CoordinatorLoop(Loop loop, Consumer<Throwable> onBug) {
        this.loop = loop;
        this.onBug = onBug;
    }

    /** Runs the task immediately, with the same error handling. */
    void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | StackOverflowError bug) {
            onBug.accept(bug);
        }
    }

    @Override
    public boolean offer(Runnable task) {
        return loop.offer(() -> run(task));
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(() -> run(task));
    }

    @Override
    public Timer schedule(long delayMs, Runnable task) {
        return loop.schedule(delayMs, () -> run(task));
    }

    @Override
    public void whenIdle(Runnable task) {
        loop.whenIdle(() -> run(task));
    }

    @Override
    public boolean isCurrent() {
        return loop.isCurrent();
    }

    /** Closes the loop for all partitions that share it. */
    @Override
    public void close() {
        loop.close();
    }
}
