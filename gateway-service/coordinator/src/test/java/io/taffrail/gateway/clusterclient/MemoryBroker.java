package io.taffrail.gateway.clusterclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.BrokerConfig;
import io.taffrail.broker.BrokerNode;
import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.PartitionCompaction;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.partition.ProducerTransaction;
import io.taffrail.broker.storage.compact.CompactionLimits;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.compact.LogCompaction.Next;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.NodeTrust;
import io.taffrail.protocol.server.RequestObserver;
import io.taffrail.protocol.server.SharedListener;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

/**
 * The shipped {@link BrokerNode} in a {@link MemoryEnvironment}. Its periodic tasks do not run, so
 * it applies no retention and shrinks no ISR.
 */
final class MemoryBroker {
    private static final long NEVER_MS = MemoryController.SESSION_MS;
    private static final CompactionLimits COMPACTION = new CompactionLimits(1 << 16, 0.9, 1 << 16);

    private final MemoryLoops loops;
    private final MemoryEnvironment environment;
    private final Loop compactorLoop;
    private final Partitions partitions;
    private volatile long skewMs;

    private final Clock clock =
            new Clock() {
                @Override
                public long nowMs() {
                    return loops.nowMs() + skewMs;
                }

                @Override
                public long nanoTime() {
                    return loops.nanoTime();
                }
            };

    /** Returns once the broker is registered and unfenced. */
    MemoryBroker(int id, Map<String, String> settings, MemoryLoops loops, MemoryNetwork network) {
        var at = new NodeAddress("localhost", id == 1 ? 9092 : 19_000 + id);
        this.loops = loops;
        this.environment = new MemoryEnvironment(id, at, clock, loops, network);
        this.compactorLoop = environment.newLoop("compactor");
        var node =
                new BrokerNode(
                        new BrokerConfig(
                                id,
                                at.host(),
                                at.port(),
                                at.host(),
                                at.port(),
                                List.of(),
                                null,
                                List.of(Path.of("/logs")),
                                List.of(MemoryController.ADDRESS),
                                1,
                                settings,
                                NEVER_MS,
                                0,
                                1 << 20,
                                Set.of()),
                        environment,
                        RequestObserver.NONE,
                        DiskObserver.NONE,
                        new SharedListener(),
                        new NodeSecurity(Map.of(), NodeTrust.NONE, clock, () -> AccessImage.EMPTY));
        node.start();
        loops.join(node.ready());
        this.partitions = node.hosted();
    }

    /** Appends a transactional batch without verifying it with a coordinator. */
    void appendUnverified(TopicPartition key, long producerId, ByteBuffer batch) {
        var result = new CompletableFuture<AppendResult>();
        partitions
                .find(key.topic(), key.partition())
                .append(
                        new PendingAppend(
                                new AppendRequest(batch, AppendOrigin.CLIENT),
                                Acks.ALL,
                                clock.nanoTime() + NEVER_MS * 1_000_000,
                                () -> {},
                                result::complete,
                                null,
                                new Unverified(producerId, (short) 0)));
        assertThat(loops.join(result)).isInstanceOf(AppendResult.Appended.class);
    }

    /**
     * Rolls the active segment and compacts the log. The topic's {@code max.compaction.lag.ms} must
     * be 1.
     */
    void compact(TopicPartition key) {
        skewMs += 2;
        partitions.tidy(Long.MAX_VALUE);
        loops.settle();
        clean(partitions.find(key.topic(), key.partition()).compacting());
    }

    /** Runs the cleaner once over each log that has not applied its erasures. */
    void erase() {
        partitions.all().stream()
                .filter(each -> each.view() != null && each.view().log().erased().isBehind())
                .forEach(each -> clean(each.compacting()));
    }

    private void clean(PartitionCompaction partition) {
        LogCompaction compaction = loops.join(partition.begin(COMPACTION));
        if (compaction == null) {
            return;
        }
        for (Next next = step(compaction); next != Next.END; next = step(compaction)) {
            if (next == Next.REPLACE) {
                assertThat(loops.join(partition.replace(compaction))).isTrue();
            }
        }
        loops.join(partition.end(compaction));
        onLoop(() -> {
            compaction.close();
            return null;
        });
    }

    private Next step(LogCompaction compaction) {
        return onLoop(compaction::step);
    }

    private <T> T onLoop(Callable<T> work) {
        var task = new FutureTask<>(work);
        loops.join(CompletableFuture.runAsync(task, compactorLoop));
        return task.resultNow();
    }

    /**
     * Ends the broker as a killed process ends: its connections close, and the controller fences
     * it.
     */
    void kill() {
        environment.kill();
    }

    private record Unverified(long producerId, short producerEpoch) implements ProducerTransaction {
        @Override
        public CompletableFuture<Optional<Rejection>> confirm() {
            return CompletableFuture.completedFuture(Optional.empty());
        }

        @Override
        public Rejection toClient(Rejection rejection) {
            return rejection;
        }
    }
}
