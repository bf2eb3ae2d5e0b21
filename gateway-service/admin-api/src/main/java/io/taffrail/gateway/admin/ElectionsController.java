package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.OperationResources.PartitionResult;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.clusterclient.ClusterOperations.Outcome;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.plan.Plan;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Leader elections on request (KIP-183, KIP-460). */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/leader-elections", produces = "application/json")
@Tag(name = "leader elections (v3)")
public final class ElectionsController {

    private final Cluster cluster;

    public ElectionsController(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * PREFERRED elects the first replica. UNCLEAN elects any live replica of a leaderless
     * partition, and may lose records. Without partitions, the request covers all of them, and the
     * response lists only those that needed an election. Returns 200 if all elections succeeded,
     * otherwise 207.
     */
    @PostMapping
    ResponseEntity<Listing<PartitionResult>> elect(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestBody Requests.Election body) {
        MetadataImage before = cluster.image(clusterId);
        boolean isUnclean = isUnclean(body.electionType());
        List<TopicPartition> partitions = partitions(body.partitions());
        PlanRequest planRequest = PlanRequest.of(request);
        if (planRequest.isPlanned()) {
            List<Outcome> planned =
                    cluster.await(cluster.operations().electLeaders(isUnclean, partitions, true));
            planRequest.confirm(() ->
                    PartitionResults.plan(
                            "elect_leaders",
                            before,
                            planned,
                            (_, now) ->
                                    Plan.target(
                                            "election_type",
                                            isUnclean ? "UNCLEAN" : "PREFERRED",
                                            "leader",
                                            now.leader())));
            partitions = planned.stream().map(Outcome::partition).toList();
        }
        List<Outcome> outcomes =
                cluster.await(cluster.operations().electLeaders(isUnclean, partitions));
        List<TopicPartition> elected =
                outcomes.stream().filter(o -> o.error() == null).map(Outcome::partition).toList();
        cluster.awaitVisible(after ->
                elected.stream()
                        .allMatch(partition -> isElectionVisible(before, after, partition)));
        return PartitionResults.of(
                outcomes,
                "KafkaLeaderElectionResultList",
                Addresses.of(request, clusterId).list("leader-elections"));
    }

    /**
     * Compares epochs, because every election increases the epoch, and the leader may already have
     * changed again.
     */
    private static boolean isElectionVisible(
            MetadataImage before, MetadataImage after, TopicPartition partition) {
        PartitionImage was = before.partition(partition.topic(), partition.partition());
        PartitionImage now = after.partition(partition.topic(), partition.partition());
        return was == null || now == null || now.leaderEpoch() != was.leaderEpoch();
    }

    private static boolean isUnclean(@Nullable String type) {
        return switch (type == null ? "" : type.toUpperCase(Locale.ROOT)) {
            case "PREFERRED" -> false;
            case "UNCLEAN" -> true;
            case "" ->
                    throw Cluster.invalid(
                            "The field election_type is required. Use PREFERRED, or"
                                    + " UNCLEAN, which can lose records.");
            default ->
                    throw Cluster.invalid(
                            "Unknown election_type " + type + ". Use PREFERRED or UNCLEAN.");
        };
    }

    private static @Nullable List<TopicPartition> partitions(
            @Nullable List<Requests.PartitionName> names) {
        if (names == null) {
            return null;
        }
        List<TopicPartition> partitions = new ArrayList<>();
        for (Requests.PartitionName name : names) {
            partitions.add(Requests.partition(name.topicName(), name.partitionId()));
        }
        return partitions;
    }
}
