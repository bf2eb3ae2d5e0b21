package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.OperationResources.Drain;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Operations for removing brokers: draining and unregistering. */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/brokers", produces = "application/json")
@Tag(name = "clusters and brokers (v3)")
public final class BrokerOperationsController {

    private final Cluster cluster;

    public BrokerOperationsController(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Lists the drain status of every registered broker, including those that are not draining. */
    @GetMapping("/-/drain")
    Listing<Drain> drains(HttpServletRequest request, @PathVariable("cluster") String clusterId) {
        MetadataImage image = cluster.image(clusterId);
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                "KafkaBrokerDrainList",
                addresses.list("brokers", "-", "drain"),
                image.nodes().stream()
                        .filter(node -> node.role() == NodeRole.BROKER)
                        .map(node -> resource(image, node.id(), addresses))
                        .toList());
    }

    @GetMapping("/{broker}/drain")
    Drain drain(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("broker") int id) {
        cluster.broker(clusterId, id);
        return resource(cluster.image(), id, Addresses.of(request, clusterId));
    }

    /**
     * Moves leadership away from the broker until the drain ends, even across restarts. The broker
     * keeps replicating. It remains the leader only of partitions that no other broker can lead.
     */
    @PostMapping("/{broker}/drain")
    Drain begin(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("broker") int id) {
        set(clusterId, id, "true");
        return drain(request, clusterId, id);
    }

    /**
     * Ends the drain. Leadership returns to the broker periodically, or immediately with a
     * preferred leader election.
     */
    @DeleteMapping("/{broker}/drain")
    ResponseEntity<Void> end(
            @PathVariable("cluster") String clusterId, @PathVariable("broker") int id) {
        set(clusterId, id, null);
        return ResponseEntity.noContent().build();
    }

    /** Unregisters a broker that will not return. Rejected if the broker is running. */
    @DeleteMapping("/{broker}")
    ResponseEntity<Void> unregister(
            @PathVariable("cluster") String clusterId, @PathVariable("broker") int id) {
        NodeImage node = cluster.broker(clusterId, id);
        if (!node.fenced()) {
            throw new ProblemException(
                    new Problem(
                            409,
                            409,
                            "conflict",
                            "Conflict",
                            "Broker "
                                    + id
                                    + " is running. Drain and stop it before you unregister it.",
                            false));
        }
        PlanRequest.ofThread()
                .confirm(() ->
                        Plan.of(
                                "unregister_broker",
                                "broker_id",
                                id,
                                "broker_epoch",
                                node.epoch()));
        cluster.execute(
                cluster.operations().unregister(id),
                image -> {
                    NodeImage now = image.node(id);
                    return now == null || now.epoch() != node.epoch();
                });
        return ResponseEntity.noContent().build();
    }

    private void set(String clusterId, int id, @Nullable String value) {
        cluster.broker(clusterId, id);
        ConfigResource broker = ConfigResource.broker(id);
        List<ConfigChange> changes = List.of(new ConfigChange(BrokerConfigs.BROKER_DRAIN, value));
        cluster.alter(
                broker,
                changes,
                false,
                () ->
                        new ConfigPlans(cluster)
                                .plan(Map.of(broker, changes))
                                .withEffects(() -> List.of(drainEffect(id, value != null))));
    }

    private Effect drainEffect(int id, boolean isDraining) {
        if (!isDraining) {
            return Effect.note(
                    "The broker can become leader again. Leadership moves back gradually, or immediately after a preferred leader election.");
        }
        List<PartitionImage> led =
                cluster.image().topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .filter(partition -> partition.leader() == id)
                        .toList();
        long moving = led.stream().filter(partition -> partition.isr().size() > 1).count();
        return Effect.note(
                "Other in-sync replicas take over the leadership of %s, which pause for a few milliseconds. The broker remains leader of %s without another in-sync replica. It keeps its replicas up to date, and does not become leader until the drain ends, even after a restart."
                        .formatted(
                                Effect.count(moving, "partition"),
                                Effect.count(led.size() - moving, "partition")));
    }

    private static Drain resource(MetadataImage image, int id, Addresses addresses) {
        int leaders = 0;
        int replicas = 0;
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                leaders += partition.leader() == id ? 1 : 0;
                replicas += partition.hasReplica(id) ? 1 : 0;
            }
        }
        boolean isDraining = BrokerConfigs.isDraining(image, id);
        return new Drain(
                "KafkaBrokerDrain",
                addresses.drain(id),
                image.clusterId(),
                id,
                isDraining,
                isDraining && leaders == 0,
                leaders,
                replicas);
    }
}
