package io.taffrail.simulation.backup;

import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Sleeper;
import io.taffrail.protocol.client.LanePurpose;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.simulation.cluster.ClusterChecker;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.cluster.SimFaults;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimTransport;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.gateway.SimThreads;
import io.taffrail.simulation.transaction.SimCoordinator;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** One cluster in virtual time, with threads for its blocking clients. */
public final class Site implements AutoCloseable {

    static final long MS = 1_000_000;

    private static final int GATEWAY_ID = 1000;
    private static final long REQUEST_MS = 2_000;
    private static final long DURATION_MS_MAX = 900_000;

    /** Backups copy what the cluster has. The cluster simulation covers the loss of replicas. */
    private static final Set<SimFaults.Kind> EXCLUDED =
            Set.of(SimFaults.Kind.WIPE, SimFaults.Kind.ROT, SimFaults.Kind.CLOCK);

    public final SimWorld world;
    public final Clock clock;
    public final Sleeper sleeper;

    private final Random random;
    private final SimFaults faults;
    private final SimThreads threads;
    private final SimProcess clients;
    private final SimCoordinator gateway;
    private int nextNode = 100;
    private int running;
    private boolean hasFaults;

    public Site(Random random, int brokers) {
        this(random, brokers, null);
    }

    /**
     * @param other a site whose time and threads it shares, so that a client can use both
     */
    public Site(Random random, int brokers, @Nullable Site other) {
        this.random = random;
        var checker = new ClusterChecker(brokers, 0, 1);
        world =
                other == null
                        ? SimWorld.of(random, brokers, checker, true)
                        : SimWorld.of(other.world.scheduler(), random, brokers, checker, true);
        faults = new SimFaults(world, new Random(random.nextLong()), EXCLUDED, SimBroker::crash);
        clock = new SimClock(world.scheduler());
        threads = other == null ? new SimThreads(world.scheduler()) : other.threads;
        clients = new SimProcess(world.scheduler());
        sleeper = threads.of(clients);
        world.controllers().propose(new CreateCluster(), _ -> {});
        world.brokers().forEach(SimBroker::start);
        gateway = new SimCoordinator(world, GATEWAY_ID, new Random(random.nextLong()));
        runUntil(this::areNodesActive);
        var router = new Router(connect(), newRun(1_000));
        start(() -> {
            router.metadata();
            for (String name :
                    List.of(
                            CoordinatedTopics.CONSUMER_OFFSETS,
                            CoordinatedTopics.TRANSACTION_STATE,
                            QueueStateTopic.NAME)) {
                new Administration(router)
                        .createTopic(name, 1, brokers, Map.of("segment.ms", "1000"), false);
            }
        });
        join();
    }

    public MetadataImage image() {
        return world.controllers().image();
    }

    private boolean areNodesActive() {
        return image().nodes().stream().filter(NodeImage::isActive).count()
                == world.brokers().size() + 1;
    }

    /** Blocks a client's thread until the brokers and the gateway are active. */
    void awaitNodes() {
        while (!areNodesActive()) {
            sleeper.sleep(10);
        }
    }

    public NodeAddress gateway() {
        return gateway.address();
    }

    public Run newRun(int objectBytes) {
        return new Run(
                clock,
                sleeper,
                new Random(random.nextLong()),
                new Limits(
                        1,
                        objectBytes,
                        2 + random.nextInt(6),
                        random.nextInt(40),
                        10_000,
                        30_000,
                        random.nextInt(300),
                        0));
    }

    /** The sockets of a new client. */
    public Connections connect() {
        NodeClient client =
                new SimTransport(world.network(), nextNode++, clients, () -> "client").newClient();
        return new Connections() {
            @Override
            public List<NodeAddress> bootstrapServers() {
                return world.brokers().stream().map(SimBroker::address).toList();
            }

            @Override
            public ApiMessage send(NodeAddress node, ApiMessage request, short version)
                    throws IOException {
                var response =
                        client.sendExactly(
                                node,
                                LanePurpose.GENERAL.lane(),
                                request,
                                version,
                                REQUEST_MS,
                                ApiMessage.class);
                sleeper.await(response, 3 * REQUEST_MS);
                if (response.state() != Future.State.SUCCESS) {
                    throw new IOException(node + " did not respond");
                }
                return response.resultNow();
            }
        };
    }

    /** Starts a thread, for which {@link #join} waits. */
    public void start(Runnable task) {
        running++;
        sleeper.start(() -> {
            task.run();
            running--;
        });
    }

    public void join() {
        runUntil(() -> running == 0);
    }

    private void runUntil(BooleanSupplier isReached) {
        long untilNs = world.scheduler().nowNs() + DURATION_MS_MAX * MS;
        while (!isReached.getAsBoolean()) {
            if (world.scheduler().nowNs() > untilNs) {
                throw new Violation("the clients have not finished after %d ms", DURATION_MS_MAX);
            }
            world.scheduler().step();
        }
    }

    /** Repeats the action on a thread of its own, for as long as there are faults. */
    public void repeat(int pauseMsMax, Runnable action) {
        start(() -> {
            while (hasFaults) {
                sleeper.sleep(1 + random.nextInt(pauseMsMax));
                action.run();
            }
        });
    }

    public boolean hasFaults() {
        return hasFaults;
    }

    /** Injects faults for that long, and then repairs their effects. */
    public void injectFaults(long durationMs) {
        hasFaults = true;
        long untilMs = clock.nowMs() + durationMs;
        int everyMs = 200 + random.nextInt(2_000);
        start(() -> {
            while (clock.nowMs() < untilMs) {
                sleeper.sleep(1 + random.nextInt(2 * everyMs));
                // Resuming a process runs its tasks, which belongs on the scheduler's thread.
                clients.after(0, random.nextInt(8) == 0 ? gateway::crash : faults::inject);
            }
            do {
                sleeper.sleep(100);
            } while (faults.isAnyInProgress());
            clients.after(0, faults::heal);
            hasFaults = false;
        });
    }

    @Override
    public void close() {
        threads.close();
    }
}
