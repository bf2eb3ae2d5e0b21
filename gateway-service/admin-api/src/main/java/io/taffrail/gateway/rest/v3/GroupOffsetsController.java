package io.taffrail.gateway.rest.v3;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.link.GroupDirectory.Description;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.reset.MovedOffset;
import io.taffrail.gateway.reset.ResetTarget;
import io.taffrail.gateway.rest.v3.GroupResources.OffsetChange;
import io.taffrail.gateway.rest.v3.GroupResources.OffsetReset;
import io.taffrail.kernel.metadata.PartitionImage;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Moves or deletes the committed offsets of a group. Confluent's API has no such paths; these
 * follow its form.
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
                @ApiResponse(responseCode = "400", description = "The position is invalid."),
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
            @Parameter(description = "Return the new offsets without committing them.")
                    @RequestParam(name = DryRun.NAME, defaultValue = "false")
                    boolean dryRun,
            @RequestBody Requests.OffsetReset asked) {
        DryRun.refuseOtherWords(request);
        Description group = groups.group(clusterId, name);
        List<MovedOffset> plan =
                resets.plan(
                        group,
                        target(asked.to()),
                        ofTopics(clusterId, asked),
                        chosen(clusterId, asked));
        if (!dryRun) {
            resets.carryOut(group, plan);
        }
        return new OffsetReset(
                "KafkaConsumerGroupOffsetReset",
                Addresses.of(request, clusterId).offsets(name),
                clusterId,
                name,
                dryRun,
                plan.stream().mapToLong(MovedOffset::lagBefore).sum(),
                plan.stream().mapToLong(MovedOffset::lagAfter).sum(),
                plan.stream().map(GroupOffsetsController::resource).toList());
    }

    private ResetTarget target(@Nullable String to) {
        if (to == null) {
            throw Cluster.invalid("The field to is required. Specify the group's new position.");
        }
        try {
            return ResetTarget.parse(to, resets.nowMs()).in(cluster.image());
        } catch (IllegalArgumentException e) {
            throw Cluster.invalid(String.valueOf(e.getMessage()));
        }
    }

    private List<TopicPartition> ofTopics(String clusterId, Requests.OffsetReset asked) {
        List<TopicPartition> all = new ArrayList<>();
        for (String topic : asked.topics() == null ? List.<String>of() : asked.topics()) {
            all.addAll(partitions(clusterId, topic));
        }
        return all;
    }

    private List<TopicPartition> chosen(String clusterId, Requests.OffsetReset asked) {
        List<TopicPartition> chosen = new ArrayList<>();
        if (asked.partitions() != null) {
            for (Requests.PartitionName each : asked.partitions()) {
                TopicPartition named = Requests.partition(each.topicName(), each.partitionId());
                cluster.partition(clusterId, named.topic(), named.partition());
                chosen.add(named);
            }
        }
        return chosen;
    }

    private List<TopicPartition> partitions(String clusterId, String topic) {
        return cluster.topic(clusterId, topic).partitions().stream()
                .map(PartitionImage::partition)
                .map(partition -> new TopicPartition(topic, partition))
                .toList();
    }

    private static OffsetChange resource(MovedOffset moved) {
        return new OffsetChange(
                moved.partition().topic(),
                moved.partition().partition(),
                moved.before(),
                moved.after(),
                moved.startOffset(),
                moved.endOffset(),
                moved.lagBefore(),
                moved.lagAfter(),
                moved.isClamped(),
                moved.isClamped()
                        ? "offset "
                                + moved.wanted()
                                + " is outside the log's range of "
                                + moved.startOffset()
                                + " to "
                                + moved.endOffset()
                        : null);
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
        resets.forget(group, partitions(clusterId, topic));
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
        resets.forget(group, List.of(new TopicPartition(topic, partition)));
        return ResponseEntity.noContent().build();
    }
}
