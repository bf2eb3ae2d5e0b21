package io.taffrail.copy.run;

import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.kernel.runtime.Sleeper;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The time, randomness, threads and progress of one backup, restore or mirror. Thread-safe. */
public final class Run {

    private static final Backoff BACKOFF = new Backoff(50, 2_000);

    private final Clock clock;
    private final Sleeper sleeper;
    private final RandomGenerator random;
    private final Limits limits;
    private final Progress progress = new Progress();
    private long pacedUntilNs;

    /** An operation that can be repeated. */
    @FunctionalInterface
    public interface Attempt<T> {
        T run() throws IOException;
    }

    public Run(Clock clock, Sleeper sleeper, RandomGenerator random, Limits limits) {
        this.clock = clock;
        this.sleeper = sleeper;
        this.random = random;
        this.limits = limits;
        this.pacedUntilNs = clock.nanoTime();
    }

    public static Run inRealTime(Limits limits) {
        // Each thread keeps sockets and their buffers, which virtual threads would leave to
        // carriers.
        var threads =
                new Sleeper() {
                    @Override
                    public void sleep(long ms) {
                        Sleeper.SYSTEM.sleep(ms);
                    }

                    @Override
                    public void start(Runnable task) {
                        Thread.ofPlatform().daemon().name("copier").start(task);
                    }
                };
        return new Run(Clock.system(), threads, new SecureRandom(), limits);
    }

    public Limits limits() {
        return limits;
    }

    public Progress progress() {
        return progress;
    }

    public long nowMs() {
        return clock.nowMs();
    }

    public Moment now() {
        return clock.now();
    }

    /** A monotonic time, for durations. */
    public long stopwatchMs() {
        return clock.stopwatchMs();
    }

    public byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    public void sleep(long ms) {
        sleeper.sleep(ms);
        throwIfCancelled();
    }

    /** Runs the task on a thread of its own. */
    public void start(Runnable task) {
        sleeper.start(task);
    }

    /** Waits until the future is complete or the time has passed. */
    public void await(CompletableFuture<?> future, long timeoutMs) {
        sleeper.await(future, timeoutMs);
    }

    /** An interrupt of the thread cancels its operation. */
    public static void throwIfCancelled() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CopyException("The operation was cancelled.");
        }
    }

    /**
     * Repeats the attempt until it succeeds or the time has passed.
     *
     * @param action completes "Cannot …"
     */
    public <T> T retry(String action, long timeoutMs, Attempt<T> attempt) {
        long untilMs = stopwatchMs() + timeoutMs;
        for (int failures = 1; ; failures++) {
            throwIfCancelled();
            try {
                return attempt.run();
            } catch (IOException e) {
                String why = "Cannot %s: %s".formatted(action, e.getMessage());
                if (failures > 1 && stopwatchMs() >= untilMs) {
                    throw new CopyException("%s", why);
                }
                progress.waitFor(why);
                sleep(BACKOFF.delayMs(failures));
            }
        }
    }

    /** Reports copied records, and waits as the rate limit requires. */
    public void onCopied(long done, long bytes) {
        progress.advance(done, bytes);
        long waitMs = limits.bytesPerSecond() == 0 ? 0 : reserve(bytes);
        if (waitMs > 0) {
            sleep(waitMs);
        }
    }

    private synchronized long reserve(long bytes) {
        long nowNs = clock.nanoTime();
        // Up to a second of unused time is made up for.
        pacedUntilNs =
                Math.max(pacedUntilNs, nowNs - 1_000_000_000)
                        + bytes * 1_000_000_000 / limits.bytesPerSecond();
        return (pacedUntilNs - nowNs) / 1_000_000;
    }

    /** Runs the action for each item, on the workers. The first failure cancels the rest. */
    public <T> void forEach(Collection<T> items, Consumer<T> action) {
        if (limits.workers() == 1) {
            items.forEach(action);
            return;
        }
        try (ExecutorService workers = Executors.newFixedThreadPool(limits.workers())) {
            var results = new ExecutorCompletionService<T>(workers);
            items.forEach(item -> {
                var _ = results.submit(() -> action.accept(item), item);
            });
            try {
                for (int i = 0; i < items.size(); i++) {
                    results.take().get();
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException failure
                        ? failure
                        : new IllegalStateException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throwIfCancelled();
            } finally {
                workers.shutdownNow();
            }
        }
    }
}
