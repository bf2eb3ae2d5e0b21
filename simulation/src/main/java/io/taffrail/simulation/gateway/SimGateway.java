package io.taffrail.simulation.gateway;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.idempotency.IdempotencyPartitions;
import io.taffrail.gateway.idempotency.IdempotentWrites;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.link.CallResult;
import io.taffrail.gateway.link.ClusterAdmin;
import io.taffrail.gateway.link.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.link.ClusterMetadata;
import io.taffrail.gateway.link.KeyedWrites;
import io.taffrail.gateway.link.ProduceAcks;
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
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.security.SaslSession.Done;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.cluster.SimLink;
import io.taffrail.simulation.cluster.SimLoop;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimWorld;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.transaction.SimCalls;
import io.taffrail.simulation.transaction.SimCoordinator;
import io.taffrail.simulation.transaction.SimCoordinators;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.NewTopic;

/** The production producers, assembled in one gateway process. */
final class SimGateway implements ClusterMetadata, ClusterAdmin {

    private static final int BATCH_BYTES_MAX = 1 << 20;

    final int id;
    final SimProcess process;
    final SimClusterClient client;
    final TransactionPool transactions;
    final IdempotentWrites keyed;
    final SimTables tables;

    private final SimLink link;
    private final LongSupplier producerIds;
    private final BatchingProducer producer;
    private final IdempotencyPartitions keyPartitions;
    private long followedIndex;

    /**
     * @param all returns the current process of the gateway with a given id
     */
    SimGateway(
            SimWorld world,
            SimCoordinators coordinators,
            SimCoordinator node,
            IntFunction<SimGateway> all,
            LongSupplier producerIds,
            Random random) {
        this.id = node.id();
        this.process = node.incarnation().process();
        this.link = node.incarnation().link();
        this.producerIds = producerIds;
        var calls = new SimCalls(world, id, process);
        var clock = new SimClock(world.scheduler());
        var loop = new SimLoop(process, 10_000);
        client = new SimClusterClient(world, coordinators, calls, link);
        // Short enough to expire during a fault, which leaves the outcome of a batch unknown.
        int deliveryMs = 500 + random.nextInt(3_000);
        // The gateway accepts timestamps that the brokers reject.
        var settings = Map.of("log.message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
        var topics = new TopicDirectory(this, _ -> this, id, settings, deliveryMs, clock);
        producer =
                new BatchingProducer(
                        client,
                        this,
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
                        client,
                        loop,
                        clock,
                        new TransactionLimits(1 << 20, 1_000, deliveryMs),
                        _ -> BATCH_BYTES_MAX,
                        _ -> false,
                        _ -> {});
        transactions = new TransactionPool(ports, id);
        keyPartitions =
                new IdempotencyPartitions(ports, client, id, () -> -1, IndexSpace.onHeap(1 << 20));
        KeyedWrites others =
                (owner, write, timeoutMs) -> {
                    SimGateway to = all.apply(owner);
                    return calls.call(
                            owner,
                            to.process,
                            timeoutMs,
                            respond -> to.keyPartitions.submit(write).thenAccept(respond));
                };
        keyed = new IdempotentWrites(ports, this, this, keyPartitions, others, id);
        tables = new SimTables(this, calls, deliveryMs);
        process.after(0, this::followMetadata);
    }

    private void followMetadata() {
        if (image().appliedIndex() != followedIndex) {
            followedIndex = image().appliedIndex();
            keyPartitions.follow(image());
        }
        process.after(10_000_000, this::followMetadata);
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
        return link.image();
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> newProducerId() {
        return CompletableFuture.completedFuture(
                CallResult.of(new ProducerIdentity(producerIds.getAsLong(), (short) 0)));
    }

    @Override
    public CompletableFuture<CallResult<Done>> createTopic(NewTopic topic, boolean validateOnly) {
        return CompletableFuture.completedFuture(
                CallResult.failure(
                        ErrorCode.TOPIC_ALREADY_EXISTS, "the simulation creates all topics"));
    }

    @Override
    public void listen(Consumer<MetadataImage> listener) {
        throw unexpected();
    }

    @Override
    public CompletableFuture<Boolean> await(Predicate<MetadataImage> wanted, long timeoutMs) {
        throw unexpected();
    }

    @Override
    public CompletableFuture<CallResult<Done>> deleteTopic(TopicImage topic, boolean validateOnly) {
        throw unexpected();
    }

    @Override
    public CompletableFuture<CallResult<Done>> createPartitions(
            String topic, int totalCount, boolean validateOnly) {
        throw unexpected();
    }

    @Override
    public CompletableFuture<CallResult<Done>> alterConfigs(
            ConfigResource resource, List<ConfigChange> changes, boolean validateOnly) {
        throw unexpected();
    }

    private static Violation unexpected() {
        return new Violation("a producer has made a request that it should not need");
    }
}
