package io.taffrail.broker;

import io.taffrail.broker.compactor.CompactionRunner;
import io.taffrail.broker.compactor.Compactor;
import io.taffrail.broker.compactor.CompactorSettings;
import io.taffrail.broker.logdirs.LogWork;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogSyncs;
import io.taffrail.broker.storage.directory.ThreadedCommit;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.scheduler.ColdReads;
import io.taffrail.broker.storage.scheduler.DiskActivity;
import io.taffrail.broker.storage.scheduler.Scheduling;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.TailPool;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.broker.tier.Bucket;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.kernel.runtime.ThreadLoop;
import io.taffrail.objectstore.StoreLocation;
import io.taffrail.protocol.access.ClientQuotas;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.SharedListener;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads, sockets, files and memory of this process.
 *
 * @param observer receives the requests of the listeners
 * @param security the settings for connections to other nodes and for client authentication
 * @param listener the listener that the roles of this process share
 * @param store the object store of tiered topics, or null
 */
public record MachineEnvironment(
        BrokerConfig config,
        RequestObserver observer,
        NodeSecurity security,
        SharedListener listener,
        @Nullable StoreLocation store)
        implements BrokerEnvironment {

    private static final Logger LOG = LoggerFactory.getLogger(MachineEnvironment.class);
    private static final int MAILBOX_LIMIT = 100_000;

    private static final long ERASE_MS = 30_000;
    private static final long IDLE_THREAD_MS = 2_000;

    @Override
    public Clock clock() {
        return Clock.system();
    }

    @Override
    public UUID newId() {
        return UUID.randomUUID();
    }

    @Override
    public RandomGenerator newRandom() {
        return new SplittableRandom(clock().nanoTime());
    }

    @Override
    public SharedPool pool(NodeMemory.Use use) {
        return NodeMemory.OF_PROCESS.pool(use);
    }

    @Override
    public Disk disk() {
        return Disk.real();
    }

    @Override
    public StorageLimits storageLimits() {
        return new StorageLimits(
                Journal.Size.DEFAULT.withPieces(config.pieceBytes()),
                VolumeLimits.BY_SIZE,
                OpenFiles.ofProcess(),
                ERASE_MS);
    }

    @Override
    public TailPool newTailPool() {
        return TailPool.ofDirectMemory(pool(NodeMemory.Use.LOG_TAILS))
                .withSmall(TailPool.ofSmallChunks(pool(NodeMemory.Use.SMALL_LOG_TAILS)));
    }

    @Override
    public @Nullable Bucket newBucket() {
        return store == null
                ? null
                : new StoreBucket(
                        store.folderUrl(), store.address(), store::open, StoreBucket.DEADLINE_MS);
    }

    @Override
    public Loop newLoop(String name) {
        // A task that throws leaves its state inconsistent; continuing could acknowledge invalid
        // data.
        return new ThreadLoop(
                name,
                MAILBOX_LIMIT,
                clock(),
                failure -> {
                    LOG.error("unexpected error in {}; shutting down this broker", name, failure);
                    OwnProcess.exitAfterBug();
                });
    }

    @Override
    public Executor newWorker(String name) {
        return new ThreadPoolExecutor(
                0,
                1,
                IDLE_THREAD_MS,
                TimeUnit.MILLISECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name(name).factory());
    }

    @Override
    public Scheduling scheduling() {
        // Otherwise the first fetch would take cached partitions for cold, and leave them out.
        Thread.ofPlatform().daemon().name("page-cache-setup").start(disk()::prepareCachedBytes);
        return new Scheduling(clock(), Scheduling.STEP_BYTES, MachineEnvironment::newReaders);
    }

    private static Executor newReaders(DiskActivity activity) {
        var threads =
                new ThreadPoolExecutor(
                        ColdReads.WORKERS,
                        ColdReads.WORKERS,
                        IDLE_THREAD_MS,
                        TimeUnit.MILLISECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().daemon().name("disk-" + activity.label()).factory());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    @Override
    public LogWork newLogWork() {
        return LogWork.onThreads();
    }

    @Override
    public LogSyncs newSyncs(LogDirectory directory, DiskObserver latencies) {
        return new ThreadedCommit(directory, clock(), latencies);
    }

    @Override
    public CompactionRunner newCompactor(Partitions partitions, CompactorSettings settings) {
        return new Compactor(partitions::all, clock(), settings);
    }

    @Override
    public NodeClient newClient(Supplier<MetadataImage> images) {
        ClientConfig named = ClientConfig.named("broker-" + config.nodeId());
        return new NodeClient(
                named, named::clientId, security, config.controllers()::contains, images, listener);
    }

    @Override
    public KafkaListeners listen(
            ApiRouter router, ClientQuotas quotas, Supplier<AccessRules> access)
            throws IOException {
        return BrokerListeners.open(
                config, router, quotas, access, clock(), observer, security, listener);
    }
}
