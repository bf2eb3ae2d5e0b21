package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.RebalanceDraft.Scope;
import io.taffrail.gateway.admin.RebalanceResources.FaultTolerance;
import io.taffrail.gateway.admin.RebalanceResources.PlannedRebalance;
import io.taffrail.gateway.admin.RebalanceResources.RebalanceProgress;
import io.taffrail.gateway.admin.RebalanceResources.RebalanceRequest;
import io.taffrail.gateway.admin.RebalanceResources.Risk;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.balance.RebalanceState;
import io.taffrail.kernel.config.ClusterSettings;
import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.plan.Plan;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Moves replicas so that brokers are evenly loaded, or so that one can leave
 * (docs/guides/cluster.md).
 */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}", produces = "application/json")
@Tag(name = "clusters and brokers (v3)")
public final class RebalanceController {

    private static final int QUORUM_WAIT_MS = 3_000;

    private final Cluster cluster;
    private final ClusterMetadata metadata;
    private final Clock clock;

    public RebalanceController(Cluster cluster, ClusterMetadata metadata, Clock clock) {
        this.cluster = cluster;
        this.metadata = metadata;
        this.clock = clock;
    }

    private Rebalances rebalances() {
        return new Rebalances(
                metadata, cluster.admin(), cluster.operations(), cluster.brokers(), clock);
    }

    /** The progress of the rebalance, or of any other reassignments. */
    @GetMapping("/rebalance")
    RebalanceProgress progress(@PathVariable("cluster") String clusterId) {
        cluster.image(clusterId);
        return rebalances().progress();
    }

    /** Plans a rebalance and starts it. Responds with the plan, without waiting for the moves. */
    @PostMapping("/rebalance")
    PlannedRebalance start(
            @PathVariable("cluster") String clusterId, @RequestBody RebalanceRequest request) {
        MetadataImage image = cluster.image(clusterId);
        validate(image, request);
        for (NodeImage node : image.nodes()) {
            if (node.role() == NodeRole.BROKER
                    && node.fenced()
                    && !RebalanceConfigs.isDecommissioned(image, node.id())) {
                throw Cluster.invalid(
                        "Broker %d is down. Start it, or run `taffrail broker decommission %d`."
                                .formatted(node.id(), node.id()));
            }
        }
        return apply(rebalances().draft(request, Set.of(), Scope.BALANCE), "rebalance", () -> {});
    }

    private void validate(MetadataImage image, RebalanceRequest request) {
        Integer factor = request.replicationFactor();
        Integer minInSync = request.minInSync();
        int brokers = image.brokers().size();
        if (factor != null && (factor < 1 || factor > brokers)) {
            throw Cluster.invalid(
                    "The replication factor %d is outside the range 1 to %d, the number of live brokers. Choose another, or add brokers."
                            .formatted(factor, brokers));
        }
        if (minInSync != null
                && (factor == null
                        || request.topics() != null
                        || minInSync < 1
                        || minInSync > factor)) {
            throw Cluster.invalid(
                    "min.insync.replicas %d must be from 1 to the replication factor, and applies to all topics. Specify a replication factor, and no topics."
                            .formatted(minInSync));
        }
        if (request.throttle() != null && request.throttle() < 1) {
            throw Cluster.invalid(
                    "The throttle %d is below 1 byte per second. Increase it."
                            .formatted(request.throttle()));
        }
        if (request.topics() != null) {
            request.topics().forEach(name -> cluster.topic(image.clusterId(), name));
        }
    }

    private PlannedRebalance apply(RebalanceDraft draft, String operation, Runnable preparation) {
        cluster.require(Operation.ALTER_CONFIGS, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
        draft.shortfall()
                .ifPresent(why -> {
                    throw Cluster.invalid(why);
                });
        PlanRequest planRequest = PlanRequest.ofThread();
        String planId = planRequest.verify(draft.identity(operation));
        if (!planRequest.isDryRun()) {
            preparation.run();
            if (!draft.plan().moves().isEmpty() || !draft.configs().isEmpty()) {
                rebalances().start(draft);
            }
        }
        return draft.resource(planRequest.isDryRun(), planId);
    }

    /** Cancels all moves and decommissions that have not completed. */
    @DeleteMapping("/rebalance")
    ResponseEntity<Void> cancel(@PathVariable("cluster") String clusterId) {
        MetadataImage image = cluster.image(clusterId);
        if (!Rebalances.isCancellable(image)) {
            throw Cluster.rejected(
                    ErrorCode.NO_REASSIGNMENT_IN_PROGRESS, "No rebalance is in progress.");
        }
        RebalanceState state = RebalanceState.of(image);
        PlanRequest.ofThread()
                .confirm(() ->
                        Plan.of(
                                "cancel_rebalance",
                                "started_ms",
                                state == null ? null : state.startedMs(),
                                "decommissioning_broker_ids",
                                Rebalances.leavingBrokers(image)));
        rebalances().cancel();
        return ResponseEntity.noContent().build();
    }

    /**
     * Starts to move all replicas off a broker. The controller then unregisters it, and it exits.
     */
    @PostMapping("/brokers/{broker}/decommission")
    PlannedRebalance decommission(
            @PathVariable("cluster") String clusterId,
            @PathVariable("broker") int id,
            @RequestParam(name = "reduce_replicas", defaultValue = "false")
                    boolean reducesReplicas) {
        MetadataImage image = cluster.image(clusterId);
        if (image.node(id) == null
                && NodeRole.of(id) == NodeRole.BROKER
                && RebalanceConfigs.isDecommissioned(image, id)) {
            return apply(
                    rebalances().draft(RebalanceRequest.DEFAULT, Set.of(), Scope.REPAIR),
                    "decommission",
                    () -> {});
        }
        NodeImage broker = cluster.broker(clusterId, id);
        if (image.brokers().stream()
                .allMatch(other ->
                        other.id() == id || RebalanceConfigs.isDecommissioned(image, other.id()))) {
            throw Cluster.invalid(
                    "Broker %d is the last live broker. Add another first.".formatted(id));
        }
        ClusterSettings.removalRejection(image, id)
                .ifPresent(why -> {
                    throw Cluster.invalid(why);
                });
        Optional<NodeImage> gateway = JoinedNode.sibling(image, broker);
        if (gateway.isPresent()) {
            requireQuorumWithout(image, id);
        }
        Rebalances rebalances = rebalances();
        return apply(
                rebalances.draft(
                        RebalanceRequest.DEFAULT,
                        Set.of(id),
                        reducesReplicas ? Scope.SHRINK : Scope.DECOMMISSION),
                reducesReplicas ? "decommission_with_fewer_replicas" : "decommission",
                () -> {
                    gateway.ifPresent(node ->
                            rebalances.set(
                                    ConfigResource.broker(node.id()),
                                    RebalanceConfigs.DECOMMISSION,
                                    "gateway"));
                    rebalances.set(
                            ConfigResource.broker(id),
                            RebalanceConfigs.DECOMMISSION,
                            broker.logDirectories().stream()
                                    .map(UUID::toString)
                                    .collect(Collectors.joining(",")));
                    rebalances.await(now -> RebalanceConfigs.isDecommissioned(now, id));
                });
    }

    /** A broker that shares its process with a gateway also shares it with a controller. */
    private void requireQuorumWithout(MetadataImage image, int broker) {
        ClusterOperations.Quorum quorum = cluster.await(cluster.operations().describeQuorum());
        for (ClusterOperations.Voter voter : quorum.voters()) {
            Optional<Integer> owner = JoinedNode.brokerAt(image, voter.host(), voter.port());
            if (quorum.voters().size() == 1 && owner.isEmpty()) {
                throw Cluster.invalid(
                        "Broker %d runs in one process with the only controller. Join other nodes with `taffrail up --join` first."
                                .formatted(broker));
            }
            if (owner.equals(Optional.of(broker))) {
                QuorumController.requireMajorityWithout(quorum, voter.id());
            }
        }
    }

    /** Whether the cluster keeps accepting writes and changes if any one node fails. */
    @GetMapping("/fault-tolerance")
    FaultTolerance faultTolerance(@PathVariable("cluster") String clusterId) {
        MetadataImage image = cluster.image(clusterId);
        CallResult<ClusterOperations.Quorum> quorum =
                cluster.operations()
                        .describeQuorum()
                        .completeOnTimeout(
                                CallResult.failure(ErrorCode.REQUEST_TIMED_OUT, "no response"),
                                QUORUM_WAIT_MS,
                                TimeUnit.MILLISECONDS)
                        .join();
        List<Risk> risks = NodeLossRisks.of(image, quorum);
        return new FaultTolerance("KafkaFaultTolerance", risks.isEmpty(), risks);
    }
}
