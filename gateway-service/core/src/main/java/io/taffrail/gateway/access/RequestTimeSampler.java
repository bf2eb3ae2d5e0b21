package io.taffrail.gateway.access;

import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Measures the thread time used by callers that have a {@code request_percentage} quota. Each
 * request has its own thread, which mostly waits for the cluster or the client, and a waiting
 * thread costs other callers nothing. So the request itself is not timed: a timer periodically
 * samples which threads are running. Any thread may register; sampling runs on the timer's loop.
 */
public final class RequestTimeSampler {

    private static final long SAMPLE_MS = 10;

    /**
     * Keeps the timer running between requests. If each request restarted it, it would miss them.
     */
    private static final int IDLE_SAMPLES_MAX = 100;

    /** A quota of 100 is all the time of one thread. */
    private static final double NS_PER_HUNDREDTH = 1e7;

    private final Map<Thread, CallerAccess> active = new ConcurrentHashMap<>();
    private final AtomicBoolean isSampling = new AtomicBoolean();
    private final Loop timers;
    private final Clock clock;
    private long sampledNs;
    private int idleSamples;

    public RequestTimeSampler(Loop timers, Clock clock) {
        this.timers = timers;
        this.clock = clock;
    }

    /** Attributes this thread's time to the caller. */
    public void begin(CallerAccess caller) {
        active.put(Thread.currentThread(), caller);
        startSampling();
    }

    /** This thread has sent its response. */
    public void end() {
        active.remove(Thread.currentThread());
    }

    private void startSampling() {
        if (isSampling.compareAndSet(false, true)) {
            timers.execute(() -> {
                sampledNs = clock.nanoTime();
                idleSamples = 0;
                timers.schedule(SAMPLE_MS, this::sample);
            });
        }
    }

    private void sample() {
        long nowNs = clock.nanoTime();
        long hundredths = Math.max(1, Math.round((nowNs - sampledNs) / NS_PER_HUNDREDTH));
        sampledNs = nowNs;
        active.forEach((thread, caller) -> {
            if (thread.getState() == Thread.State.RUNNABLE) {
                caller.recordUsage(QuotaKey.REQUEST_PERCENTAGE, hundredths);
            }
        });
        idleSamples = active.isEmpty() ? idleSamples + 1 : 0;
        if (idleSamples < IDLE_SAMPLES_MAX) {
            timers.schedule(SAMPLE_MS, this::sample);
            return;
        }
        isSampling.set(false);
        if (!active.isEmpty()) {
            startSampling();
        }
    }
}
