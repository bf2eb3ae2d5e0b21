package io.taffrail.gateway.admin;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.GroupResources.OffsetChange;
import io.taffrail.gateway.admin.GroupResources.OffsetReset;
import io.taffrail.gateway.clusterclient.GroupAdmin.Description;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.plan.MirroredChanges;
import io.taffrail.plan.PlannedPartition;
import io.taffrail.plan.ResetPlan;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Resets or deletes a group's committed offsets. These paths are not in Confluent's API, but follow
 * its conventions.
 */
@RestController
@RequestMapping(
        path = "/v3/clusters/{cluster}/consumer-groups/{group}",
        produces = "application/json")
@Tag(name = "consumer groups (v3)")
public final class GroupOffsetsController {

    private final Cluster cluster;
    private final ConsumerGroups groups;
    private final GroupResets resets;

    public GroupOffsetsController(Cluster cluster, ConsumerGroups groups, GroupResets resets) {
        this.cluster = cluster;
        this.groups = groups;
        this.resets = resets;
    }

    @Operation(
            summary = "Reset the offsets of a group",
            description =
                    "Returns the committed offset of each partition before and after"
                            + " the reset. \"to\" is earliest, latest, an offset, +N or -N"
                            + " relative to the committed offset, @TIME (ISO 8601 or epoch"
                            + " milliseconds), a duration before now such as 10m or PT1H,"
                            + " group:NAME, or a resume token such as orders:0=42. Without"
                            + " topics and partitions, all committed offsets of the group are"
                            + " reset. An offset outside the log is clamped to the log's range"
                            + " and marked with is_clamped.",
            responses = {
                @ApiResponse(
                        responseCode = "200",
                        description = "The offsets before and after the reset."),
                @ApiResponse(
                        responseCode = "400",
                        description = "The position is invalid, or the group is mirrored."),
                @ApiResponse(
                        responseCode = "404",
                        description = "The group or partition does not exist."),
                @ApiResponse(
                        responseCode = "409",
                        description = "The group has active members. The message lists them.")
            })
    @PostMapping("/offsets:reset")
    OffsetReset reset(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @PathVariable("group") String name,
            @RequestBody Requests.OffsetReset body) {
        PlanRequest planRequest = PlanRequest.of(request);
        Description group = groups.group(clusterId, name);
        String to = body.to();
        if (to == null) {
            throw Cluster.invalid("The field to is required. Specify the group's new position.");
        }
        ResetPlan plan = resets.plan(group, to, selection(body));
        if (!PlanRequest.flag(request, "force")) {
            resets.requireLasting(group, plan);
        }
        String planId = planRequest.verify(plan.plan());
        if (!planRequest.isDryRun()) {
            resets.apply(group, plan);
        }
        List<ResetPlan.Move> moves = plan.moves();
        return new OffsetReset(
                "KafkaConsumerGroupOffsetReset",
                Addresses.of(request, clusterId).offsets(name),
                clusterId,
                name,
                planRequest.isDryRun(),
                moves.stream().mapToLong(ResetPlan.Move::lagBefore).sum(),
                moves.stream().mapToLong(ResetPlan.Move::lagAfter).sum(),
                moves.stream().map(this::resource).toList(),
                moves.isEmpty() ? null : plan.position().toString(),
                planId);
    }

    private static ResetPlan.@Nullable Selection selection(Requests.OffsetReset body) {
        if (body.topics() == null && body.partitions() == null) {
            return null;
        }
        List<Requests.PartitionName> partitions =
                Objects.requireNonNullElse(body.partitions(), List.of());
        return new ResetPlan.Selection(
                Objects.requireNonNullElse(body.topics(), List.of()),
                partitions.stream()
                        .map(each -> Requests.partition(each.topicName(), each.partitionId()))
                        .map(each -> new PlannedPartition(each.topic(), each.partition()))
                        .toList());
    }

    private List<TopicPartition> partitions(String clusterId, String topic) {
        return cluster.topic(clusterId, topic).partitions().stream()
                .map(PartitionImage::partition)
                .map(partition -> new TopicPartition(topic, partition))
                .toList();
    }

    private OffsetChange resource(ResetPlan.Move moved) {
        return new OffsetChange(
                moved.partition().topic(),
                moved.partition().number(),
                moved.before(),
                moved.after(),
                moved.startOffset(),
                moved.endOffset(),
                moved.lagBefore(),
                moved.lagAfter(),
                moved.isClamped(),
                note(moved));
    }

    private @Nullable String note(ResetPlan.Move moved) {
        if (moved.isClamped()) {
            return "offset %d is outside the log's range of %d to %d"
                    .formatted(moved.wanted(), moved.startOffset(), moved.endOffset());
        }
        return moved.isBackward()
                        && MirrorConfigs.isMirrored(cluster.image(), moved.partition().topic())
                ? MirroredChanges.MOVED_BACK
                : null;
    }

    @Operation(
            summary = "Delete a group",
            description = "Also deletes its committed offsets. The group must have no members.")
    @DeleteMapping
    ResponseEntity<Void> delete(
            @PathVariable("cluster") String clusterId, @PathVariable("group") String name) {
        resets.delete(groups.group(clusterId, name));
        return ResponseEntity.noContent().build();
    }

    @Operation(
            summary = "Delete a group's committed offsets for a topic",
            description = "No member of the group may be subscribed to the topic.")
    @DeleteMapping("/offsets/{topic}")
    ResponseEntity<Void> forget(
            @PathVariable("cluster") String clusterId,
            @PathVariable("group") String name,
            @PathVariable("topic") String topic) {
        Description group = groups.group(clusterId, name);
        resets.deleteOffsets(group, topic, partitions(clusterId, topic));
        return ResponseEntity.noContent().build();
    }

    @Operation(
            summary = "Delete a group's committed offset for a partition",
            description = "No member of the group may be subscribed to the topic.")
    @DeleteMapping("/offsets/{topic}/partitions/{partition}")
    ResponseEntity<Void> forget(
            @PathVariable("cluster") String clusterId,
            @PathVariable("group") String name,
            @PathVariable("topic") String topic,
            @PathVariable("partition") int partition) {
        Description group = groups.group(clusterId, name);
        cluster.partition(clusterId, topic, partition);
        resets.deleteOffsets(group, topic, List.of(new TopicPartition(topic, partition)));
        return ResponseEntity.noContent().build();
    }
}
