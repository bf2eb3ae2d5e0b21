package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The threads of a mirror. An unexpected failure of one stops all. */
final class Tasks {

    private static final long STOP_MS = 2_000;

    /** A leader election takes less time, and is not worth a message. */
    private static final long QUIET_FAILURE_MS = 5_000;

    private final Run run;
    private final Notes notes;
    private final Signal stopped;
    private final AtomicInteger running = new AtomicInteger();
    private volatile boolean isStopped;
    private volatile @Nullable Throwable failure;

    @FunctionalInterface
    interface Action {
        void run() throws IOException;
    }

    Tasks(Run run, Notes notes) {
        this.run = run;
        this.notes = notes;
        this.stopped = new Signal(run);
    }

    void start(Runnable task) {
        running.incrementAndGet();
        run.start(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                failure = isStopped ? failure : e;
                isStopped = true;
            }
            running.decrementAndGet();
            stopped.wake();
        });
    }

    /**
     * Repeats the round after each pause, even if it fails.
     *
     * @param action completes "Cannot …"
     */
    void repeat(String action, long pauseMs, Action round) {
        start(() -> {
            Set<String> reported = new HashSet<>();
            for (long workedMs = run.stopwatchMs(); !isStopped; pause(pauseMs)) {
                try {
                    round.run();
                    workedMs = run.stopwatchMs();
                    reported.forEach(notes::forget);
                    reported.clear();
                } catch (IOException | CopyException | Router.TopicDeleted e) {
                    if (!isStopped && run.stopwatchMs() - workedMs > QUIET_FAILURE_MS) {
                        String why = "Cannot %s: %s".formatted(action, e.getMessage());
                        reported.add(why);
                        notes.add(why);
                    }
                }
            }
        });
    }

    void pause(long ms) {
        stopped.await(ms, this::isStopped);
        Run.throwIfCancelled();
    }

    boolean isStopped() {
        return isStopped;
    }

    void stop() {
        isStopped = true;
        stopped.wake();
    }

    /** A thread that waits for a frozen node is left behind. */
    void awaitThreads() {
        long untilMs = run.stopwatchMs() + STOP_MS;
        while (running.get() > 0 && run.stopwatchMs() < untilMs) {
            stopped.await(untilMs - run.stopwatchMs(), () -> running.get() == 0);
        }
    }

    void throwIfFailed() {
        switch (failure) {
            case null -> {}
            case Error e -> throw e;
            case RuntimeException e -> throw e;
            default -> throw new IllegalStateException(failure);
        }
    }
}
