package io.taffrail.simulation.cluster;

import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.simulation.disk.SimDisk;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A broker's machine: a disk that outlives the successive broker processes. */
public final class SimBroker {

    public static final Path LOG_DIRECTORY = SimBrokerIncarnation.DIRECTORY;

    private final SimWorld world;
    private final int id;
    private final Function<Random, SimDisk> disks;
    private final NodeAddress address;
    private final SimClock clock;
    private SimDisk disk;
    private long syncNsMax = 3_000_000;
    private Map<String, String> properties = Map.of();
    private @Nullable SimTiering tiering;
    private int incarnationCount;
    private boolean isStopping;
    private boolean isRestartPending;
    private boolean isCorruptionPending;
    private @Nullable SimBrokerIncarnation incarnation;

    public SimBroker(SimWorld world, int id, Function<Random, SimDisk> disks) {
        this.world = world;
        this.id = id;
        this.disks = disks;
        this.address = world.network().newAddress();
        this.clock = new SimClock(world.scheduler());
        this.disk = newDisk();
    }

    private SimDisk newDisk() {
        SimDisk made = disks.apply(new Random(world.random().nextLong()));
        made.clock(clock::nowMs);
        return made;
    }

    public int id() {
        return id;
    }

    public NodeAddress address() {
        return address;
    }

    public SimDisk disk() {
        return disk;
    }

    /** Sets the disk for the next process. */
    public void mount(SimDisk other) {
        other.clock(clock::nowMs);
        disk = other;
    }

    /** The next process starts with these static settings. */
    public void configure(Map<String, String> settings) {
        properties = settings;
    }

    /** The next process starts with an object store. */
    public void useStore(SimTiering with) {
        tiering = with;
    }

    @Nullable SimTiering tiering() {
        return tiering;
    }

    SimClock clock() {
        return clock;
    }

    /** The running process, or null. */
    public @Nullable SimBrokerIncarnation incarnation() {
        SimBrokerIncarnation present = incarnation;
        return present != null && present.process().isAlive() ? present : null;
    }

    /** The number of processes started on this machine, which distinguishes one from the next. */
    int incarnationCount() {
        return incarnationCount;
    }

    /** Whether a process is running and not shutting down. */
    boolean isRunning() {
        return incarnation() != null && !isStopping;
    }

    /** Whether the running process is registered with the controllers and active. */
    public boolean isServing() {
        SimBrokerIncarnation running = incarnation();
        NodeImage node = world.controllers().image().node(id);
        return running != null
                && !isStopping
                && node != null
                && node.isActive()
                && node.epoch() == running.link().nodeEpoch();
    }

    /** Starts a process. If one is shutting down, the new one starts when it has stopped. */
    public void start() {
        if (incarnation() != null) {
            isRestartPending = isStopping;
            return;
        }
        isStopping = false;
        isRestartPending = false;
        incarnationCount++;
        var begun = new SimBrokerIncarnation(world, this, syncNsMax, properties);
        incarnation = begun;
        begun.start(this::restart);
    }

    /** As a supervisor does after the process has exited. */
    private void restart() {
        if (!isStopping) {
            kill();
            start();
        }
    }

    /** Retries a failed start, as a supervisor does. */
    void startIfFailed() {
        if (incarnation != null && incarnation.hasFailedToStart()) {
            start();
        }
    }

    /** Kills the process. Its unsynced writes remain in the page cache. */
    public void kill() {
        SimBrokerIncarnation dying = incarnation();
        if (dying != null) {
            dying.exit();
            end(dying);
            world.checker().mark(CoveredPath.KILLED);
        }
    }

    /**
     * Cuts the power: other nodes are not notified, and only synced bytes are guaranteed to
     * survive.
     */
    public void crash() {
        SimBrokerIncarnation dying = incarnation();
        if (dying != null) {
            end(dying);
        }
        disk.crash();
        world.checker().mark(CoveredPath.CRASHED);
    }

    private void end(SimBrokerIncarnation dying) {
        dying.process().kill();
        world.checker().onExit(id);
    }

    /** Crashes the machine and replaces its disk with an empty one. */
    void wipe() {
        crash();
        disk = newDisk();
        world.checker().onWipe(id);
    }

    /**
     * Starts a controlled shutdown: the process hands over its leaderships, closes its logs and
     * exits.
     */
    public void stop() {
        SimBrokerIncarnation leaving = incarnation();
        if (leaving != null && !isStopping) {
            isStopping = true;
            leaving.process().run(() -> leaving.stop(this::onStopped));
        }
    }

    /** Like {@link #stop}, and damages a record while the broker is stopped. */
    void stopAndCorrupt() {
        isCorruptionPending = isRunning();
        stop();
    }

    private void onStopped() {
        world.checker().mark(CoveredPath.STOPPED_CLEANLY);
        world.checker().onExit(id);
        if (isCorruptionPending
                && DiskDamage.corrupt(
                        disk, world.random(), p -> world.checker().visible(p).size())) {
            world.checker().onCorruption(id);
        }
        isCorruptionPending = false;
        if (isRestartPending) {
            start();
        }
    }

    void pause() {
        if (incarnation != null) {
            incarnation.process().pause();
        }
    }

    void resume() {
        if (incarnation != null) {
            incarnation.process().resume();
        }
    }

    /** Fails one of the next syncs, after which the content of the disk is unknown. */
    void failDisk(int afterSyncs) {
        disk.failSyncAfter(afterSyncs);
    }

    /** Sets the maximum duration of a sync for later processes. */
    void slowDisk(long nanosMax) {
        syncNsMax = nanosMax;
    }
}
