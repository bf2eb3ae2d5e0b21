package io.taffrail.simulation.transaction;

import io.taffrail.gateway.coordinator.CoordinatorPorts;
import io.taffrail.gateway.coordinator.api.GroupCoordinator;
import io.taffrail.gateway.coordinator.api.NewProducerIds;
import io.taffrail.gateway.coordinator.api.TransactionCoordinator;
import io.taffrail.gateway.coordinator.api.TransactionalCommits;
import io.taffrail.gateway.link.CallResult;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.cluster.SimControllers;
import io.taffrail.simulation.cluster.SimLink;
import io.taffrail.simulation.cluster.SimLoop;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimWorld;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A gateway with its coordinators, across restarts. */
public final class SimCoordinator {

    /** Short enough to expire within a run. */
    public static final int SESSION_MS = 3_000;

    private static final int MAILBOX_LIMIT = 10_000;
    private static final Map<String, String> GROUP_SETTINGS =
            Map.of(
                    "group.consumer.session.timeout.ms",
                    Integer.toString(SESSION_MS),
                    "group.consumer.heartbeat.interval.ms",
                    "200");

    private final SimWorld world;
    private final SimCoordinators all;
    private final int id;
    private final LongSupplier producerIds;
    private final Random random;
    private Incarnation incarnation;

    /** One process and its components. */
    public record Incarnation(
            SimProcess process,
            SimLink link,
            GroupCoordinator groups,
            TransactionCoordinator transactions,
            TransactionalCommits commits,
            NewProducerIds ids) {}

    public SimCoordinator(
            SimWorld world, SimCoordinators all, int id, LongSupplier producerIds, Random random) {
        this.world = world;
        this.all = all;
        this.id = id;
        this.producerIds = producerIds;
        this.random = random;
        this.incarnation = begin();
    }

    private Incarnation begin() {
        var process = new SimProcess(world.scheduler());
        var link = new SimLink(world, id, process, new UUID(random.nextLong(), random.nextLong()));
        var calls = new SimCalls(world, id, process);
        var leaders = new SimLeaders(world, calls, link::image);
        Supplier<CompletableFuture<CallResult<ProducerIdentity>>> free =
                () ->
                        CompletableFuture.completedFuture(
                                CallResult.of(
                                        new ProducerIdentity(producerIds.getAsLong(), (short) 0)));
        Supplier<CoordinatorPorts> ports =
                () ->
                        new CoordinatorPorts(
                                id,
                                link::nodeEpoch,
                                link::image,
                                leaders,
                                leaders,
                                free,
                                new SimClock(world.scheduler()),
                                new SimLoop(process, MAILBOX_LIMIT),
                                random);
        var groups = new GroupCoordinator(ports.get(), GROUP_SETTINGS);
        var transactions =
                new TransactionCoordinator(
                        ports.get(), new SimMarkers(world, calls, all, link::image), Map.of());
        var commits =
                new TransactionalCommits(groups, claim -> all.verify(calls, link.image(), claim));
        var begun =
                new Incarnation(
                        process,
                        link,
                        groups,
                        transactions,
                        commits,
                        new NewProducerIds(transactions, free));
        process.run(() -> link.discover(() -> join(begun)));
        return begun;
    }

    private static void join(Incarnation begun) {
        begun.link().listen(image -> follow(begun, image));
        begun.link().register(List.of());
    }

    private static void follow(Incarnation begun, MetadataImage image) {
        begun.groups().follow(image);
        begun.transactions().follow(image);
    }

    public int id() {
        return id;
    }

    public Incarnation incarnation() {
        return incarnation;
    }

    /** Kills the process and starts a new one without any state. */
    public void crash() {
        SimProcess dying = incarnation.process();
        dying.kill();
        // The operating system closes the connections.
        world.network()
                .send(
                        id,
                        SimControllers.ID,
                        world.controllers().process(),
                        () -> world.controllers().closed(id, dying));
        incarnation = begin();
    }
}
