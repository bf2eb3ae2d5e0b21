package io.taffrail.gateway.clusterclient;

import io.taffrail.broker.BrokerEnvironment;
import io.taffrail.broker.compactor.CompactionRunner;
import io.taffrail.broker.compactor.CompactorSettings;
import io.taffrail.broker.logdirs.LogWork;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogSyncs;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.volume.OpenFiles;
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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The machine of a {@link MemoryBroker}: no threads, sockets or files of its own. */
final class MemoryEnvironment implements BrokerEnvironment {

    private final int id;
    private final NodeAddress address;
    private final Clock clock;
    private final MemoryLoops loops;
    private final MemoryNetwork network;
    private final MemoryDisk disk;
    private final NodeClient client;
    private final List<Loop> ownLoops = new ArrayList<>();

    MemoryEnvironment(
            int id, NodeAddress address, Clock clock, MemoryLoops loops, MemoryNetwork network) {
        this.id = id;
        this.address = address;
        this.clock = clock;
        this.loops = loops;
        this.network = network;
        this.disk = new MemoryDisk(clock);
        this.client = network.newClient(() -> "broker-" + id);
    }

    /** Stops the loops and closes the connections. */
    void kill() {
        ownLoops.forEach(Loop::close);
        network.unlisten(address);
        client.close();
    }

    @Override
    public Clock clock() {
        return clock;
    }

    @Override
    public UUID newId() {
        return UUID.randomUUID();
    }

    @Override
    public RandomGenerator newRandom() {
        return new Random(id);
    }

    @Override
    public SharedPool pool(NodeMemory.Use use) {
        return SharedPool.unlimited();
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public StorageLimits storageLimits() {
        return new StorageLimits(
                new Journal.Size(3, 16 << 10, 8 << 10),
                0,
                new OpenFiles(Integer.MAX_VALUE),
                MemoryController.SESSION_MS);
    }

    @Override
    public Loop newLoop(String name) {
        ownLoops.add(loops.newLoop());
        return ownLoops.getLast();
    }

    @Override
    public Executor newWorker(String name) {
        return loops.newLoop();
    }

    @Override
    public LogWork newLogWork() {
        return LogWork.onLoops();
    }

    @Override
    public LogSyncs newSyncs(LogDirectory directory, DiskObserver observer) {
        return new ImmediateSyncs();
    }

    @Override
    public CompactionRunner newCompactor(Partitions partitions, CompactorSettings settings) {
        return CompactionRunner.NONE;
    }

    @Override
    public NodeClient newClient(Supplier<MetadataImage> images) {
        return client;
    }

    @Override
    public KafkaListeners listen(
            ApiRouter router, ClientQuotas quotas, Supplier<AccessRules> access) {
        network.listen(address, router);
        return new KafkaListeners() {
            @Override
            public List<Endpoint> endpoints() {
                return List.of(new Endpoint(Endpoint.KAFKA, address.host(), address.port()));
            }

            @Override
            public void close() {
                network.unlisten(address);
            }
        };
    }

    @Override
    public boolean runsPeriodicTasks() {
        return false;
    }

    private static final class ImmediateSyncs implements LogSyncs {
        @Override
        public void request(PartitionLog log, Loop loop, Runnable onSynced) {
            SyncTask task = log.beginSync();
            if (task == null) {
                return;
            }
            try {
                task.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            loop.execute(() -> {
                log.completeSync(task);
                onSynced.run();
            });
        }

        @Override
        public void close() {}
    }
}
