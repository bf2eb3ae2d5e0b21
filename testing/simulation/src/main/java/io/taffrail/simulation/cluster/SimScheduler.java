package io.taffrail.simulation.cluster;

import java.util.PriorityQueue;
import java.util.Random;

/**
 * Virtual time and the queue of future events. The seed determines the order of simultaneous
 * events, so code that needs a particular order must enforce it, as on real machines.
 */
public final class SimScheduler {

    private static final int EVENTS_AT_ONCE_MAX = 1_000_000;

    private final PriorityQueue<Event> queue = new PriorityQueue<>();
    private final Random random;
    private long nowNs;
    private long scheduled;
    private int eventsAtOnce;

    /** The seeded source of every choice that the scheduler makes. */
    public SimScheduler(Random random) {
        this.random = random;
    }

    /** Ordered by time, then by the seed, then by when it was scheduled. */
    private static final class Event implements Comparable<Event> {
        private final long atNs;
        private final int tieBreak;
        private final long number;
        private final Runnable action;

        private Event(long atNs, int tieBreak, long number, Runnable action) {
            this.atNs = atNs;
            this.tieBreak = tieBreak;
            this.number = number;
            this.action = action;
        }

        @Override
        public int compareTo(Event other) {
            int byTime = Long.compare(atNs, other.atNs);
            if (byTime != 0) {
                return byTime;
            }
            int bySeed = Integer.compare(tieBreak, other.tieBreak);
            return bySeed != 0 ? bySeed : Long.compare(number, other.number);
        }
    }

    /** Nanoseconds since the simulation began. */
    public long nowNs() {
        return nowNs;
    }

    /**
     * @param delayNs at least 0
     * @throws IllegalArgumentException if the delay is negative
     */
    public void after(long delayNs, Runnable action) {
        if (delayNs < 0) {
            throw new IllegalArgumentException(
                    "an event after " + delayNs + " ns lies in the past; the least delay is 0");
        }
        queue.add(new Event(nowNs + delayNs, random.nextInt(), scheduled++, action));
    }

    /**
     * Fails the run in a separate event, because a future could swallow a violation that is thrown
     * directly.
     */
    public void fail(AssertionError violation) {
        after(
                0,
                () -> {
                    throw violation;
                });
    }

    /**
     * Advances the time to the next event and runs it.
     *
     * @return false if there are no more events
     */
    public boolean step() {
        Event next = queue.poll();
        if (next == null) {
            return false;
        }
        eventsAtOnce = next.atNs == nowNs ? eventsAtOnce + 1 : 0;
        if (eventsAtOnce > EVENTS_AT_ONCE_MAX) {
            throw new Violation("a busy loop keeps time from passing");
        }
        nowNs = next.atNs;
        next.action.run();
        return true;
    }
}
