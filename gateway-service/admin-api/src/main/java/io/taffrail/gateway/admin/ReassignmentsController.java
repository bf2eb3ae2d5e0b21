package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.OperationResources.PartitionResult;
import io.taffrail.gateway.admin.OperationResources.Reassignment;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.clusterclient.ClusterOperations.Move;
import io.taffrail.gateway.clusterclient.ClusterOperations.Outcome;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.Plan;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Partition reassignments (KIP-455). The GET routes match Confluent's API. PUT starts a
 * reassignment, DELETE cancels it, and POST does either for several partitions.
 */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}/topics", produces = "application/json")
@Tag(name = "reassignments (v3)")
public final class ReassignmentsController {

    private static final String LIST_KIND = "KafkaReassignmentList";

    private static final int REPLICAS_MAX = 1_000;

    private final Cluster cluster;

    public ReassignmentsController(Cluster cluster) {
        this.cluster = cluster;
    }

    @GetMapping("/-/partitions/-/reassignment")
    Listing<Reassignment> list(
            HttpServletRequest request, @PathVariable("cluster") String clusterId) {
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                LIST_KIND,
                addresses.list("topics", "-", "partitions", "-", "reassignment"),
                cluster.topics(clusterId).stream()
                        .flatMap(topic -> inProgress(topic, clusterId, addresses))
                        .toList());
    }

    @GetMapping("/{topic}/partitions/-/reassignment")
    Listing<Reassignment> ofTopic(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name) {
        TopicImage topic = cluster.topic(clusterId, name);
        var addresses = Addresses.of(request, clusterId);
        return new Listing<>(
                LIST_KIND,
                addresses.list("topics", name, "partitions", "-", "reassignment"),
                inProgress(topic, clusterId, addresses).toList());
    }

    @GetMapping("/{topic}/partitions/{partition}/reassignment")
    Reassignment get(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @PathVariable("partition") int number) {
        PartitionImage partition = cluster.partition(clusterId, name, number);
        if (!partition.isReassigning()) {
            throw Cluster.notFound(
                    404, "Partition " + name + "-" + number + " is not being reassigned.");
        }
        return resource(name, partition, clusterId, Addresses.of(request, clusterId));
    }

    /**
     * Starts a reassignment, or replaces the current one. Both replica lists in the response are
     * empty once it is complete.
     */
    @PutMapping("/{topic}/partitions/{partition}/reassignment")
    Reassignment begin(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @PathVariable("partition") int number,
            @RequestBody Requests.Replicas body) {
        cluster.partition(clusterId, name, number);
        List<Integer> replicas = body.replicas();
        if (replicas == null) {
            throw Cluster.invalid(
                    "The field replicas is required. List the broker ids, with the"
                            + " preferred leader first. To cancel a reassignment, use DELETE.");
        }
        change(move(new TopicPartition(name, number), replicas), body.mayResize());
        return resource(
                name,
                cluster.partition(clusterId, name, number),
                clusterId,
                Addresses.of(request, clusterId));
    }

    /** Cancels the reassignment and restores the original replicas. */
    @DeleteMapping("/{topic}/partitions/{partition}/reassignment")
    ResponseEntity<Void> cancel(
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @PathVariable("partition") int number) {
        cluster.partition(clusterId, name, number);
        change(new Move(new TopicPartition(name, number), null), true);
        return ResponseEntity.noContent().build();
    }

    /**
     * Changes several partitions independently. Returns 200 if all were accepted, otherwise 207.
     */
    @PostMapping("/-/partitions/-/reassignment")
    ResponseEntity<Listing<PartitionResult>> change(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestBody Requests.Reassignments body) {
        cluster.image(clusterId);
        List<Move> moves = moves(body);
        PlanRequest.of(request)
                .confirm(() ->
                        plan(
                                moves,
                                cluster.await(
                                        cluster.operations()
                                                .reassign(moves, body.mayResize(), true))));
        List<Outcome> outcomes =
                cluster.await(cluster.operations().reassign(moves, body.mayResize()));
        List<TopicPartition> done =
                outcomes.stream().filter(o -> o.error() == null).map(Outcome::partition).toList();
        cluster.awaitVisible(image ->
                moves.stream()
                        .filter(move -> done.contains(move.partition()))
                        .allMatch(move -> isApplied(image, move)));
        return PartitionResults.of(
                outcomes,
                "KafkaReassignmentResultList",
                Addresses.of(request, clusterId)
                        .list("topics", "-", "partitions", "-", "reassignment"));
    }

    private void change(Move move, boolean mayResize) {
        PlanRequest.ofThread().confirm(() -> plan(List.of(move), reassign(move, mayResize, true)));
        reassign(move, mayResize, false);
        cluster.awaitVisible(image -> isApplied(image, move));
    }

    private List<Outcome> reassign(Move move, boolean mayResize, boolean validateOnly) {
        List<Outcome> outcomes =
                cluster.await(
                        cluster.operations().reassign(List.of(move), mayResize, validateOnly));
        var rejected = outcomes.getFirst().error();
        if (rejected != null) {
            throw new ProblemException(Cluster.problem(rejected));
        }
        return outcomes;
    }

    private Plan plan(List<Move> moves, List<Outcome> outcomes) {
        Map<TopicPartition, @Nullable List<Integer>> after = new HashMap<>();
        moves.forEach(move -> after.putIfAbsent(move.partition(), move.replicas()));
        Set<TopicPartition> rejected =
                outcomes.stream()
                        .filter(each -> each.error() != null)
                        .map(Outcome::partition)
                        .collect(Collectors.toSet());
        return PartitionResults.plan(
                        "reassign_partitions",
                        cluster.image(),
                        outcomes,
                        (name, now) ->
                                Plan.target(
                                        "before", now.targetReplicas(), "after", after.get(name)))
                .withEffects(() ->
                        MoveEffects.of(
                                moves.stream()
                                        .filter(move -> !rejected.contains(move.partition()))
                                        .toList(),
                                cluster.image(),
                                cluster.configs()));
    }

    private static boolean isApplied(MetadataImage image, Move move) {
        PartitionImage now =
                image.partition(move.partition().topic(), move.partition().partition());
        List<Integer> replicas = move.replicas();
        return now == null
                || (replicas == null
                        ? !now.isReassigning()
                        : now.targetReplicas().equals(replicas));
    }

    private static List<Move> moves(Requests.Reassignments body) {
        List<Requests.Reassignment> data = body.data();
        if (data == null) {
            throw Cluster.invalid("The field data is required. It lists the reassignments.");
        }
        List<Move> moves = new ArrayList<>();
        for (Requests.Reassignment one : data) {
            moves.add(move(Requests.partition(one.topicName(), one.partitionId()), one.replicas()));
        }
        return moves;
    }

    private static Move move(TopicPartition partition, @Nullable List<Integer> replicas) {
        if (replicas != null && replicas.size() > REPLICAS_MAX) {
            throw Cluster.invalid(
                    "Partition %s has %d replicas, but the limit is %d. List each broker once."
                            .formatted(partition, replicas.size(), REPLICAS_MAX));
        }
        return new Move(partition, replicas);
    }

    private static Stream<Reassignment> inProgress(
            TopicImage topic, String clusterId, Addresses addresses) {
        return topic.partitions().stream()
                .filter(PartitionImage::isReassigning)
                .map(partition -> resource(topic.name(), partition, clusterId, addresses));
    }

    private static Reassignment resource(
            String topic, PartitionImage partition, String clusterId, Addresses to) {
        int number = partition.partition();
        return new Reassignment(
                "KafkaReassignment",
                to.reassignment(topic, number),
                clusterId,
                topic,
                number,
                partition.addingReplicas(),
                partition.removingReplicas(),
                to.link("topics", topic, "partitions", number, "replicas"));
    }
}
