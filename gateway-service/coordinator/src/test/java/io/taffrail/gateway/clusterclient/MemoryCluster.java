package io.taffrail.gateway.clusterclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.PartitionReader.Fetched;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.kafka.LinkedCluster;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * A controller, a broker and a gateway's link and coordinators: the production code, on an
 * in-memory network and disk. The methods of the client interfaces send real requests; the other
 * methods prepare or inspect the cluster, and return once every node has seen the change.
 */
public final class MemoryCluster extends MemoryFaults
        implements ClusterMetadata,
                ClusterAdmin,
                PartitionWriter,
                ConditionalWriter,
                PartitionReader,
                AutoCloseable {

    /** Replaces shorter timeouts, which a loaded machine can exceed. */
    private static final int WRITE_TIMEOUT_MS = 60_000;

    private static final Map<String, String> SETTINGS =
            Map.of(
                    "offsets.topic.num.partitions",
                    "2",
                    "offsets.topic.replication.factor",
                    "1",
                    "transaction.state.log.num.partitions",
                    "3",
                    "group.initial.rebalance.delay.ms",
                    "0",
                    "group.consumer.heartbeat.interval.ms",
                    "20",
                    "group.consumer.session.timeout.ms",
                    "3600000");

    final MemoryLoops loops;

    private final int gatewayId;
    private final Map<String, String> settings = new HashMap<>(SETTINGS);
    private final MemoryHistory history = new MemoryHistory();
    private final MemoryController controller;
    private final Map<Integer, MemoryBroker> brokers = new ConcurrentHashMap<>();
    private final MemoryCoordinators gateway;
    private final LinkedCluster linked;
    private final Map<List<Object>, Integer> sequences = new HashMap<>();
    private volatile boolean isHidden;
    private volatile boolean isCoordinatorTest;
    private boolean isClosed;

    public MemoryCluster() {
        this(NodeRole.FIRST_GATEWAY_ID, Map.of(), () -> AccessRules.NONE);
    }

    /**
     * @param settings broker settings, for all nodes
     * @param rules the gateway's access rules
     */
    public MemoryCluster(int gatewayId, Map<String, String> settings, Supplier<AccessRules> rules) {
        this(new MemoryLoops(false, Clock.system()), gatewayId, settings, rules);
    }

    /**
     * A cluster without a thread: a request that needs no timer is complete when its call returns.
     * Its timers fire only while the test waits for it.
     */
    public static MemoryCluster inVirtualTime(Clock wallClock) {
        return new MemoryCluster(
                new MemoryLoops(true, wallClock),
                NodeRole.FIRST_GATEWAY_ID,
                Map.of(),
                () -> AccessRules.NONE);
    }

    /**
     * A cluster for a test that runs its own coordinators, as gateways 1000 and up. Faults apply to
     * their logs.
     */
    public static MemoryCluster forCoordinators() {
        var cluster = new MemoryCluster(1999, Map.of(), () -> AccessRules.NONE);
        cluster.isCoordinatorTest = true;
        return cluster;
    }

    private MemoryCluster(
            MemoryLoops loops,
            int gatewayId,
            Map<String, String> settings,
            Supplier<AccessRules> rules) {
        super(new MemoryNetwork(loops));
        this.loops = loops;
        this.gatewayId = gatewayId;
        this.settings.putAll(settings);
        controller = new MemoryController(loops, network, this.settings, history);
        apply(new MetadataEvent.ClusterCreated("memory-cluster-id"));
        apply(
                new MetadataEvent.FeatureLevelChanged(
                        RulesLevels.FEATURE, RulesLevels.SUPPORTED.max()));
        addBroker(1);
        gateway = new MemoryCoordinators(gatewayId, this.settings, rules, loops, network);
        linked = gateway.cluster();
        loops.settle();
    }

    @Override
    boolean isCoordinatorTest() {
        return isCoordinatorTest;
    }

    /** The gateway's production clients. */
    public LinkedCluster linked() {
        return linked;
    }

    /** Sends a request to the gateway's coordinators, as a Kafka client does. */
    <T extends ApiMessage> T sendToGateway(ApiMessage request, Class<T> responseType) {
        Endpoint at = controller.image().node(gatewayId).endpoint(Endpoint.KAFKA);
        try (NodeClient client = network.newClient(() -> "client")) {
            return loops.join(
                    client.send(new NodeAddress(at.host(), at.port()), request, responseType));
        }
    }

    public LocalGroups localGroups() {
        return gateway.groups();
    }

    public MemoryHistory history() {
        return history;
    }

    /** Applies the event as if the controller had decided it, without checking its rules. */
    public void apply(MetadataEvent event) {
        controller.apply(event);
        loops.settle();
    }

    public void addBroker(int id) {
        brokers.put(id, new MemoryBroker(id, settings, loops, network));
        loops.settle();
    }

    /** Returns once the controller has fenced the broker. */
    public void killBroker(int id) {
        brokers.remove(id).kill();
        loops.join(await(image -> image.node(id).fenced(), WRITE_TIMEOUT_MS));
        loops.settle();
    }

    /** Starts the coordinators of another gateway. */
    public void addGateway(int id, Endpoint... otherEndpoints) {
        new MemoryCoordinators(
                id, settings, () -> AccessRules.NONE, loops, network, otherEndpoints);
        loops.settle();
    }

    /** Makes the gateway listen on another port, which may be a broker's. */
    public void moveGateway(int port) {
        network.listen(new NodeAddress("localhost", port), gateway.router());
        NodeImage node = controller.image().node(gatewayId);
        apply(
                new MetadataEvent.NodeRegistered(
                        new NodeImage(
                                gatewayId,
                                node.role(),
                                node.epoch(),
                                node.incarnationId(),
                                List.of(new Endpoint(Endpoint.KAFKA, "localhost", port)),
                                null,
                                false,
                                false,
                                List.of())));
    }

    /**
     * Creates the coordinators' topics, as their first requests would. Does nothing if they exist.
     */
    public void startCoordinators() {
        for (String topic :
                List.of(CoordinatedTopics.CONSUMER_OFFSETS, CoordinatedTopics.TRANSACTION_STATE)) {
            if (controller.image().topic(topic) == null) {
                loops.join(linked.createInternalTopic(topic));
                loops.settle();
            }
        }
    }

    public void addTopic(String name, int partitions) {
        addTopic(name, partitions, List.of(1));
    }

    /** The first replica leads, and all are in sync. */
    public void addTopic(String name, int partitions, List<Integer> replicas) {
        List<PartitionImage> images =
                IntStream.range(0, partitions)
                        .mapToObj(i -> PartitionImage.created(i, replicas, replicas))
                        .toList();
        apply(
                new MetadataEvent.TopicCreated(
                        new TopicImage(UUID.randomUUID(), name, name.startsWith("__"), images)));
    }

    /**
     * @param value null to restore the default
     */
    public void configure(String topic, String key, @Nullable String value) {
        apply(new MetadataEvent.ConfigChanged(ConfigResource.topic(topic), key, value));
    }

    public CompletableFuture<CallResult<Done>> deleteTopic(String name) {
        apply(new MetadataEvent.TopicDeleted(controller.image().topic(name).id(), name));
        return CompletableFuture.completedFuture(CallResult.of(Done.DONE));
    }

    /** While set, {@link #image} is empty, as before the first response of a controller. */
    public void hide(boolean isHidden) {
        this.isHidden = isHidden;
    }

    /** The headers of all batches of a partition. */
    public List<BatchHeader> batches(TopicPartition partition) {
        List<BatchHeader> headers = new ArrayList<>();
        read(partition, (batches, at) -> headers.add(new BatchHeader().wrap(batches, at)));
        return headers;
    }

    /** Visits each batch of the log, with its buffer and its position in it. */
    void read(TopicPartition partition, ObjIntConsumer<ByteBuffer> visitor) {
        long end = endOffset(partition);
        for (long next = result(() -> offset(partition, EARLIEST)); next < end; ) {
            long from = next;
            ByteBuffer batches = result(() -> fetch(partition, from, 1 << 20, 0)).batches();
            next = end;
            var header = new BatchHeader();
            for (int at = batches.position(); at < batches.limit(); at += header.sizeInBytes()) {
                next = header.wrap(batches, at).nextOffset();
                visitor.accept(batches, at);
            }
        }
    }

    public long endOffset(TopicPartition partition) {
        return result(() -> offset(partition, LATEST));
    }

    public void deleteRecordsBefore(TopicPartition partition, long offset) {
        result(() ->
                linked.deletions(AccessRules.NONE.of(Caller.anonymous("127.0.0.1")))
                        .deleteBefore(Map.of(partition, offset))
                        .thenApply(all -> all.get(partition)));
        loops.settle();
    }

    /**
     * Appends one batch in a transaction that no coordinator knows. Each text is a record's key and
     * its value.
     */
    public void appendInTransaction(TopicPartition partition, long producerId, String... texts) {
        int end = sequences.merge(List.of(partition, producerId), texts.length, Integer::sum);
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        writer.producer(producerId, (short) 0, end - texts.length).transactional();
        for (String text : texts) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            writer.append(1_000, bytes, bytes, List.of());
        }
        brokers.get(leaderOf(partition)).appendUnverified(partition, producerId, writer.build());
    }

    /** Writes the marker that ends a transaction of {@link #appendInTransaction}. */
    public void endTransaction(TopicPartition partition, long producerId, boolean isCommitted) {
        var marker =
                new TransactionMarkers.Marker(
                        new ProducerIdentity(producerId, (short) 0),
                        isCommitted,
                        false,
                        0,
                        -1,
                        List.of(partition));
        assertThat(
                        result(() ->
                                        linked.markers()
                                                .write(leaderOf(partition), 0, List.of(marker)))
                                .getFirst())
                .isEmpty();
    }

    /** Compacts the whole log once, whatever the topic's cleanup policy is. */
    public void compact(TopicPartition partition) {
        String topic = partition.topic();
        Map<String, String> before = controller.image().configs(ConfigResource.topic(topic));
        var due =
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "max.compaction.lag.ms",
                        "1",
                        "min.cleanable.dirty.ratio",
                        "0");
        due.forEach((key, value) -> configure(topic, key, value));
        brokers.get(leaderOf(partition)).compact(partition);
        due.keySet().forEach(key -> configure(topic, key, before.get(key)));
    }

    /** Lets every broker's cleaner continue the erasures. */
    public void runErasures() {
        brokers.values().forEach(MemoryBroker::erase);
    }

    /**
     * Omits the batch that contains the offset from all later fetches, as if compaction had left
     * nothing of it.
     */
    public void omitBatch(TopicPartition partition, long offset) {
        BatchHeader batch =
                batches(partition).stream()
                        .filter(each -> each.nextOffset() > offset)
                        .findFirst()
                        .orElseThrow();
        UUID topicId = controller.image().topic(partition.topic()).id();
        intercept(
                FetchRequestData.class,
                new OmittedBatch(
                        WireIds.wire(topicId),
                        partition.partition(),
                        batch.baseOffset(),
                        batch.nextOffset()));
    }

    private int leaderOf(TopicPartition partition) {
        return controller.image().partition(partition.topic(), partition.partition()).leader();
    }

    /** The result of a call that must succeed. No fault applies to it. */
    public <T> T result(Supplier<CompletableFuture<CallResult<T>>> call) {
        return switch (loops.join(MemoryNetwork.directly(call))) {
            case CallResult.Success<T>(T value) -> value;
            case CallResult.Failure<T>(Rejection why) -> throw new AssertionError(why);
        };
    }

    @Override
    public MetadataImage image() {
        return isHidden ? MetadataImage.EMPTY : linked.image();
    }

    @Override
    public void listen(Consumer<MetadataImage> listener) {
        linked.listen(listener);
        loops.settle();
    }

    @Override
    public CompletableFuture<Boolean> refresh() {
        return linked.refresh();
    }

    @Override
    public CompletableFuture<Boolean> await(Predicate<MetadataImage> wanted, long timeoutMs) {
        return linked.await(wanted, timeoutMs);
    }

    @Override
    public CompletableFuture<CallResult<Done>> createTopic(NewTopic topic, boolean validateOnly) {
        return linked.admin().createTopic(topic, validateOnly);
    }

    @Override
    public CompletableFuture<CallResult<Done>> deleteTopic(TopicImage topic, boolean validateOnly) {
        return linked.admin().deleteTopic(topic, validateOnly);
    }

    @Override
    public CompletableFuture<CallResult<Done>> createPartitions(
            String topic, int totalCount, boolean validateOnly) {
        return linked.admin().createPartitions(topic, totalCount, validateOnly);
    }

    @Override
    public CompletableFuture<CallResult<Done>> alterConfigs(
            ConfigResource resource, List<ConfigChange> changes, boolean validateOnly) {
        return linked.admin().alterConfigs(resource, changes, validateOnly);
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> newProducerId() {
        return linked.admin().newProducerId();
    }

    @Override
    public CompletableFuture<CallResult<Produced>> produce(
            TopicPartition partition, ByteBuffer batch, ProduceAcks acks, int timeoutMs) {
        return linked.partitions()
                .produce(partition, batch, acks, Math.max(timeoutMs, WRITE_TIMEOUT_MS));
    }

    @Override
    public CompletableFuture<CallResult<AppendOutcome>> appendIf(
            TopicPartition partition, ByteBuffer batch, AppendCondition condition, int timeoutMs) {
        return linked.partitions()
                .appendIf(partition, batch, condition, Math.max(timeoutMs, WRITE_TIMEOUT_MS));
    }

    @Override
    public CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition, long offset, int maxBytes, int maxWaitMs) {
        return linked.partitions().fetch(partition, offset, maxBytes, maxWaitMs);
    }

    @Override
    public CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition,
            long offset,
            int maxBytes,
            int maxWaitMs,
            Isolation isolation) {
        return linked.partitions().fetch(partition, offset, maxBytes, maxWaitMs, isolation);
    }

    @Override
    public CompletableFuture<CallResult<Long>> offset(TopicPartition partition, long timestampMs) {
        return linked.partitions().offset(partition, timestampMs);
    }

    @Override
    public CompletableFuture<CallResult<Long>> offset(
            TopicPartition partition, long timestampMs, Isolation isolation) {
        return linked.partitions().offset(partition, timestampMs, isolation);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, CallResult<Long>>> offsets(
            Collection<TopicPartition> partitions, long timestampMs, Isolation isolation) {
        return linked.partitions().offsets(partitions, timestampMs, isolation);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, CallResult<Long>>> estimatedOffsets(
            Collection<TopicPartition> partitions, long timestampMs) {
        return linked.partitions().estimatedOffsets(partitions, timestampMs);
    }

    @Override
    public CompletableFuture<Boolean> refreshLeaders() {
        return linked.partitions().refreshLeaders();
    }

    /** Fails if a task of any node has failed. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            linked.close();
            loops.settle();
            loops.close();
        }
    }
}
