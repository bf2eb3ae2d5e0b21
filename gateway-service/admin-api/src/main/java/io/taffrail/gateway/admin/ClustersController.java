package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.Resources.Broker;
import io.taffrail.gateway.admin.Resources.ListMetadata;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.admin.Resources.Replica;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.protocol.access.AuthorizedOperations;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The cluster and its brokers. */
@RestController
@RequestMapping(path = "/v3/clusters", produces = "application/json")
@Tag(name = "clusters and brokers (v3)")
public final class ClustersController {

    private final Cluster cluster;

    public ClustersController(Cluster cluster) {
        this.cluster = cluster;
    }

    @GetMapping
    Listing<Resources.Cluster> list(
            HttpServletRequest request,
            @RequestParam(name = TopicsController.AUTHORIZED_OPERATIONS, defaultValue = "false")
                    boolean includeAuthorizedOperations) {
        MetadataImage image = cluster.image();
        var addresses = Addresses.of(request, image.clusterId());
        return new Listing<>(
                "KafkaClusterList",
                new ListMetadata(addresses.clusters(), null),
                List.of(resource(image, addresses, includeAuthorizedOperations)));
    }

    @GetMapping("/{cluster}")
    Resources.Cluster get(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestParam(name = TopicsController.AUTHORIZED_OPERATIONS, defaultValue = "false")
                    boolean includeAuthorizedOperations) {
        return resource(
                cluster.image(clusterId),
                Addresses.of(request, clusterId),
                includeAuthorizedOperations);
    }

    @GetMapping("/{cluster}/brokers")
    Listing<Broker> brokers(HttpServletRequest request, @PathVariable("cluster") String clusterId) {
        MetadataImage image = cluster.image(clusterId);
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                "KafkaBrokerList",
                addresses.list("brokers"),
                image.brokers().stream().map(node -> resource(node, addresses, image)).toList());
    }

    @GetMapping("/{cluster}/brokers/{broker}")
    Broker broker(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("broker") int id) {
        MetadataImage image = cluster.image(clusterId);
        NodeImage node = cluster.brokerOrCoordinator(clusterId, id);
        if (node.fenced()) {
            throw Cluster.notFound(404, "Broker " + id + " is offline.");
        }
        return resource(node, Addresses.of(request, clusterId), image);
    }

    /** Lists the broker's replicas, even if it is offline. */
    @GetMapping("/{cluster}/brokers/{broker}/partition-replicas")
    Listing<Replica> replicas(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("broker") int id) {
        cluster.brokerOrCoordinator(clusterId, id);
        var addresses = Addresses.of(request, clusterId);
        List<Replica> replicas = new ArrayList<>();
        for (var topic : cluster.topics(clusterId)) {
            for (var partition : topic.partitions()) {
                if (partition.hasReplica(id)) {
                    replicas.add(
                            PartitionsController.replica(
                                    partition, id, topic.name(), clusterId, addresses));
                }
            }
        }
        return new Listing<>(
                "KafkaReplicaList", addresses.list("brokers", id, "partition-replicas"), replicas);
    }

    /**
     * @param includeAuthorizedOperations whether to include the caller's authorized operations on
     *     the cluster
     */
    private Resources.Cluster resource(
            MetadataImage image, Addresses addresses, boolean includeAuthorizedOperations) {
        int operations =
                includeAuthorizedOperations
                        ? AuthorizedOperations.ofCluster(cluster.caller().now())
                        : 0;
        // As in Kafka's Metadata response, a broker is reported as the controller.
        List<NodeImage> brokers = image.brokers();
        return new Resources.Cluster(
                "KafkaCluster",
                addresses.cluster(),
                image.clusterId(),
                brokers.isEmpty() ? null : addresses.link("brokers", brokers.getFirst().id()),
                addresses.link("acls"),
                addresses.link("brokers"),
                addresses.link("broker-configs"),
                addresses.link("consumer-groups"),
                addresses.link("topics"),
                addresses.link("topics", "-", "partitions", "-", "reassignment"),
                AuthorizedOperations.of(operations));
    }

    private static Broker resource(NodeImage node, Addresses addresses, MetadataImage image) {
        Endpoint endpoint = node.endpoint(Cluster.KAFKA_LISTENER);
        return new Broker(
                "KafkaBroker",
                addresses.broker(node.id()),
                image.clusterId(),
                node.id(),
                endpoint == null ? null : endpoint.host(),
                endpoint == null ? null : endpoint.port(),
                node.rack(),
                addresses.link("brokers", node.id(), "configs"),
                addresses.link("brokers", node.id(), "partition-replicas"));
    }
}
