package io.taffrail.simulation.gateway;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.kafka.LinkedCluster;
import io.taffrail.gateway.clusterclient.kafka.WirePartitions;
import io.taffrail.gateway.idempotency.ClaimPorts;
import io.taffrail.gateway.idempotency.IdempotencyPartitions;
import io.taffrail.gateway.idempotency.IdempotentWrites;
import io.taffrail.gateway.idempotency.api.KeyedWriteHandler;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.Deliveries;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.ProducerLimits;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.gateway.transaction.TransactionLimits;
import io.taffrail.gateway.transaction.TransactionPool;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.cluster.SimLoop;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.transaction.SimCalls;
import io.taffrail.simulation.transaction.SimCoordinator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The production producers, assembled in one gateway process. */
final class SimGateway implements ClusterMetadata {

    private static final int BATCH_BYTES_MAX = 1 << 20;

    final int id;
    final SimProcess process;
    final LinkedCluster cluster;
    final WirePartitions client;
    final DelayedTransactions delays;
    final TransactionPool transactions;
    final IdempotentWrites keyed;
    final SimTables tables;
    final TopicDirectory topics;

    private final BatchingProducer producer;

    SimGateway(SimWorld world, SimCoordinator node, Random random) {
        this.id = node.id();
        this.process = node.incarnation().process();
        this.cluster = node.incarnation().cluster();
        var calls = new SimCalls(world, id, process);
        var clock = new SimClock(world.scheduler());
        var loop = new SimLoop(process, 10_000);
        client = cluster.partitions();
        delays = new DelayedTransactions(cluster.transactions(), process);
        // Short enough to expire during a fault, which leaves the outcome of a batch unknown.
        int deliveryMs = 500 + random.nextInt(3_000);
        // The gateway accepts timestamps that the brokers reject.
        var settings = Map.of("log.message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
        topics = new TopicDirectory(cluster, _ -> cluster.admin(), id, settings, deliveryMs, clock);
        producer =
                new BatchingProducer(
                        client,
                        cluster.admin(),
                        KnownSchemas.NONE,
                        topics,
                        _ -> {
                            throw new IllegalStateException("simulated topics have no key schemas");
                        },
                        new ProducerLimits(1 << 20, 1_000, deliveryMs),
                        clock,
                        loop,
                        loop::execute,
                        random);
        var ports =
                new TransactionPorts(
                        delays,
                        loop,
                        clock,
                        new TransactionLimits(1 << 20, 1_000, deliveryMs),
                        _ -> BATCH_BYTES_MAX,
                        _ -> false,
                        _ -> {});
        transactions = new TransactionPool(ports, id);
        var keyPartitions =
                new IdempotencyPartitions(
                        ports,
                        new ClaimPorts(
                                client,
                                client,
                                client,
                                cluster.admin()::newProducerId,
                                cluster::image),
                        id,
                        () -> -1,
                        IndexSpace.onHeap(1 << 20));
        cluster.listen(keyPartitions::follow);
        node.incarnation()
                .sockets()
                .serve(List.of(new KeyedWriteHandler(keyPartitions)), cluster::image);
        keyed =
                new IdempotentWrites(
                        ports, cluster, cluster.admin(), keyPartitions, cluster.keyedWrites(), id);
        tables = new SimTables(this, calls, deliveryMs);
    }

    /** A plain POST of one record. */
    CompletableFuture<CallResult<RecordPositions>> post(String topic, NewRecord record) {
        var response = new CompletableFuture<CallResult<RecordPositions>>();
        var sink =
                new Deliveries() {
                    @Override
                    public void delivered(
                            int tag, int count, int partition, long offset, long timeMs) {
                        var places = new RecordPositions(1);
                        places.set(0, partition, offset, timeMs);
                        response.complete(CallResult.of(places));
                    }

                    @Override
                    public void rejected(int tag, int count, Rejection why) {
                        response.complete(CallResult.failure(why));
                    }
                };
        topic(topic)
                .accept(
                        found ->
                                producer.sendOne(
                                        CallerAccess.unlimited(),
                                        found,
                                        record,
                                        ProduceAcks.ALL,
                                        BATCH_BYTES_MAX,
                                        sink),
                        why -> sink.rejected(0, 1, why));
        return response;
    }

    @Override
    public MetadataImage image() {
        return cluster.image();
    }

    @Override
    public void listen(Consumer<MetadataImage> listener) {
        cluster.listen(listener);
    }

    @Override
    public CompletableFuture<Boolean> await(Predicate<MetadataImage> wanted, long timeoutMs) {
        return cluster.await(wanted, timeoutMs);
    }
}
