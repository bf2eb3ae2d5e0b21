package io.taffrail.simulation.tier;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.cluster.SimWorld;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cluster, the randomness and the covered paths that the actors of one run share. */
final class Stage {
    static final long MS = 1_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(Stage.class);

    final SimWorld world;
    final Random random;
    final SimClock clock;
    private final Map<TierPath, Integer> paths = new EnumMap<>(TierPath.class);
    private int pending;

    /** Known limit: a full disk can lose a log's producer snapshot, and the record of its start. */
    boolean hadFullDisk;

    Stage(SimWorld world, Random random) {
        this.world = world;
        this.random = random;
        this.clock = new SimClock(world.scheduler());
    }

    MetadataImage image() {
        return world.controllers().image();
    }

    void propose(ControllerCommand command) {
        world.controllers().propose(command, _ -> {});
    }

    @SafeVarargs
    final <T> T anyOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    <T> T anyIn(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    /** Schedules a step that the run waits for. */
    void between(long delayMsMin, long delayMsMax, Runnable step) {
        pending++;
        world.scheduler()
                .after(
                        1 + random.nextLong(delayMsMin * MS, delayMsMax * MS),
                        () -> {
                            pending--;
                            step.run();
                        });
    }

    /** Runs the task at random intervals while the condition holds. */
    void repeat(BooleanSupplier isWanted, long averageMs, Runnable task) {
        between(
                0,
                2 * averageMs,
                () -> {
                    if (isWanted.getAsBoolean()) {
                        task.run();
                        repeat(isWanted, averageMs, task);
                    }
                });
    }

    boolean isIdle() {
        return pending == 0;
    }

    /**
     * Runs in a separate event, so that the models have observed what the brokers did in this one.
     */
    void next(Runnable task) {
        world.scheduler().after(1, task);
    }

    /** The replica in the broker's running process, or null. */
    @Nullable Partition replica(int brokerId, TierModel of) {
        SimBrokerIncarnation running = brokerId < 1 ? null : world.broker(brokerId).incarnation();
        Partitions here = running == null ? null : running.partitions();
        return here == null ? null : here.find(of.id.topicId(), of.id.partition());
    }

    @Nullable PartitionView view(int brokerId, TierModel of) {
        Partition replica = replica(brokerId, of);
        return replica == null ? null : replica.view();
    }

    /** Sends a request to the partition's leader. It can be delayed or lost. */
    void toLeader(TierModel of, Consumer<Partition> request) {
        int id = of.assigned().leader();
        SimBrokerIncarnation leader = id < 1 ? null : world.broker(id).incarnation();
        if (leader != null) {
            world.network()
                    .send(
                            TierReader.ADDRESS,
                            id,
                            leader.process(),
                            () -> {
                                Partition replica = replica(id, of);
                                if (replica != null) {
                                    request.accept(replica);
                                }
                            });
        }
    }

    void mark(TierPath path) {
        paths.merge(path, 1, Integer::sum);
    }

    Map<TierPath, Integer> paths() {
        return paths;
    }

    void note(Object what, Object details) {
        LOG.info("{} ms: {}: {}", clock.nanoTime() / MS, what, details);
    }
}
