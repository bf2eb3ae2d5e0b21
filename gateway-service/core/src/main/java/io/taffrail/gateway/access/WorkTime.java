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
public final class WorkTime {

    private static final long LOOK_MS = 10;

    /**
     * Keeps the timer running between requests. If each request restarted it, it would miss them.
     */
    private static final int IDLE_LOOKS_MAX = 100;

    /** A quota of 100 is all the time of one thread. */
    private static final double NS_PER_HUNDREDTH = 1e7;

    private final Map<Thread, CallerAccess> answering = new ConcurrentHashMap<>();
    private final AtomicBoolean isLooking = new AtomicBoolean();
    private final Loop timers;
    private final Clock clock;
    private long lookedNs;
    private int idleLooks;

    public WorkTime(Loop timers, Clock clock) {
        this.timers = timers;
        this.clock = clock;
    }

    /** Attributes this thread's time to the caller. */
    public void begin(CallerAccess caller) {
        answering.put(Thread.currentThread(), caller);
        startLooking();
    }

    /** This thread has sent its response. */
    public void end() {
        answering.remove(Thread.currentThread());
    }

    private void startLooking() {
        if (isLooking.compareAndSet(false, true)) {
            timers.execute(() -> {
                lookedNs = clock.nanoTime();
                idleLooks = 0;
                timers.schedule(LOOK_MS, this::look);
            });
        }
    }

    private void look() {
        long nowNs = clock.nanoTime();
        long hundredths = Math.max(1, Math.round((nowNs - lookedNs) / NS_PER_HUNDREDTH));
        lookedNs = nowNs;
        answering.forEach((thread, caller) -> {
            if (thread.getState() == Thread.State.RUNNABLE) {
                caller.uses(QuotaKey.REQUEST_PERCENTAGE, hundredths);
            }
        });
        idleLooks = answering.isEmpty() ? idleLooks + 1 : 0;
        if (idleLooks < IDLE_LOOKS_MAX) {
            timers.schedule(LOOK_MS, this::look);
            return;
        }
        isLooking.set(false);
        if (!answering.isEmpty()) {
            startLooking();
        }
    }
}
