package io.taffrail.simulation.operator;

import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.SimFaults;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.cluster.Violation;
import java.util.Random;

/**
 * Starts a second instance of a broker from a copy of its disk. The clone must be rejected while
 * the active controller knows that the original is alive, so no fault may block the original's
 * heartbeats.
 */
final class Cloning {

    private static final long STABLE_NS = 1_000_000_000;
    private static final long STABLE_TIMEOUT_MS = 6_000;

    /** Longer than a session timeout, which a clone must not be able to wait out. */
    private static final long CLONE_MS_MAX = 3_000;

    private final SimWorld world;
    private final SimFaults faults;
    private final Agenda agenda;
    private final Random random;
    private boolean isInProgress;
    private long disturbedAtNs;

    Cloning(SimWorld world, SimFaults faults, Agenda agenda, Random random) {
        this.world = world;
        this.faults = faults;
        this.agenda = agenda;
        this.random = random;
    }

    /** While true, no fault may be injected and no broker may be stopped. */
    boolean isInProgress() {
        return isInProgress;
    }

    void begin() {
        isInProgress = true;
        disturbedAtNs = world.scheduler().nowNs();
        agenda.when(this::isStable, STABLE_TIMEOUT_MS, this::startClone);
    }

    private boolean isStable() {
        if (faults.isAnyInProgress()
                || !agenda.isEmpty()
                || !world.brokers().stream().allMatch(SimBroker::isServing)) {
            disturbedAtNs = world.scheduler().nowNs();
        }
        return world.scheduler().nowNs() - disturbedAtNs > STABLE_NS;
    }

    private void startClone() {
        if (!isStable()) {
            isInProgress = false;
            return;
        }
        SimBroker original = agenda.anyOf(world.brokers());
        var clone = new SimBroker(world, original.id(), original.disk()::copy);
        agenda.note(Action.CLONE, "broker " + original.id());
        clone.start();
        agenda.when(
                () -> isRegistered(clone),
                100 + random.nextLong(CLONE_MS_MAX),
                () -> {
                    if (isRegistered(clone)) {
                        throw new Violation("a clone of broker %d was registered", clone.id());
                    }
                    clone.kill();
                    agenda.when(() -> false, 100, () -> isInProgress = false);
                });
    }

    private static boolean isRegistered(SimBroker clone) {
        SimBrokerIncarnation incarnation = clone.incarnation();
        return incarnation != null && incarnation.link().nodeEpoch() >= 0;
    }
}
