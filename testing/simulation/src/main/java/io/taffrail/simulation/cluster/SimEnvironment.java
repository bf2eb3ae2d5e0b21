package io.taffrail.simulation.cluster;

import io.taffrail.broker.BrokerEnvironment;
import io.taffrail.broker.BrokerEnvironment.KafkaListeners;
import io.taffrail.broker.compactor.CompactionRunner;
import io.taffrail.broker.compactor.CompactorSettings;
import io.taffrail.broker.logdirs.LogWork;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogSyncs;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.scheduler.Scheduling;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.TailPool;
import io.taffrail.broker.tier.Bucket;
import io.taffrail.broker.tier.TierLimits;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.access.ClientQuotas;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.simulation.disk.SimDisk;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The machine of one simulated broker process. */
final class SimEnvironment implements BrokerEnvironment {

    /** Small enough to wrap around within a run. */
    private static final Journal.Size JOURNAL = new Journal.Size(3, 16 << 10, 8 << 10, 128);

    private static final int MAILBOX_LIMIT = 100_000;
    private static final int OPEN_FILES_MAX = 4;
    private static final int STEP_BYTES = 64;
    private static final long ERASE_MS = 2_000;
    private static final long BACKGROUND_NS_MAX = 20_000_000;

    private final SimWorld world;
    private final SimBroker machine;
    private final SimDisk disk;
    private final SimProcess process;
    private final SimTransport sockets;
    private final LongSupplier syncNsMax;
    private final @Nullable SimTiering tiering;

    /**
     * @param syncNsMax the maximum duration of a disk sync
     */
    SimEnvironment(
            SimWorld world, SimBroker machine, SimTransport sockets, LongSupplier syncNsMax) {
        this.world = world;
        this.machine = machine;
        this.disk = machine.disk();
        this.process = sockets.process();
        this.sockets = sockets;
        this.syncNsMax = syncNsMax;
        this.tiering = machine.tiering();
    }

    @Override
    public Clock clock() {
        return machine.clock();
    }

    @Override
    public UUID newId() {
        return new UUID(world.random().nextLong(), world.random().nextLong());
    }

    @Override
    public RandomGenerator newRandom() {
        return world.random();
    }

    @Override
    public SharedPool pool(NodeMemory.Use use) {
        Integer bytes = tiering == null ? null : tiering.poolBytes().get(use);
        return bytes == null ? SharedPool.unlimited() : new SharedPool(bytes);
    }

    @Override
    public @Nullable Bucket newBucket() {
        return tiering == null ? null : tiering.buckets().apply(process);
    }

    @Override
    public TierLimits tierLimits() {
        return tiering == null ? TierLimits.DEFAULT : tiering.limits();
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public StorageLimits storageLimits() {
        return new StorageLimits(JOURNAL, 0, new OpenFiles(OPEN_FILES_MAX), ERASE_MS);
    }

    @Override
    public TailPool newTailPool() {
        return new TailPool(64, new SharedPool(2048), ByteBuffer::allocate)
                .withSmall(new TailPool(96, new SharedPool(1536), ByteBuffer::allocate));
    }

    @Override
    public Loop newLoop(String name) {
        return new SimLoop(process, MAILBOX_LIMIT);
    }

    @Override
    public SimWork newWorker(String name) {
        return new SimWork(process, world.random(), () -> BACKGROUND_NS_MAX);
    }

    @Override
    public Scheduling scheduling() {
        return new Scheduling(
                clock(), STEP_BYTES, _ -> new SimWork(process, world.random(), syncNsMax));
    }

    @Override
    public LogWork newLogWork() {
        SimWork threads = newWorker("logs");
        return new LogWork(threads, threads, threads::runAll);
    }

    @Override
    public LogSyncs newSyncs(LogDirectory directory, DiskObserver observer) {
        return new SimSyncs(
                directory, clock(), observer, new SimWork(process, world.random(), syncNsMax));
    }

    @Override
    public CompactionRunner newCompactor(Partitions partitions, CompactorSettings settings) {
        if (!world.isCompacted()) {
            return CompactionRunner.NONE;
        }
        var compactor =
                new SimCompactor(partitions, process, world.checker(), new Random(machine.id()));
        compactor.begin();
        return compactor;
    }

    @Override
    public NodeClient newClient(Supplier<MetadataImage> images) {
        return sockets.newClient();
    }

    @Override
    public KafkaListeners listen(
            ApiRouter router, ClientQuotas quotas, Supplier<AccessRules> access) {
        NodeAddress address = machine.address();
        sockets.serve(router);
        sockets.listen(address);
        return new KafkaListeners() {
            @Override
            public List<Endpoint> endpoints() {
                return List.of(new Endpoint(Endpoint.KAFKA, address.host(), address.port()));
            }

            @Override
            public void close() {
                sockets.stopListening(address);
            }
        };
    }
}
