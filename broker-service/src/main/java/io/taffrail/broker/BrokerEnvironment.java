package io.taffrail.broker;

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
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.server.ApiRouter;
import io.taffrail.protocol.server.Exchange;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a {@link BrokerNode} gets from its machine: time, randomness, memory, the disk,
 * threads and the network. A simulation replaces this and nothing above it. One instance serves one
 * run of a broker, which calls it only to assemble itself.
 */
public interface BrokerEnvironment {

    /**
     * @param journal the size of each log directory's journal
     * @param reserveBytes the size of each directory's reserve, or {@link VolumeLimits#BY_SIZE}
     * @param eraseMs the interval at which the records of deleted logs are erased from the journals
     */
    record StorageLimits(
            Journal.Size journal, long reserveBytes, OpenFiles openFiles, long eraseMs) {}

    /** The open Kafka listeners of a broker. */
    interface KafkaListeners extends AutoCloseable {

        /** The advertised endpoints, starting with the default listener. */
        List<Endpoint> endpoints();

        /** The port to which the default listener is bound. */
        default int port() {
            return endpoints().getFirst().port();
        }

        /** The total size in bytes of the requests in flight. */
        default long heldRequestBytes() {
            return 0;
        }

        /** Closes the connections with an unfinished request that the predicate selects. */
        default void closeWaiting(Predicate<Exchange> isStuck) {}

        /** Also closes the accepted connections. */
        @Override
        void close();
    }

    Clock clock();

    /** An id that no other process uses and no client can predict. */
    UUID newId();

    RandomGenerator newRandom();

    SharedPool pool(NodeMemory.Use use);

    Disk disk();

    StorageLimits storageLimits();

    /** The memory for the newest bytes of busy logs. Called once. */
    default TailPool newTailPool() {
        return TailPool.none();
    }

    /** Opens the object store without waiting for it; null if the broker has none. Called once. */
    default @Nullable Bucket newBucket() {
        return null;
    }

    default TierLimits tierLimits() {
        return TierLimits.DEFAULT;
    }

    default Scheduling scheduling() {
        return Scheduling.ON_CALLER;
    }

    Loop newLoop(String name);

    /** Runs tasks that may block. It needs no closing. */
    Executor newWorker(String name);

    LogWork newLogWork();

    LogSyncs newSyncs(LogDirectory directory, DiskObserver observer);

    CompactionRunner newCompactor(Partitions partitions, CompactorSettings settings);

    /**
     * @param images the metadata, which tells which node must be at an address
     */
    NodeClient newClient(Supplier<MetadataImage> images);

    /**
     * @param quotas limits the rate of new connections
     * @param access the access rules in effect on this node
     */
    KafkaListeners listen(ApiRouter router, ClientQuotas quotas, Supplier<AccessRules> access)
            throws IOException;

    /**
     * False for a broker in unit tests, which must behave the same however slowly they run: it
     * applies no retention, shrinks no ISR and detects no pause.
     */
    default boolean runsPeriodicTasks() {
        return true;
    }
}
