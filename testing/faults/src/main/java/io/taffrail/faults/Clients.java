package io.taffrail.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Client threads that are paused and stopped together. The runner's thread controls them. */
final class Clients {

    /** Longer than a Kafka producer's delivery timeout. */
    private static final Duration STOP_WITHIN = Duration.ofSeconds(130);

    private static final long POLL_NS = 50_000_000;

    private final List<Thread> threads = new ArrayList<>();
    private volatile @Nullable IllegalStateException failure;
    private volatile boolean isPaused;
    private volatile boolean isStopped;

    void start(String name, Runnable client) {
        threads.add(
                Thread.ofPlatform()
                        .name(name)
                        .daemon()
                        .uncaughtExceptionHandler((_, e) ->
                                failure =
                                        new IllegalStateException(
                                                "client " + name + " failed: " + e, e.getCause()))
                        .start(client));
    }

    List<String> names() {
        return threads.stream().map(Thread::getName).toList();
    }

    /**
     * Delays the calling client, and blocks while the clients are paused. Returns false if it must
     * stop.
     */
    boolean proceedAfter(long delayNs) {
        sleep(delayNs);
        while (isPaused && !isStopped) {
            sleep(POLL_NS);
        }
        return !isStopped;
    }

    static void sleep(long durationNs) {
        long untilNs = System.nanoTime() + durationNs;
        for (long left = durationNs; left > 0; left = untilNs - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    boolean isActive() {
        return !isPaused && !isStopped;
    }

    boolean isPaused() {
        return isPaused;
    }

    void pause() {
        isPaused = true;
    }

    void resume() {
        isPaused = false;
    }

    /** Returns without waiting, since the cluster may not recover. */
    void stop() {
        isStopped = true;
    }

    /**
     * @throws IllegalStateException if a client has failed or does not stop
     */
    void stopAndJoin() throws InterruptedException {
        stop();
        for (Thread each : threads) {
            if (!each.join(STOP_WITHIN)) {
                throw new IllegalStateException(
                        "client %s did not stop within %d s"
                                .formatted(each.getName(), STOP_WITHIN.toSeconds()));
            }
        }
        requireNoFailure();
    }

    void requireNoFailure() {
        if (failure != null) {
            throw failure;
        }
    }
}
