package io.taffrail.gateway.rest.v3;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.lag.LogBounds;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.purge.PurgeRule;
import io.taffrail.gateway.purge.ShortenedLog;
import io.taffrail.gateway.reset.ResetTarget;
import io.taffrail.gateway.rest.v3.OperationResources.DeletedRecords;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Deletes the oldest records of a topic. Confluent's API has no such path; this one follows the
 * form of the reset of a group's offsets.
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
                                "The position is invalid, or the topic is compacted or internal."),
                @ApiResponse(
                        responseCode = "404",
                        description = "The topic or partition does not exist.")
            })
    @PostMapping
    OperationResources.RecordDeletion delete(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("topic") String name,
            @Parameter(description = "Return what would be deleted without deleting it.")
                    @RequestParam(name = DryRun.NAME, defaultValue = "false")
                    boolean dryRun,
            @RequestBody Requests.RecordDeletion asked) {
        DryRun.refuseOtherWords(request);
        TopicImage topic = cluster.topic(clusterId, name);
        PurgeRule.refusal(topic, cluster.configs().topicList(name, TopicConfigs.CLEANUP_POLICY))
                .ifPresent(RecordDeletionController::refuse);
        List<ShortenedLog> plan = plan(clusterId, topic, target(asked.before()), asked);
        if (!dryRun) {
            carryOut(plan);
        }
        return new OperationResources.RecordDeletion(
                "KafkaRecordDeletion",
                Addresses.of(request, clusterId).topic(name),
                clusterId,
                name,
                dryRun,
                plan.stream().mapToLong(ShortenedLog::records).sum(),
                plan.stream().map(RecordDeletionController::resource).toList());
    }

    private ResetTarget target(@Nullable String before) {
        if (before == null) {
            throw Cluster.invalid(
                    "The field before is required. Specify the first record to keep,"
                            + " or latest to delete all records.");
        }
        try {
            return PurgeRule.parse(before, groups.nowMs()).in(cluster.image());
        } catch (IllegalArgumentException e) {
            throw Cluster.invalid(String.valueOf(e.getMessage()));
        }
    }

    /** Nothing is deleted when one of the partitions cannot be shortened like that. */
    private List<ShortenedLog> plan(
            String clusterId, TopicImage topic, ResetTarget target, Requests.RecordDeletion asked) {
        List<TopicPartition> partitions = partitions(clusterId, topic, target, asked.partitions());
        LogBounds bounds = LogBounds.of(reader, partitions).join();
        Map<TopicPartition, Answer<Long>> byTime =
                target instanceof ResetTarget.Since since
                        ? reader.offsets(partitions, since.timestampMs()).join()
                        : Map.of();
        List<ShortenedLog> plan = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            long start = GroupResets.known(partition, bounds.start(partition), bounds);
            long end = GroupResets.known(partition, bounds.end(partition), bounds);
            Answer<Long> since = byTime.get(partition);
            Long wanted =
                    PurgeRule.wanted(
                            target, partition, end, since == null ? null : Cluster.given(since));
            if (wanted == null) {
                throw Cluster.invalid(
                        "The field before has no offset for " + partition + ". Add one.");
            }
            var log = new ShortenedLog(partition, start, end, wanted);
            String objection = PurgeRule.objection(log);
            if (objection != null) {
                throw Cluster.invalid(objection);
            }
            plan.add(log);
        }
        return plan;
    }

    private List<TopicPartition> partitions(
            String clusterId,
            TopicImage topic,
            ResetTarget target,
            @Nullable List<Integer> chosen) {
        if (chosen != null) {
            chosen.forEach(number -> cluster.partition(clusterId, topic.name(), number));
            return named(topic, chosen);
        }
        if (target instanceof ResetTarget.Given given) {
            for (TopicPartition each : given.nextOffsets().keySet()) {
                if (!each.topic().equals(topic.name())) {
                    throw Cluster.invalid(
                            "The field before names a partition of topic "
                                    + each.topic()
                                    + ", but the path names topic "
                                    + topic.name()
                                    + ".");
                }
                cluster.partition(clusterId, each.topic(), each.partition());
            }
            return named(
                    topic,
                    given.nextOffsets().keySet().stream().map(TopicPartition::partition).toList());
        }
        return named(topic, topic.partitions().stream().map(PartitionImage::partition).toList());
    }

    private static List<TopicPartition> named(TopicImage topic, List<Integer> numbers) {
        return numbers.stream()
                .distinct()
                .sorted()
                .map(number -> new TopicPartition(topic.name(), number))
                .toList();
    }

    private void carryOut(List<ShortenedLog> plan) {
        Map<TopicPartition, Long> firstKept = new HashMap<>();
        plan.stream()
                .filter(log -> log.records() > 0)
                .forEach(log -> firstKept.put(log.partition(), log.newStartOffset()));
        Map<TopicPartition, Rejected> refused = new HashMap<>();
        cluster.deletions()
                .deleteBefore(firstKept)
                .join()
                .forEach((partition, answer) -> {
                    if (answer instanceof Answer.Refused<Long> refusal) {
                        refused.put(partition, refusal.rejected());
                    }
                });
        if (!refused.isEmpty()) {
            Rejected first = refused.values().iterator().next();
            String where =
                    refused.keySet().stream()
                            .map(TopicPartition::toString)
                            .sorted()
                            .collect(Collectors.joining(", "));
            refuse(
                    new Rejected(
                            first.reason(),
                            "Records were not deleted from %d of %d partitions (%s): %s"
                                    .formatted(
                                            refused.size(),
                                            firstKept.size(),
                                            where,
                                            first.message())));
        }
    }

    private static void refuse(Rejected rejected) {
        throw new ProblemException(Cluster.problem(rejected));
    }

    private static DeletedRecords resource(ShortenedLog log) {
        return new DeletedRecords(
                log.partition().partition(),
                log.startOffset(),
                log.endOffset(),
                log.newStartOffset(),
                log.records());
    }
}
