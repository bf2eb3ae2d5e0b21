package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.AccessAdmin;
import io.taffrail.gateway.clusterclient.AuthorizedClients;
import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterHistory;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.clusterclient.GatewayIncarnation;
import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.KeyedWrites;
import io.taffrail.gateway.clusterclient.QueueLeaders;
import io.taffrail.gateway.clusterclient.RecordDeletion;
import io.taffrail.gateway.clusterclient.TransactionDirectory;
import io.taffrail.gateway.clusterclient.TransactionMarkers;
import io.taffrail.gateway.clusterclient.Transactions;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.api.IsolationCheck;
import io.taffrail.protocol.api.TopicCreation;
import io.taffrail.protocol.api.TransactionPartitions;
import io.taffrail.protocol.client.ClientConfig;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.client.NodeClient;
import io.taffrail.protocol.client.OwnListener;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.link.LinkConfig;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.wire.Requester;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.jspecify.annotations.Nullable;

/**
 * The gateway's connection to the cluster: one client for all nodes, and the controller link, which
 * starts once the controllers' addresses are known. Until then the metadata is empty.
 */
public final class LinkedCluster implements ClusterMetadata, AuthorizedClients, AutoCloseable {

    /**
     * High enough that no request is rejected when all subscribers reconnect at once, each with a
     * request per partition.
     */
    private static final int IN_FLIGHT_MAX = 20_000;

    private final int nodeId;
    private final NodeClient client;
    private final NodeRequests requests;
    private final Supplier<AccessRules> rules;
    private final FreeProducerIds producerIds = new FreeProducerIds();
    private final WirePartitions partitions;
    private final WireAdmin admin;
    private final WireOperations operations;
    private final List<Consumer<MetadataImage>> listeners = new CopyOnWriteArrayList<>();
    private final WireGroups groups;
    private final WireGroupAdmin groupDirectory;
    private final BrokerProbe brokerProbe;
    private final TransactionMarkers markers;
    private final TransactionPartitions transactionPartitions;
    private final ClusterHistory history;
    private final Transactions transactions;
    private final KeyedWrites keyedWrites;
    private final QueueWatches queueWatches;
    private final LeaderTurns leaderTurns = new LeaderTurns();
    private volatile List<NodeAddress> controllers = List.of();
    private volatile @Nullable ControllerLink link;

    /**
     * @param security how it connects to the other nodes
     * @param rules the access rules in effect on this gateway
     */
    public LinkedCluster(
            int nodeId, NodeSecurity security, OwnListener own, Supplier<AccessRules> rules) {
        this(
                nodeId,
                cluster ->
                        new NodeClient(
                                ClientConfig.named(GatewayIncarnation.unregisteredClientId(nodeId))
                                        .withInFlightMax(IN_FLIGHT_MAX),
                                cluster::clientId,
                                security,
                                address -> cluster.controllers.contains(address),
                                cluster::image,
                                own),
                rules,
                Clock.system());
    }

    /**
     * @param clients creates the client, which must send {@link #clientId} with each request
     */
    public LinkedCluster(
            int nodeId,
            Function<LinkedCluster, NodeClient> clients,
            Supplier<AccessRules> rules,
            Clock clock) {
        this.nodeId = nodeId;
        this.rules = rules;
        this.client = clients.apply(this);
        this.requests = new NodeRequests(client, this::started, this::image);
        this.partitions = new WirePartitions(client, requests, clock);
        this.admin = new WireAdmin(requests, requests, nodeId, producerIds);
        this.operations = new WireOperations(requests);
        this.groups = new WireGroups(requests);
        this.groupDirectory = new WireGroupAdmin(requests);
        this.markers = new WireMarkers(requests);
        this.transactionPartitions = new TransactionPartitions(client, this::image);
        this.brokerProbe = new WireBrokerProbe(requests);
        this.history = new WireHistory(requests);
        this.transactions = new WireTransactions(requests);
        this.keyedWrites = new WireKeyedWrites(requests);
        this.queueWatches = new QueueWatches(requests);
    }

    /**
     * Identifies the gateway's incarnation once it is registered, so that its group members are
     * removed when it ends.
     */
    public String clientId() {
        long nodeEpoch = nodeEpoch();
        return nodeEpoch < 0
                ? GatewayIncarnation.unregisteredClientId(nodeId)
                : new GatewayIncarnation(nodeId, nodeEpoch).clientId();
    }

    /** The epoch of this node's registration; negative before it is registered. */
    public long nodeEpoch() {
        ControllerLink known = link;
        return known == null ? -1 : known.nodeEpoch();
    }

    /** Creates the controller link, which does not register until it is instructed to. */
    public ControllerLink connect(LinkConfig config, Loop loop) {
        controllers = config.controllers();
        var connected = new ControllerLink(config, client, loop);
        link = connected;
        listeners.forEach(connected::listen);
        return connected;
    }

    public IsolationCheck isolation() {
        return new IsolationCheck(client, started(), nodeId);
    }

    /** See {@link TopicCreation#create(java.util.Collection)}. */
    public CompletableFuture<Void> createInternalTopic(String name) {
        return new TopicCreation(started()).create(List.of(name));
    }

    /** See {@link TopicCreation#createConfigured}. */
    public CompletableFuture<Optional<String>> createTopics(
            List<CreatableTopic> topics, Requester requester) {
        return new TopicCreation(started()).createConfigured(topics, requester);
    }

    public WirePartitions partitions() {
        return partitions;
    }

    public WireAdmin admin() {
        return admin;
    }

    public WireOperations operations() {
        return operations;
    }

    public TransactionMarkers markers() {
        return markers;
    }

    /** Queries transaction coordinators for the partitions in their transactions. */
    public TransactionPartitions transactionPartitions() {
        return transactionPartitions;
    }

    public GroupCalls groups() {
        return groups;
    }

    public GroupAdmin groupDirectory() {
        return groupDirectory;
    }

    public BrokerProbe brokerProbe() {
        return brokerProbe;
    }

    public ClusterHistory history() {
        return history;
    }

    public Transactions transactions() {
        return transactions;
    }

    public QueueLeaders queueLeaders() {
        return new WireQueueLeaders(requests);
    }

    public WorkQueue.Directory queues() {
        return new WireQueueDirectory(requests, queueWatches, leaderTurns);
    }

    public KeyedWrites keyedWrites() {
        return keyedWrites;
    }

    @Override
    public ClusterAdmin admin(Access user) {
        return new WireAdmin(requests.of(user), requests, nodeId, producerIds);
    }

    @Override
    public ClusterOperations operations(Access user) {
        return new WireOperations(requests.of(user));
    }

    @Override
    public AccessAdmin accessAdmin(Access user) {
        return new WireAccess(requests.of(user), rules);
    }

    @Override
    public GroupCalls groups(Access user) {
        return new WireGroups(requests.of(user));
    }

    @Override
    public GroupAdmin groupDirectory(Access user) {
        return new WireGroupAdmin(requests.of(user));
    }

    public TransactionDirectory transactionDirectory() {
        return new WireTransactionDirectory(requests);
    }

    @Override
    public TransactionDirectory transactionDirectory(Access user) {
        return new WireTransactionDirectory(requests.of(user));
    }

    @Override
    public RecordDeletion deletions(Access user) {
        return partitions.deletions(requests.of(user));
    }

    @Override
    public BrokerProbe brokerProbe(Access user) {
        return new WireBrokerProbe(requests.of(user));
    }

    @Override
    public ClusterHistory history(Access user) {
        return new WireHistory(requests.of(user));
    }

    @Override
    public MetadataImage image() {
        ControllerLink known = link;
        return known == null ? MetadataImage.EMPTY : known.image();
    }

    @Override
    public void listen(Consumer<MetadataImage> listener) {
        listeners.add(listener);
        ControllerLink known = link;
        if (known != null) {
            known.listen(listener);
        }
    }

    @Override
    public CompletableFuture<Boolean> refresh() {
        return partitions().refreshLeaders();
    }

    @Override
    public CompletableFuture<Boolean> await(Predicate<MetadataImage> wanted, long timeoutMs) {
        return started().await(wanted, timeoutMs);
    }

    private ControllerLink started() {
        ControllerLink known = link;
        if (known == null) {
            throw new IllegalStateException("the gateway has not connected to the controller yet");
        }
        return known;
    }

    @Override
    public void close() {
        ControllerLink known = link;
        if (known != null) {
            known.close();
        }
        client.close();
    }

    /** The controllers' addresses; empty before the link starts. */
    public List<NodeAddress> controllers() {
        return controllers;
    }
}
