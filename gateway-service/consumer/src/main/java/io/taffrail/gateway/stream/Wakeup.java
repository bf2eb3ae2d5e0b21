package io.taffrail.gateway.stream;

import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets a subscription work only while there is something to do. A signal that comes while it works
 * is kept, so none is lost; signals that come together count as one. An idle subscription has no
 * timer, because a timer for each of a thousand subscribers on each record would cost more than the
 * record.
 */
public final class Wakeup {

    private enum State {
        RESTING,
        WORKING,
        /** Working, with a signal that was not handled yet. */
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
     * Sets the task that a signal starts while the subscription is idle; to be called before it is
     * idle for the first time.
     */
    void onSignal(Runnable start) {
        resume = start;
    }

    /**
     * Ends the work, if there was no signal.
     *
     * @return false when a signal came meanwhile, so that the work goes on
     */
    boolean rest() {
        if (state.compareAndSet(State.WORKING, State.RESTING)) {
            return true;
        }
        state.set(State.WORKING);
        return false;
    }

    /**
     * Blocks the calling thread, which is the one that works, until there is a signal. Interruption
     * ends the wait like a signal.
     */
    void await() {
        Thread worker = Thread.currentThread();
        resume = () -> LockSupport.unpark(worker);
        if (!rest()) {
            return;
        }
        while (state.get() == State.RESTING && !worker.isInterrupted()) {
            LockSupport.park(this);
        }
        state.compareAndSet(State.RESTING, State.WORKING);
    }
}
