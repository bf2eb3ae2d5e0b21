package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.KeyedWrites;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.MemoryTransactions;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.idempotency.IdempotentWrites.Written;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.FaultyTransactions;
import io.taffrail.gateway.transaction.TransactionLimits;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.gateway.transaction.VirtualTime;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import io.taffrail.protocol.wire.KeyedOutcome;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Gateways on one in-memory cluster, each with its own view of the metadata, in virtual time. */
final class Gateways implements AutoCloseable {

    static final int FIRST = 1000;
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    final VirtualTime time = new VirtualTime();
    final MemoryCluster cluster = MemoryCluster.inVirtualTime(time);
    final MemoryTransactions transactions = new MemoryTransactions(cluster);
    final FaultyTransactions network;
    final Set<String> unwritable = new HashSet<>();
    long retentionMs = 24 * 3_600_000;
    long keyBytesMax = 1 << 20;
    IndexSpace.Store files;
    long fileBytesMax;

    /** The partitions of the writes outside transactions, in order. */
    final List<TopicPartition> written = new ArrayList<>();

    /** If set, receives the batches for ORDERS that are still in the network. */
    List<Runnable> held;

    private final Random random;
    private final VirtualTime.SteppedLoop wires = time.new SteppedLoop();
    private final Map<Integer, Gateway> running = new TreeMap<>();

    Gateways(Random random, double faultiness) {
        this.random = random;
        this.network = new FaultyTransactions(transactions, wires, random, faultiness);

        cluster.addTopic(ORDERS.topic(), 1);
        // Their transaction coordinators keep running when a test kills the rest of a gateway.
        cluster.addGateway(FIRST + 1);
        cluster.addGateway(FIRST + 2);
    }

    /** Otherwise the first write creates the topic as for a single node. */
    void addKeyPartitions() {
        cluster.addTopic(IdempotencyTopic.NAME, IdempotencyTopic.PARTITIONS);
    }

    /** One run of a gateway, from its start until it is killed. */
    final class Gateway implements ClusterMetadata {
        final VirtualTime.SteppedLoop loop = time.new SteppedLoop();
        final IdempotencyPartitions shards;
        final IdempotentWrites writes;

        /** Whether it no longer receives metadata changes. */
        boolean isCutOff;

        private MetadataImage known = cluster.image();

        private Gateway(int id) {
            var ports =
                    new TransactionPorts(
                            network,
                            loop,
                            time,
                            new TransactionLimits(1 << 20, 1_000, 5_000),
                            _ -> 1_000_000,
                            partition -> unwritable.contains(partition.topic()),
                            _ -> {});
            shards =
                    new IdempotencyPartitions(
                            ports,
                            new ClaimPorts(
                                    cluster,
                                    Gateways.this::produce,
                                    Gateways.this::appendIf,
                                    () ->
                                            network.pass(() ->
                                                    transactions.completed(
                                                            cluster.newProducerId())),
                                    this::image),
                            id,
                            () -> retentionMs,
                            new IndexSpace(keyBytesMax, files, fileBytesMax));
            writes = new IdempotentWrites(ports, this, cluster, shards, passedOn(), id);
            cluster.listen(image -> wires.schedule(random.nextInt(100), () -> learn(image)));
        }

        private void learn(MetadataImage image) {
            if (!isCutOff && image.appliedIndex() >= known.appliedIndex()) {
                known = image;
                shards.follow(image);
            }
        }

        @Override
        public MetadataImage image() {
            return known;
        }

        @Override
        public void listen(Consumer<MetadataImage> listener) {
            throw new IllegalStateException("nothing here listens");
        }

        @Override
        public CompletableFuture<Boolean> await(Predicate<MetadataImage> wanted, long timeoutMs) {
            throw new IllegalStateException("nothing here awaits");
        }
    }

    private CompletableFuture<CallResult<Produced>> produce(
            TopicPartition partition, ByteBuffer batch, ProduceAcks acks, int timeoutMs) {
        written.add(partition);
        Supplier<CompletableFuture<CallResult<Produced>>> request =
                () -> transactions.completed(cluster.produce(partition, batch, acks, timeoutMs));
        if (held != null && partition.equals(ORDERS)) {
            var response = new CompletableFuture<CallResult<Produced>>();
            held.add(() -> request.get().thenAccept(response::complete));
            return response;
        }
        return network.produce(partition, request);
    }

    private CompletableFuture<CallResult<AppendOutcome>> appendIf(
            TopicPartition partition, ByteBuffer batch, AppendCondition condition, int timeoutMs) {
        return unwritable.contains(partition.topic())
                ? CompletableFuture.completedFuture(
                        CallResult.failure(ErrorCode.LEADER_NOT_AVAILABLE, "no leader"))
                : network.pass(() ->
                        transactions.completed(
                                cluster.appendIf(partition, batch, condition, timeoutMs)));
    }

    /** Makes every keyed write a transaction. */
    void useLevelWithoutClaims() {
        cluster.apply(
                new FeatureLevelChanged(
                        RulesLevels.FEATURE, (short) (RulesLevels.CLAIMED_KEYS - 1)));
    }

    void runFor(long ms) {
        boolean[] isOver = {false};
        wires.schedule(ms, () -> isOver[0] = true);
        time.runUntil(() -> isOver[0]);
    }

    /** A request to a dead gateway fails after a few seconds. */
    private KeyedWrites passedOn() {
        return (gateway, write, _) -> {
            var response = new CompletableFuture<CallResult<KeyedOutcome>>();
            CallResult<KeyedOutcome> lost =
                    CallResult.failure(ErrorCode.NETWORK_EXCEPTION, "lost by the test");
            wires.schedule(
                    random.nextInt(3),
                    () -> {
                        Gateway to = running.get(gateway);
                        if (to == null) {
                            response.complete(lost);
                        } else {
                            to.shards
                                    .submit(write)
                                    .thenAccept(given ->
                                            wires.schedule(
                                                    random.nextInt(3),
                                                    () -> response.complete(given)));
                            wires.schedule(3_000, () -> response.complete(lost));
                        }
                    });
            return response;
        };
    }

    Gateway start(int id) {
        var gateway = new Gateway(id);
        running.put(id, gateway);
        return gateway;
    }

    /** Kills the gateway between two steps of whatever it is doing. */
    void kill(int id) {
        running.remove(id).loop.close();
    }

    List<Integer> running() {
        return List.copyOf(running.keySet());
    }

    Gateway gateway(int id) {
        return running.get(id);
    }

    /**
     * Assigns a transaction state partition, and with it the keys, to the gateway, as the
     * controller does.
     */
    void assign(int shard, int gateway) {
        TopicImage state = cluster.image().topic(CoordinatedTopics.TRANSACTION_STATE);
        PartitionImage partition = state.partitions().get(shard);
        cluster.apply(
                new PartitionChanged(
                        state.id(),
                        partition.withCoordinator(gateway),
                        ChangeReason.COORDINATOR_CHANGED));
    }

    static IdempotencyKey key(String key, String request) {
        return new IdempotencyKey(hash(key), hash(request));
    }

    private static KeyHash hash(String text) {
        var digest = IdempotencyKey.digest();
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        return IdempotencyKey.hash(digest);
    }

    static AtomicWrite order(String key) {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        return AtomicWrite.of(
                ORDERS.topic(), List.of(new NewRecord(bytes, bytes, List.of(), 0, 5)));
    }

    CallResult<Written> outcome(CompletableFuture<CallResult<Written>> response) {
        time.runUntil(response::isDone);
        return response.join();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
