package io.taffrail.simulation.operator;

import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.partition.RecordsDeleted;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.protocol.records.TransactionMarker;
import io.taffrail.simulation.cluster.SimBrokerIncarnation;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.cluster.Values;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Sends requests to the leaders of partitions: keyed records with {@code acks=all}, transactions
 * that are aborted, and DeleteRecords. Only markers are retried.
 */
final class SimClient {

    private static final int ADDRESS = 100;
    private static final int RECORDS_MAX = 6;
    private static final long MS = 1_000_000;
    private static final long TIMEOUT_NS = 1_000 * MS;

    private final SimWorld world;
    private final ClusterModel model;
    private final Random random;
    private final SimClock clock;
    private final BatchWriter writer = new BatchWriter(Compression.NONE, 1 << 12);
    private final Map<PartitionModel, Integer> written = new HashMap<>();
    private long nextProducerId = 1;
    private int openTransactions;

    SimClient(SimWorld world, ClusterModel model, Random random) {
        this.world = world;
        this.model = model;
        this.random = random;
        this.clock = new SimClock(world.scheduler());
    }

    boolean hasOpenTransactions() {
        return openTransactions > 0;
    }

    void write(PartitionModel to, boolean isTransactional) {
        writer.reset();
        if (isTransactional) {
            long producerId = nextProducerId++;
            writer.producer(producerId, (short) 0, 0).transactional();
            openTransactions++;
            abortLater(to, producerId, new CompletableFuture<>());
        }
        long[] values = new long[1 + random.nextInt(RECORDS_MAX)];
        for (int i = 0; i < values.length; i++) {
            values[i] = Values.of(to.writerId, false, written.merge(to, 1, Integer::sum) - 1);
            byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(values[i]).array();
            writer.append(
                    clock.nowMs(),
                    Values.key(values[i]),
                    Values.isTombstone(values[i]) ? null : value,
                    List.of(new RecordHeader("value", value)));
        }
        append(
                to,
                writer.build(),
                isTransactional ? AppendOrigin.CONFIRMED_CLIENT : AppendOrigin.CLIENT,
                appended -> to.onAcknowledged(appended.firstOffset(), values));
    }

    private void abortLater(PartitionModel in, long producerId, CompletableFuture<Appended> ended) {
        world.scheduler()
                .after(
                        1 + random.nextLong(400 * MS),
                        () -> {
                            if (ended.isDone() || in.isDeleted()) {
                                openTransactions--;
                                return;
                            }
                            var marker = new TransactionMarker(false, 0);
                            append(
                                    in,
                                    marker.batch(producerId, (short) 0, clock.nowMs()),
                                    AppendOrigin.MARKER,
                                    ended::complete);
                            abortLater(in, producerId, ended);
                        });
    }

    private void append(
            PartitionModel to, ByteBuffer batch, AppendOrigin origin, Consumer<Appended> onAck) {
        ByteBuffer sent = ByteBuffer.allocate(batch.remaining()).put(batch).flip();
        toLeader(
                to,
                leader ->
                        leader.append(
                                new PendingAppend(
                                        new AppendRequest(sent, origin),
                                        Acks.ALL,
                                        clock.nanoTime() + TIMEOUT_NS,
                                        () -> {},
                                        result -> {
                                            if (result instanceof Appended appended) {
                                                respond(() -> onAck.accept(appended));
                                            }
                                        })));
    }

    void deleteRecords(PartitionModel in, long beforeOffset, Runnable onAck) {
        in.onDeletionRequested(beforeOffset);
        toLeader(
                in,
                leader -> {
                    var unused =
                            leader.deleteRecordsBefore(beforeOffset)
                                    .thenAccept(result -> {
                                        if (result instanceof RecordsDeleted.Done) {
                                            in.onRecordsDeleted(beforeOffset);
                                            onAck.run();
                                        }
                                    });
                });
    }

    /** Runs in a separate event, so that the model has already observed the broker's changes. */
    private void respond(Runnable response) {
        world.scheduler().after(1, response);
    }

    /** Finds the leader in the metadata of a random broker, which may be stale. */
    private void toLeader(PartitionModel of, Consumer<Partition> request) {
        SimBrokerIncarnation broker =
                world.brokers().get(random.nextInt(world.brokers().size())).incarnation();
        PartitionImage known =
                broker == null ? null : broker.link().image().partition(of.topicId, of.partition);
        SimBrokerIncarnation leader =
                known == null || !known.hasLeader()
                        ? null
                        : world.broker(known.leader()).incarnation();
        if (leader != null) {
            world.network()
                    .send(
                            ADDRESS,
                            leader.id(),
                            leader.process(),
                            () -> {
                                Partition replica = model.replica(leader.id(), of);
                                if (replica != null) {
                                    request.accept(replica);
                                }
                            });
        }
    }
}
