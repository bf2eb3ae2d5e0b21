package io.taffrail.simulation.cluster;

import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.simulation.disk.SimDisk;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The faults of one simulation. The seed enables a random half of the kinds, so that some runs
 * repeat a single kind and expose bugs that a mixture of all kinds would hide (swarm testing).
 */
public final class SimFaults {

    private static final Logger LOG = LoggerFactory.getLogger(SimFaults.class);
    private static final long MS = 1_000_000;

    public enum Kind {
        CRASH,
        KILL,
        CRASH_ALL,
        STOP,
        PAUSE,
        PARTITION,
        PARTITION_ONE_WAY,
        LOSS,
        SLOW_NETWORK,
        SLOW_DISK,
        CONTROLLER,
        CLOCK,
        DISK_FAILS,
        WIPE,
        ROT,
        DISK_FULL
    }

    private final SimWorld world;
    private final Random random;
    private final List<Kind> kinds;
    private final Consumer<SimBroker> powerLoss;
    private final long pauseMsMax;
    private final Set<Kind> injected = EnumSet.noneOf(Kind.class);
    private int inProgress;
    private boolean isReplicaDamaged;

    SimFaults(SimWorld world, Random random) {
        this(world, random, Set.of(), SimBroker::crash);
    }

    /**
     * @param excluded the kinds that are never injected
     * @param powerLoss applies a power loss to a broker's machine
     */
    public SimFaults(
            SimWorld world, Random random, Set<Kind> excluded, Consumer<SimBroker> powerLoss) {
        this.world = world;
        this.random = random;
        this.powerLoss = powerLoss;
        Set<Kind> chosen = EnumSet.noneOf(Kind.class);
        for (Kind kind : Kind.values()) {
            if (random.nextBoolean()) {
                chosen.add(kind);
            }
        }
        chosen.removeAll(excluded);
        this.kinds = new ArrayList<>(chosen);
        // Short pauses affect requests in flight. During long pauses the cluster continues without
        // the node.
        this.pauseMsMax = random.nextBoolean() ? 500 : 4_000;
    }

    @Override
    public String toString() {
        return kinds.toString();
    }

    /** Injects one fault. */
    public void inject() {
        if (kinds.isEmpty() || isReplicaDamaged && !isHealthy()) {
            return;
        }
        isReplicaDamaged = false;
        SimBroker victim = world.brokers().get(random.nextInt(world.brokers().size()));
        Kind kind = kinds.get(random.nextInt(kinds.size()));
        LOG.info("{} ms: {} of broker {}", world.scheduler().nowNs() / MS, kind, victim.id());
        injected.add(kind);
        switch (kind) {
            case CRASH -> {
                powerLoss.accept(victim);
                startLater(victim);
            }
            case KILL -> {
                victim.kill();
                startLater(victim);
            }
            case CRASH_ALL -> {
                world.brokers().forEach(powerLoss);
                world.brokers().forEach(this::startLater);
                if (random.nextBoolean()) {
                    loseController();
                }
            }
            case STOP -> {
                victim.stop();
                startLater(victim);
            }
            case PAUSE -> {
                world.checker().mark(CoveredPath.PAUSED);
                victim.pause();
                later(victim::resume);
            }
            case PARTITION ->
                    partitionNetwork(victim.id(), random.nextInt(world.brokers().size() + 1), true);
            case PARTITION_ONE_WAY ->
                    partitionNetwork(
                            victim.id(), random.nextInt(world.brokers().size() + 1), false);
            case LOSS -> {
                world.checker().mark(CoveredPath.LOSSY);
                world.network().lossProbability(random.nextDouble() * 0.3);
                later(() -> world.network().lossProbability(0));
            }
            case SLOW_NETWORK -> {
                world.network().delay(1 + random.nextLong(300 * MS));
                later(() -> world.network().delay(MS));
            }
            case SLOW_DISK -> {
                world.checker().mark(CoveredPath.SLOW_DISK);
                victim.slowDisk(1 + random.nextLong(500 * MS));
                later(() -> victim.slowDisk(3 * MS));
            }
            case DISK_FAILS -> {
                victim.failDisk(random.nextInt(5));
                later(() -> {
                    powerLoss.accept(victim);
                    victim.start();
                });
            }
            case DISK_FULL -> {
                SimDisk disk = victim.disk();
                disk.shortagePercent(random.nextBoolean() ? 100 : 1 + random.nextInt(50));
                later(() -> {
                    disk.shortagePercent(0);
                    victim.startIfFailed();
                });
            }
            case CONTROLLER -> loseController();
            case CLOCK -> {
                world.checker().mark(CoveredPath.CLOCK_SET);
                victim.clock().skew(random.nextLong(7_200_000) - 3_600_000);
            }
            case WIPE -> wipe(victim);
            case ROT -> corrupt(victim);
        }
    }

    private void later(Runnable end) {
        inProgress++;
        world.scheduler()
                .after(
                        (1 + random.nextLong(pauseMsMax)) * MS,
                        () -> {
                            inProgress--;
                            end.run();
                        });
    }

    private void startLater(SimBroker broker) {
        later(broker::start);
    }

    private void loseController() {
        world.checker().mark(CoveredPath.CONTROLLER_LOST);
        world.controllers().changeLeader(1 + random.nextLong(1_500));
    }

    /**
     * @param other 0 for the controllers
     */
    private void partitionNetwork(int node, int other, boolean isBothWays) {
        world.checker().mark(CoveredPath.NETWORK_PARTITION);
        world.network().disconnect(node, other);
        if (isBothWays) {
            world.network().disconnect(other, node);
        }
        later(world.network()::reconnect);
    }

    /**
     * Stays within the fault model: a disk is lost only while no other fault is active and another
     * replica has all records, and no fault follows until the cluster has recovered.
     */
    private void wipe(SimBroker victim) {
        if (inProgress == 0 && areAllServing() && isRedundant(victim)) {
            isReplicaDamaged = true;
            victim.wipe();
            startLater(victim);
        }
    }

    /** As with a lost disk, other replicas have an intact copy and keep it until the repair. */
    private void corrupt(SimBroker victim) {
        if (inProgress == 0 && isHealthy()) {
            isReplicaDamaged = true;
            victim.stopAndCorrupt();
            startLater(victim);
        }
    }

    private boolean isRedundant(SimBroker victim) {
        return partitions().allMatch(now -> now.isr().stream().anyMatch(id -> id != victim.id()));
    }

    private boolean isHealthy() {
        return areAllServing()
                && !world.checker().hasCorruption()
                && partitions().allMatch(now -> now.isr().size() == now.replicas().size());
    }

    private Stream<PartitionImage> partitions() {
        return world.controllers().image().topics().stream()
                .flatMap(topic -> topic.partitions().stream());
    }

    private boolean areAllServing() {
        return !world.checker().reliesOnLostDisk()
                && world.brokers().stream().allMatch(SimBroker::isServing);
    }

    public boolean hasInjected(Kind kind) {
        return injected.contains(kind);
    }

    /** Whether a fault is in progress. */
    public boolean isAnyInProgress() {
        return inProgress > 0 || !world.controllers().hasLeader();
    }

    /** Ends all faults. */
    public void heal() {
        world.network().heal();
        world.network().delay(MS);
        for (SimBroker broker : world.brokers()) {
            broker.clock().skew(0);
            broker.disk().shortagePercent(0);
            broker.slowDisk(3 * MS);
            SimBrokerIncarnation incarnation = broker.incarnation();
            if (incarnation != null) {
                incarnation.limitSyncDuration(3 * MS);
            }
            broker.resume();
            broker.start();
        }
    }
}
