package io.taffrail.gateway.link;

import static io.taffrail.kernel.access.Operation.ALTER;
import static io.taffrail.kernel.access.Operation.ALTER_CONFIGS;
import static io.taffrail.kernel.access.Operation.CREATE;
import static io.taffrail.kernel.access.Operation.DELETE;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.READ;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.Position;
import io.taffrail.protocol.wire.GroupRebalances;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory cluster for users with restricted permissions. It rejects a whole request by its
 * first required permission, with the errors of a real cluster.
 */
public final class MemoryForUsers implements AuthorizedClients {

    private final MemoryCluster cluster;
    private final MemoryOperations operations;
    private final MemoryAccess accessAdmin;
    private final MemoryGroups groups;
    private final BrokerProbe brokers;
    private final ClusterHistory history;

    public MemoryForUsers(
            MemoryCluster cluster,
            MemoryGroups groups,
            BrokerProbe brokers,
            ClusterHistory history) {
        this.cluster = cluster;
        this.operations = new MemoryOperations(cluster);
        this.accessAdmin = new MemoryAccess(cluster);
        this.groups = groups;
        this.brokers = brokers;
        this.history = history;
    }

    private static <T> CompletableFuture<CallResult<T>> ifAllowed(
            boolean isAllowed,
            ErrorCode denial,
            Supplier<CompletableFuture<CallResult<T>>> question) {
        return isAllowed
                ? question.get()
                : CompletableFuture.completedFuture(
                        CallResult.failure(denial, "a right is missing"));
    }

    private static <T> CompletableFuture<CallResult<T>> onTopic(
            Access user,
            Operation operation,
            String topic,
            Supplier<CompletableFuture<CallResult<T>>> question) {
        return ifAllowed(
                user.allows(operation, ResourceKind.TOPIC, topic),
                ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                question);
    }

    private static <T> CompletableFuture<CallResult<T>> onGroup(
            Access user,
            Operation operation,
            String group,
            Supplier<CompletableFuture<CallResult<T>>> question) {
        return ifAllowed(
                user.allows(operation, ResourceKind.GROUP, group),
                ErrorCode.GROUP_AUTHORIZATION_FAILED,
                question);
    }

    private static <T> CompletableFuture<CallResult<T>> onCluster(
            Access user, Operation operation, Supplier<CompletableFuture<CallResult<T>>> question) {
        return ifAllowed(
                user.allowsOnCluster(operation), ErrorCode.CLUSTER_AUTHORIZATION_FAILED, question);
    }

    @Override
    public ClusterAdmin admin(Access user) {
        return new ClusterAdmin() {
            @Override
            public CompletableFuture<CallResult<Done>> createTopic(
                    NewTopic topic, boolean validateOnly) {
                return ifAllowed(
                        user.allowsOnCluster(CREATE)
                                || user.allows(CREATE, ResourceKind.TOPIC, topic.name()),
                        ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                        () -> cluster.createTopic(topic, validateOnly));
            }

            @Override
            public CompletableFuture<CallResult<Done>> deleteTopic(
                    TopicImage topic, boolean validateOnly) {
                return onTopic(
                        user, DELETE, topic.name(), () -> cluster.deleteTopic(topic, validateOnly));
            }

            @Override
            public CompletableFuture<CallResult<Done>> createPartitions(
                    String topic, int totalCount, boolean validateOnly) {
                return onTopic(
                        user,
                        ALTER,
                        topic,
                        () -> cluster.createPartitions(topic, totalCount, validateOnly));
            }

            @Override
            public CompletableFuture<CallResult<Done>> alterConfigs(
                    ConfigResource resource, List<ConfigChange> changes, boolean validateOnly) {
                Supplier<CompletableFuture<CallResult<Done>>> change =
                        () -> cluster.alterConfigs(resource, changes, validateOnly);
                return switch (resource.type()) {
                    case TOPIC -> onTopic(user, ALTER_CONFIGS, resource.name(), change);
                    case GROUP -> onGroup(user, ALTER_CONFIGS, resource.name(), change);
                    case BROKER, CONTROLLER -> onCluster(user, ALTER_CONFIGS, change);
                };
            }

            @Override
            public CompletableFuture<CallResult<ProducerIdentity>> newProducerId() {
                return cluster.newProducerId();
            }
        };
    }

    @Override
    public ClusterOperations operations(Access user) {
        return new ClusterOperations() {
            @Override
            public CompletableFuture<CallResult<List<Outcome>>> reassign(
                    List<Move> moves, boolean mayResize, boolean validateOnly) {
                return onCluster(
                        user, ALTER, () -> operations.reassign(moves, mayResize, validateOnly));
            }

            @Override
            public CompletableFuture<CallResult<List<Outcome>>> electLeaders(
                    boolean unclean,
                    @Nullable List<TopicPartition> partitions,
                    boolean validateOnly) {
                return onCluster(
                        user,
                        ALTER,
                        () -> operations.electLeaders(unclean, partitions, validateOnly));
            }

            @Override
            public CompletableFuture<CallResult<ClusterAdmin.Done>> unregister(int nodeId) {
                return onCluster(user, ALTER, () -> operations.unregister(nodeId));
            }

            @Override
            public CompletableFuture<CallResult<Quorum>> describeQuorum() {
                return onCluster(user, DESCRIBE, operations::describeQuorum);
            }

            @Override
            public CompletableFuture<CallResult<ClusterAdmin.Done>> addVoter(
                    int id, String host, int port) {
                return onCluster(user, ALTER, () -> operations.addVoter(id, host, port));
            }

            @Override
            public CompletableFuture<CallResult<ClusterAdmin.Done>> removeVoter(int id) {
                return onCluster(user, ALTER, () -> operations.removeVoter(id));
            }
        };
    }

    /** A user without ALTER on the cluster sees and changes nothing. */
    @Override
    public AccessAdmin accessAdmin(Access user) {
        return user.allowsOnCluster(ALTER) ? accessAdmin : new MemoryAccess(new MemoryCluster());
    }

    @Override
    public GroupCalls groups(Access user) {
        return new GroupCalls() {
            @Override
            public CompletableFuture<CallResult<HeartbeatResponse>> heartbeat(Heartbeat heartbeat) {
                return onGroup(user, READ, heartbeat.group(), () -> groups.heartbeat(heartbeat));
            }

            @Override
            public CompletableFuture<CallResult<Committed>> commit(
                    String group,
                    String memberId,
                    int memberEpoch,
                    Map<TopicPartition, Long> nextOffsets,
                    Map<TopicPartition, String> notes) {
                return onGroup(
                        user,
                        READ,
                        group,
                        () -> groups.commit(group, memberId, memberEpoch, nextOffsets, notes));
            }

            @Override
            public CompletableFuture<CallResult<Map<TopicPartition, Position>>> positions(
                    String group, List<TopicPartition> partitions) {
                return onGroup(user, DESCRIBE, group, () -> groups.positions(group, partitions));
            }
        };
    }

    @Override
    public GroupAdmin groupDirectory(Access user) {
        return new GroupAdmin() {
            @Override
            public CompletableFuture<CallResult<List<Listed>>> list() {
                return groups.list()
                        .thenApply(response ->
                                response.map(all ->
                                        all.stream()
                                                .filter(group ->
                                                        user.allows(
                                                                DESCRIBE,
                                                                ResourceKind.GROUP,
                                                                group.group()))
                                                .toList()));
            }

            @Override
            public CompletableFuture<CallResult<Description>> describe(String group) {
                return onGroup(user, DESCRIBE, group, () -> groups.describe(group));
            }

            @Override
            public CompletableFuture<CallResult<Map<TopicPartition, Long>>> offsets(String group) {
                return onGroup(user, DESCRIBE, group, () -> groups.offsets(group));
            }

            @Override
            public CompletableFuture<Map<String, CallResult<GroupStatus>>> statuses(
                    Collection<String> requested) {
                return groups.statuses(requested)
                        .thenApply(all -> {
                            Map<String, CallResult<GroupStatus>> seen = new HashMap<>(all);
                            seen.replaceAll((group, standing) ->
                                    user.allows(DESCRIBE, ResourceKind.GROUP, group)
                                            ? standing
                                            : CallResult.failure(
                                                    ErrorCode.GROUP_AUTHORIZATION_FAILED,
                                                    "a right is missing"));
                            return seen;
                        });
            }

            @Override
            public CompletableFuture<List<GroupRebalances>> rebalances() {
                return groups.rebalances();
            }

            @Override
            public CompletableFuture<CallResult<Deleted>> delete(String group) {
                return onGroup(user, DELETE, group, () -> groups.delete(group));
            }

            @Override
            public CompletableFuture<CallResult<Deleted>> deleteOffsets(
                    String group, Collection<TopicPartition> partitions) {
                return onGroup(user, DELETE, group, () -> groups.deleteOffsets(group, partitions));
            }
        };
    }

    @Override
    public TransactionDirectory transactionDirectory(Access user) {
        return cluster.transactionDirectory().of(user);
    }

    @Override
    public RecordDeletion deletions(Access user) {
        return firstKept -> {
            Map<TopicPartition, Long> allowed = new HashMap<>(firstKept);
            allowed.keySet()
                    .removeIf(each -> !user.allows(DELETE, ResourceKind.TOPIC, each.topic()));
            return cluster.deleteBefore(allowed)
                    .thenApply(responses -> {
                        Map<TopicPartition, CallResult<Long>> all = new HashMap<>(responses);
                        firstKept
                                .keySet()
                                .forEach(each ->
                                        all.putIfAbsent(
                                                each,
                                                CallResult.failure(
                                                        ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                                                        "a right is missing")));
                        return all;
                    });
        };
    }

    @Override
    public BrokerProbe brokerProbe(Access user) {
        return brokers;
    }

    @Override
    public ClusterHistory history(Access user) {
        return query -> onCluster(user, DESCRIBE, () -> history.lines(query));
    }
}
