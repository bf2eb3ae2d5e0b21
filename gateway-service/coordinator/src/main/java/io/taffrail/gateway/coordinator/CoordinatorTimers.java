package io.taffrail.gateway.coordinator;

import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The timers of a coordinator partition, keyed by value: setting one again replaces it. They are
 * paused while the partition cannot serve heartbeats.
 */
final class CoordinatorTimers {

    private static final long NS_PER_MS = 1_000_000;

    private final Loop loop;
    private final Clock clock;
    private final Consumer<Object> onExpired;
    private final Map<Object, Entry> running = new HashMap<>();
    private final List<Entry> suspended = new ArrayList<>();

    private boolean isPaused;
    private long pausedSinceNs;
    private long pausedTotalNs;

    private final class Entry {
        final Object value;
        final long dueNs;
        Loop.Timer timer = () -> {};

        Entry(Object value, long dueNs) {
            this.value = value;
            this.dueNs = dueNs;
        }

        void arm() {
            timer =
                    loop.schedule(
                            Math.max(0, Math.ceilDiv(dueNs - runningNs(), NS_PER_MS)), this::fire);
        }

        void fire() {
            if (running.get(value) != this) {
                return;
            }
            if (isPaused) {
                suspended.add(this);
            } else if (dueNs - runningNs() > 0) {
                arm();
            } else {
                running.remove(value);
                onExpired.accept(value);
            }
        }
    }

    CoordinatorTimers(Loop loop, Clock clock, Consumer<Object> onExpired) {
        this.loop = loop;
        this.clock = clock;
        this.onExpired = onExpired;
    }

    private long runningNs() {
        return (isPaused ? pausedSinceNs : clock.nanoTime()) - pausedTotalNs;
    }

    void pause(boolean pauses) {
        if (pauses == isPaused) {
            return;
        }
        isPaused = pauses;
        if (pauses) {
            pausedSinceNs = clock.nanoTime();
        } else {
            pausedTotalNs += clock.nanoTime() - pausedSinceNs;
            suspended.forEach(Entry::arm);
            suspended.clear();
        }
    }

    void schedule(Object timer, long delayMs) {
        cancel(timer);
        var entry = new Entry(timer, runningNs() + TimeUnit.MILLISECONDS.toNanos(delayMs));
        running.put(timer, entry);
        entry.arm();
    }

    void cancel(Object timer) {
        Entry before = running.remove(timer);
        if (before != null) {
            before.timer.cancel();
        }
    }

    void cancelAll() {
        running.values().forEach(each -> each.timer.cancel());
        running.clear();
        suspended.clear();
    }
}
