package io.taffrail.gateway.stream;

import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Wakes a subscription when it has work. A signal that arrives while it is working is kept, so none
 * is lost, and concurrent signals are coalesced. An idle subscription has no timer, because setting
 * one for each of a thousand subscribers on every record would cost more than the record.
 */
public final class Wakeup {

    private enum State {
        RESTING,
        WORKING,
        /** Working, with a pending signal. */
        CALLED
    }

    private final AtomicReference<State> state = new AtomicReference<>(State.WORKING);

    /** Wakes an idle subscription. */
    private volatile Runnable resume = () -> {};

    /** Any thread. */
    public void signal() {
        if (state.get() != State.CALLED
                && state.getAndUpdate(now -> now == State.RESTING ? State.WORKING : State.CALLED)
                        == State.RESTING) {
            resume.run();
        }
    }

    /**
     * Sets the task that a signal starts while the subscription is idle. Call it before the
     * subscription first becomes idle.
     */
    void onSignal(Runnable start) {
        resume = start;
    }

    /**
     * Becomes idle, unless a signal is pending.
     *
     * @return false if a signal is pending, so that the work must continue
     */
    boolean tryIdle() {
        if (state.compareAndSet(State.WORKING, State.RESTING)) {
            return true;
        }
        state.set(State.WORKING);
        return false;
    }

    /**
     * Blocks the worker thread until there is a signal. An interrupt ends the wait like a signal.
     */
    void await() {
        Thread worker = Thread.currentThread();
        resume = () -> LockSupport.unpark(worker);
        if (!tryIdle()) {
            return;
        }
        while (state.get() == State.RESTING && !worker.isInterrupted()) {
            LockSupport.park(this);
        }
        state.compareAndSet(State.RESTING, State.WORKING);
    }
}
