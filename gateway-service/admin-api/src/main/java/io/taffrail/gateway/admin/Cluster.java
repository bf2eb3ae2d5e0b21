package io.taffrail.gateway.admin;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.AccessAdmin;
import io.taffrail.gateway.clusterclient.Accounts;
import io.taffrail.gateway.clusterclient.AuthorizedClients;
import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.RecordDeletion;
import io.taffrail.gateway.clusterclient.TransactionDirectory;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.MirroredChanges;
import io.taffrail.plan.Plan;
import io.taffrail.plan.PlanException;
import io.taffrail.protocol.api.Listeners;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The v3 API's access to the cluster. It resolves the resources in a path, and waits after a change
 * until this node has applied it, so that clients read their own writes.
 */
public final class Cluster {

    static final String KAFKA_LISTENER = "KAFKA";

    private static final int VISIBILITY_TIMEOUT_MS = 10_000;

    private final ClusterMetadata metadata;
    private final AuthorizedClients ports;
    private final TopicDirectory topics;
    private final TopicUse use;

    public Cluster(
            ClusterMetadata metadata,
            AuthorizedClients ports,
            TopicDirectory topics,
            TopicUse use) {
        this.use = use;
        this.metadata = metadata;
        this.ports = ports;
        this.topics = topics;
    }

    // This and the following methods act for the caller of the current thread's request, and must
    // not be called from another thread.

    ClusterAdmin admin() {
        return ports.admin(caller().now());
    }

    ClusterOperations operations() {
        return ports.operations(caller().now());
    }

    /** For requests that only nodes may send, once the route has authorized the caller. */
    ClusterOperations authorizedOperations() {
        return ports.operations(Access.unrestricted(caller().now().caller()));
    }

    GroupAdmin groupDirectory() {
        return ports.groupDirectory(caller().now());
    }

    TransactionDirectory transactionDirectory() {
        return ports.transactionDirectory(caller().now());
    }

    GroupCalls groupCalls() {
        return ports.groups(caller().now());
    }

    RecordDeletion deletions() {
        return ports.deletions(caller().now());
    }

    AccessAdmin accessAdmin() {
        return ports.accessAdmin(caller().now());
    }

    Accounts accounts() {
        return new Accounts(metadata, ports);
    }

    BrokerProbe brokers() {
        return ports.brokerProbe(caller().now());
    }

    CallerAccess caller() {
        return HttpCall.callerOfThread();
    }

    /** Rejects the request if the caller lacks the permission. */
    void require(Operation operation, ResourceKind kind, String name) {
        Rejection rejection = caller().rejection(operation, kind, name);
        if (rejection != null) {
            throw new ProblemException(problem(rejection));
        }
    }

    TopicUse use() {
        return use;
    }

    EffectiveConfigs configs() {
        return topics.configs();
    }

    /** With the dynamic defaults of the topic's first broker. */
    EffectiveConfigs configs(String topic) {
        PartitionImage first = image().partition(topic, 0);
        return first == null ? configs() : configs().onBroker(first.replicas().getFirst());
    }

    MetadataImage image() {
        return valueOrThrow(metadata.known());
    }

    /** The metadata image. Fails with 404 if the id is not this cluster's. */
    MetadataImage image(String clusterId) {
        MetadataImage image = image();
        if (!image.clusterId().equals(clusterId)) {
            throw notFound(
                    404,
                    "Cluster "
                            + clusterId
                            + " does not exist here. Use this cluster's id, "
                            + image.clusterId()
                            + ", or the alias local.");
        }
        return image;
    }

    /** The topics that the caller may describe. */
    List<TopicImage> topics(String clusterId) {
        return topics(clusterId, Operation.DESCRIBE);
    }

    /** The topics whose settings the caller may describe. */
    List<TopicImage> topicsWithSettings(String clusterId) {
        return topics(clusterId, Operation.DESCRIBE_CONFIGS);
    }

    private List<TopicImage> topics(String clusterId, Operation allowed) {
        Access access = caller().now();
        return image(clusterId).topics().stream()
                .filter(topic -> access.allows(allowed, ResourceKind.TOPIC, topic.name()))
                .toList();
    }

    TopicImage topic(String clusterId, String name) {
        // Authorize first, so that the error does not reveal which topics exist. DESCRIBE_CONFIGS
        // is a separate permission that also suffices.
        boolean mayDescribeConfigs =
                caller().now().allows(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, name);
        if (!mayDescribeConfigs) {
            require(Operation.DESCRIBE, ResourceKind.TOPIC, name);
        }
        return existing(clusterId, name);
    }

    /** Rejects a caller who may not describe the topic's settings, whether or not it exists. */
    void requireSettings(String topic) {
        require(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, topic);
    }

    /** Looks up a topic without authorization, for a caller who has just created it. */
    TopicImage existing(String clusterId, String name) {
        TopicImage topic = image(clusterId).topic(name);
        if (topic == null) {
            throw notFound(40403, "Topic " + name + " does not exist.");
        }
        return topic;
    }

    PartitionImage partition(String clusterId, String topic, int number) {
        TopicImage of = topic(clusterId, topic);
        PartitionImage partition = of.partition(number);
        if (partition == null) {
            throw notFound(
                    40403,
                    "Topic "
                            + topic
                            + " has no partition "
                            + number
                            + ". Use a partition from 0 to "
                            + (of.partitions().size() - 1)
                            + ".");
        }
        return partition;
    }

    /** A registered broker, fenced or not. */
    NodeImage broker(String clusterId, int id) {
        NodeImage node = image(clusterId).node(id);
        if (node == null || node.role() != NodeRole.BROKER) {
            throw notFound(404, "Broker " + id + " is not registered in this cluster.");
        }
        return node;
    }

    /**
     * A registered broker, or a gateway that Kafka clients see as a broker, because it coordinates
     * groups and has settings.
     */
    NodeImage brokerOrCoordinator(String clusterId, int id) {
        return isCoordinator(image(clusterId), id)
                ? Objects.requireNonNull(metadata.image().node(id))
                : broker(clusterId, id);
    }

    private static boolean isCoordinator(MetadataImage image, int id) {
        return image.gateways().stream().anyMatch(gateway -> gateway.id() == id)
                && Integer.valueOf(id).equals(advertisedId(image, id));
    }

    /**
     * The id by which clients know the node. Nodes that share a process appear as one. Null if
     * clients cannot reach it.
     */
    static @Nullable Integer advertisedId(MetadataImage image, int id) {
        NodeImage node = image.node(id);
        var shown = node == null ? null : Listeners.advertised(image, node, KAFKA_LISTENER);
        return shown == null ? null : shown.node().id();
    }

    /** Waits for the controller's response. */
    void execute(CompletableFuture<CallResult<Done>> change) {
        await(change);
    }

    /** Waits for the response and returns its value. */
    <T> T await(CompletableFuture<CallResult<T>> pending) {
        return valueOrThrow(pending.join());
    }

    /** Returns the value, or throws the rejection as an error response. */
    static <T> T valueOrThrow(CallResult<T> response) {
        return switch (response) {
            case CallResult.Success<T> given -> given.value();
            case CallResult.Failure<T> rejected ->
                    throw new ProblemException(problem(rejected.rejected()));
        };
    }

    /** Waits for the controller's response, and then until the change is visible on this node. */
    void execute(CompletableFuture<CallResult<Done>> change, Predicate<MetadataImage> shown) {
        execute(change);
        awaitVisible(shown);
    }

    /**
     * Changes settings, or only validates the change. Supports dry runs and plan ids.
     *
     * @param resource the resource that the settings belong to
     */
    void alter(ConfigResource resource, List<ConfigChange> changes, boolean validateOnly) {
        alter(
                resource,
                changes,
                validateOnly,
                () -> new ConfigPlans(this).plan(Map.of(resource, changes)));
    }

    void alter(
            ConfigResource resource,
            List<ConfigChange> changes,
            boolean validateOnly,
            Supplier<Plan> plan) {
        requireLasting(resource, changes);
        PlanRequest.ofThread()
                .confirm(plan, () -> execute(admin().alterConfigs(resource, changes, true)));
        execute(admin().alterConfigs(resource, changes, validateOnly));
        if (!validateOnly) {
            awaitSettings(image -> ConfigChanges.areApplied(image.configs(resource), changes));
        }
    }

    /**
     * Catches up with the controller. The requested values may never appear, because it removes
     * some and another request can overwrite them.
     *
     * @param shown the fallback while no controller responds
     */
    void awaitSettings(Predicate<MetadataImage> shown) {
        if (!metadata.refresh().join()) {
            awaitVisible(shown);
        }
    }

    /** Waits until an applied change is visible on this node. */
    void awaitVisible(Predicate<MetadataImage> shown) {
        boolean isVisible = metadata.await(shown, VISIBILITY_TIMEOUT_MS).join();
        if (!isVisible) {
            throw new ProblemException(
                    new Problem(
                            504,
                            504,
                            "timed-out",
                            "Timed out",
                            "The change was applied, but did not reach this gateway within "
                                    + VISIBILITY_TIMEOUT_MS
                                    + " ms. Check the gateway's connection to the controller.",
                            true));
        }
    }

    /** The v3 API has a single error code for unknown topics and partitions. */
    static Problem problem(Rejection rejection) {
        Problem problem = Problem.of(rejection);
        return problem.errorCode() == Problem.UNKNOWN_TOPIC
                ? new Problem(
                        problem.status(),
                        Problem.UNKNOWN_TOPIC_PARTITION,
                        problem.kind(),
                        problem.title(),
                        problem.detail(),
                        problem.retryable())
                : problem;
    }

    static ProblemException notFound(int code, String detail) {
        return new ProblemException(
                new Problem(404, code, "not-found", "Not found", detail, false));
    }

    static ProblemException rejected(ErrorCode reason, String detail) {
        return new ProblemException(problem(new Rejection(reason, detail)));
    }

    static ProblemException invalid(String detail) {
        return new ProblemException(Problem.badRequest(detail));
    }

    /** Rejects the changes of a topic's settings that its mirror would undo. */
    void requireLasting(ConfigResource resource, List<ConfigChange> changes) {
        MetadataImage image = image();
        if (resource.type() != ConfigResource.Type.TOPIC
                || !MirrorConfigs.isMirrored(image, resource.name())) {
            return;
        }
        for (ConfigChange change : changes) {
            PlanException rejection = MirroredChanges.ofSetting(resource.name(), change.name());
            if (rejection != null
                    && !ConfigChanges.areApplied(image.configs(resource), List.of(change))) {
                throw rejection;
            }
        }
    }

    /** The mirror does not use this API, so even a super user is rejected. */
    void requireNotMirrored(String topic) {
        Rejection rejection = MirrorConfigs.writeRejection(image(), topic);
        if (rejection != null) {
            throw new ProblemException(problem(rejection));
        }
    }

    boolean isCompacted(String topic) {
        return configs(topic).topicList(topic, TopicConfigs.CLEANUP_POLICY).contains("compact");
    }
}
