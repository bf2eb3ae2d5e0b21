package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.OperationResources.DeletedRecords;
import io.taffrail.gateway.admin.OperationResources.PlanEffect;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.config.DeletionProtection;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.PurgePlan;
import jakarta.servlet.http.HttpServletRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Deletes the oldest records of a topic. This path is not in Confluent's API, and follows the
 * format of the group offset reset.
 */
@RestController
@RequestMapping(
        path = "/v3/clusters/{cluster}/topics/{topic}/records:delete",
        produces = "application/json")
@Tag(name = "records (v3)")
public final class RecordDeletionController {

    private final Cluster cluster;
    private final ConsumerGroups groups;
    private final PartitionReader reader;

    public RecordDeletionController(
            Cluster cluster, ConsumerGroups groups, PartitionReader reader) {
        this.cluster = cluster;
        this.groups = groups;
        this.reader = reader;
    }

    @Operation(
            summary = "Delete the oldest records of a topic",
            description =
                    "Returns the number of deleted records for each partition."
                            + " \"before\" is latest (all records), an offset, @TIME (ISO 8601"
                            + " or epoch milliseconds), a duration before now such as 10m or"
                            + " PT1H, or an offset per partition such as orders:0=42,1=17."
                            + " \"partitions\" restricts the deletion to those partitions.",
            responses = {
                @ApiResponse(
                        responseCode = "200",
                        description = "The deleted range of each partition."),
                @ApiResponse(
                        responseCode = "400",
                        description =
                                "The position is invalid, or the topic is compacted, mirrored or internal."),
                @ApiResponse(
                        responseCode = "404",
                        description = "The topic or partition does not exist.")
            })
    @PostMapping
    OperationResources.RecordDeletion delete(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @RequestBody Requests.RecordDeletion body) {
        PlanRequest planRequest = PlanRequest.of(request);
        requirePurgeable(cluster.topic(clusterId, name));
        String before = body.before();
        if (before == null) {
            throw Cluster.invalid(
                    "The field before is required. Specify the first record to keep, or latest to delete all records.");
        }
        PurgePlan plan =
                PurgePlan.of(
                        new GatewayView(cluster, reader),
                        name,
                        PurgePlan.parse(before, groups.nowMs()),
                        body.partitions());
        String planId = planRequest.verify(plan.plan());
        if (!planRequest.isDryRun()) {
            apply(plan);
        }
        return new OperationResources.RecordDeletion(
                "KafkaRecordDeletion",
                Addresses.of(request, clusterId).topic(name),
                clusterId,
                name,
                planRequest.isDryRun(),
                plan.records(),
                plan.ranges().stream().map(RecordDeletionController::resource).toList(),
                plan.ranges().isEmpty() ? null : plan.position().toString(),
                planId,
                planRequest.isDryRun() && plan.records() > 0 ? readers(name) : List.of());
    }

    private List<PlanEffect> readers(String topic) {
        return cluster.use().readers(cluster, topic).effects().stream()
                .map(effect -> new PlanEffect(effect.text(), effect.isLoss()))
                .toList();
    }

    private void requirePurgeable(TopicImage topic) {
        String name = topic.name();
        if (topic.internal() || StateTopics.contains(name)) {
            throw Cluster.rejected(
                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                    StateTopics.deletionRejection(name)
                            .orElse(
                                    "Records of internal topic "
                                            + name
                                            + " cannot be deleted. Lower its retention.ms instead."));
        }
        cluster.requireNotMirrored(name);
        if (DeletionProtection.rejection(cluster.image(), name) instanceof Rejection why) {
            throw Cluster.rejected(why.reason(), why.message());
        }
        PurgePlan.rejection(name, cluster.configs().topicList(name, TopicConfigs.CLEANUP_POLICY))
                .ifPresent(rejection -> {
                    throw Cluster.rejected(ErrorCode.POLICY_VIOLATION, rejection);
                });
    }

    private void apply(PurgePlan plan) {
        Map<TopicPartition, Long> firstKept = new HashMap<>();
        plan.ranges().stream()
                .filter(range -> range.records() > 0)
                .forEach(range ->
                        firstKept.put(
                                GatewayView.toTopicPartition(range.partition()),
                                range.newStartOffset()));
        Map<TopicPartition, Rejection> rejected = new HashMap<>();
        cluster.deletions()
                .deleteBefore(firstKept)
                .join()
                .forEach((partition, response) -> {
                    if (response instanceof CallResult.Failure<Long> rejection) {
                        rejected.put(partition, rejection.rejected());
                    }
                });
        if (!rejected.isEmpty()) {
            Rejection first = rejected.values().iterator().next();
            String where =
                    rejected.keySet().stream()
                            .map(TopicPartition::toString)
                            .sorted()
                            .collect(Collectors.joining(", "));
            reject(
                    new Rejection(
                            first.reason(),
                            "Records were not deleted from %d of %d partitions (%s): %s"
                                    .formatted(
                                            rejected.size(),
                                            firstKept.size(),
                                            where,
                                            first.message())));
        }
    }

    private static void reject(Rejection rejection) {
        throw new ProblemException(Cluster.problem(rejection));
    }

    private static DeletedRecords resource(PurgePlan.Range log) {
        return new DeletedRecords(
                log.partition().number(),
                log.startOffset(),
                log.endOffset(),
                log.newStartOffset(),
                log.records());
    }
}
