package io.taffrail.simulation.operator;

import io.taffrail.simulation.cluster.SimScheduler;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Schedules the later steps of the operator's actions, and counts the actions that took effect. */
final class Agenda {

    private static final Logger LOG = LoggerFactory.getLogger(Agenda.class);
    private static final long MS = 1_000_000;
    private static final long POLL_MS = 10;

    private final SimScheduler scheduler;
    private final Random random;
    private final Map<Action, Integer> done = new EnumMap<>(Action.class);
    private int pending;

    Agenda(SimScheduler scheduler, Random random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /**
     * Short delays are as likely as long ones, because they race with requests and syncs in flight.
     */
    void within(long delayMsMax, Runnable step) {
        long limitMs = random.nextBoolean() ? delayMsMax : 1 + delayMsMax / 30;
        after(1 + random.nextLong(limitMs * MS), step);
    }

    /** Runs the step as soon as the condition holds, or after the timeout. */
    void when(BooleanSupplier condition, long timeoutMs, Runnable step) {
        if (timeoutMs <= 0 || condition.getAsBoolean()) {
            step.run();
        } else {
            after(POLL_MS * MS, () -> when(condition, timeoutMs - POLL_MS, step));
        }
    }

    private void after(long delayNs, Runnable step) {
        pending++;
        scheduler.after(
                delayNs,
                () -> {
                    pending--;
                    step.run();
                });
    }

    boolean isEmpty() {
        return pending == 0;
    }

    void note(Action action, Object details) {
        LOG.info("{} ms: {}: {}", scheduler.nowNs() / MS, action, details);
        done.merge(action, 1, Integer::sum);
    }

    Map<Action, Integer> done() {
        return done;
    }
}
