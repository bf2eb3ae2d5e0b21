package io.taffrail.simulation.cluster;

import io.taffrail.broker.BrokerConfig;
import io.taffrail.broker.BrokerNode;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.tier.Tiering;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.NodeTrust;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.SharedListener;
import io.taffrail.protocol.wire.ChangeTiersRequest;
import io.taffrail.simulation.disk.SimDisk;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of a broker process: the shipped {@link BrokerNode} in a {@link SimEnvironment}. */
public final class SimBrokerIncarnation {

    private static final Logger LOG = LoggerFactory.getLogger(SimBrokerIncarnation.class);

    static final Path DIRECTORY = Path.of("/data");

    private static final int PARTITION_LOOPS = 2;
    private static final long MAINTENANCE_MS = 2_000;

    /** Unused, because {@link SimEnvironment} has its own sizes. */
    private static final int PIECE_BYTES = 512;

    /** Short enough to take effect within a run. */
    private static final Map<String, String> INTERVALS =
            Map.of(
                    BrokerConfigs.REPLICA_LAG_TIME_MAX_MS, "1000",
                    BrokerConfigs.LOG_RETENTION_CHECK_INTERVAL_MS, "2000");

    private final SimWorld world;
    private final SimDisk disk;
    private final SimProcess process;
    private final SimTransport sockets;
    private final BrokerNode node;

    private long syncNsMax;
    private boolean hasFailedToStart;

    /**
     * @param syncNsMax the maximum duration of a disk sync
     */
    SimBrokerIncarnation(
            SimWorld world, SimBroker machine, long syncNsMax, Map<String, String> properties) {
        this.world = world;
        this.disk = machine.disk();
        this.syncNsMax = syncNsMax;
        this.process = new SimProcess(world.scheduler());
        this.sockets =
                new SimTransport(
                        world.network(), machine.id(), process, () -> "broker-" + machine.id());
        sockets.repeatLater(request -> request instanceof ChangeTiersRequest);
        this.node =
                new BrokerNode(
                        config(machine, world.controllers().address(), properties),
                        new SimEnvironment(world, machine, sockets, () -> this.syncNsMax),
                        RequestObserver.NONE,
                        new DiskCheck(),
                        new SharedListener(),
                        new NodeSecurity(
                                Map.of(),
                                NodeTrust.NONE,
                                machine.clock(),
                                () -> AccessImage.EMPTY));
    }

    private static BrokerConfig config(
            SimBroker machine, NodeAddress controller, Map<String, String> properties) {
        var settings = new HashMap<>(INTERVALS);
        settings.putAll(properties);
        NodeAddress at = machine.address();
        return new BrokerConfig(
                machine.id(),
                at.host(),
                at.port(),
                at.host(),
                at.port(),
                List.of(),
                null,
                List.of(DIRECTORY),
                List.of(controller),
                PARTITION_LOOPS,
                settings,
                MAINTENANCE_MS,
                0,
                PIECE_BYTES,
                Set.of());
    }

    public int id() {
        return node.nodeId();
    }

    public SimProcess process() {
        return process;
    }

    public ControllerLink link() {
        return node.link();
    }

    /** The broker's partitions, or null until its logs are open. */
    public @Nullable Partitions partitions() {
        return node.hosted();
    }

    /** Null until the logs are open. */
    public @Nullable Queues queues() {
        return node.queues();
    }

    /** Null until the broker has found its cluster. */
    public @Nullable Tiering tiering() {
        return node.tiering();
    }

    boolean hasDetectedPause() {
        return node.pauseCount() > 0;
    }

    boolean hasFailedToStart() {
        return hasFailedToStart;
    }

    /** Sets the maximum duration of a disk sync, which ends a slow-disk fault. */
    void limitSyncDuration(long nanosMax) {
        syncNsMax = nanosMax;
    }

    /**
     * @param onRejected called if the controllers reject this process for good
     */
    void start(Runnable onRejected) {
        node.start();
        var _ =
                node.ready()
                        .exceptionally(failure -> {
                            process.after(0, () -> onFailedStart(failure, onRejected));
                            return null;
                        });
    }

    private void onFailedStart(Throwable failure, Runnable onRejected) {
        if (failure.getCause() instanceof UncheckedIOException reason) {
            LOG.info("broker {} cannot start: {}", id(), reason.getMessage());
            hasFailedToStart = true;
            exit();
        } else if (link().ready().isCompletedExceptionally()) {
            onRejected.run();
        } else {
            throw new AssertionError("the start of broker " + id() + " failed", failure);
        }
    }

    /** Ends the process. Unlike after a power loss, its peers see their connections close. */
    void exit() {
        sockets.close();
        process.kill();
    }

    /** Performs a controlled shutdown, and exits. */
    void stop(Runnable onStopped) {
        var _ =
                node.shutDown()
                        .whenComplete((_, failure) ->
                                process.after(
                                        0,
                                        () -> {
                                            if (failure != null) {
                                                throw new AssertionError(
                                                        "the shutdown of broker "
                                                                + id()
                                                                + " failed",
                                                        failure);
                                            }
                                            process.kill();
                                            onStopped.run();
                                        }));
    }

    private final class DiskCheck implements DiskObserver {

        @Override
        public void onAppended(long tookNs) {}

        @Override
        public void onSynced(long tookNs) {}

        @Override
        public void onOffline(LogDirectory directory) {
            if (!disk.hasFailed()) {
                world.scheduler()
                        .fail(
                                new Violation(
                                        "broker %d takes a healthy directory offline: %s",
                                        id(), String.valueOf(directory.failure())));
            }
            world.checker().mark(CoveredPath.DISK_FAILED);
        }
    }
}
