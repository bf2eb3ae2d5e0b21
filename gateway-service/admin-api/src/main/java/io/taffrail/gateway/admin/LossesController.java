package io.taffrail.gateway.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.LossReport;
import io.taffrail.kernel.metadata.LossSentences;
import io.taffrail.kernel.metadata.MetadataImage;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists and dismisses the reports of lost records (docs/guides/unread-records.md). */
@RestController
@RequestMapping(path = "/v3/clusters/{cluster}", produces = "application/json")
@Tag(name = "consumer groups (v3)")
public final class LossesController {

    /**
     * @param group null for a late write
     */
    record LossData(
            String cause,
            @JsonProperty("consumer_group_id") @Nullable String group,
            @JsonProperty("topic_name") String topic,
            String summary,
            long records,
            @JsonProperty("first_at") String firstAt,
            @JsonProperty("last_at") String lastAt,
            List<LostOffsets> partitions,
            @JsonProperty("has_more_partitions") boolean hasMorePartitions) {}

    record LostOffsets(
            @JsonProperty("partition_id") int partition,
            @JsonProperty("first_offset") long firstOffset,
            @JsonProperty("last_offset") long lastOffset,
            long records) {}

    /** Selects the reports that match every given field. */
    record LossSelection(
            @JsonProperty("consumer_group_id") @Nullable String group,
            @JsonProperty("topic_name") @Nullable String topic,
            @Nullable String cause,
            @Nullable Boolean all)
            implements StrictRequest {
        boolean includes(LossData loss) {
            return (group == null || group.equals(loss.group))
                    && (topic == null || topic.equals(loss.topic))
                    && (cause == null || cause.equals(loss.cause));
        }
    }

    private final Cluster cluster;

    public LossesController(Cluster cluster) {
        this.cluster = cluster;
    }

    @GetMapping("/losses")
    Listing<LossData> listLosses(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestParam(name = "group", required = false) @Nullable String group,
            @RequestParam(name = "topic", required = false) @Nullable String topic) {
        return listing(
                request,
                clusterId,
                find(cluster.image(clusterId), new LossSelection(group, topic, null, null)));
    }

    /** Responds with the dismissed reports. The history keeps them. */
    @PostMapping("/losses:dismiss")
    Listing<LossData> dismissLosses(
            HttpServletRequest request,
            @PathVariable("cluster") String clusterId,
            @RequestBody LossSelection selection) {
        if (selection.group == null
                && selection.topic == null
                && !Boolean.TRUE.equals(selection.all)) {
            throw Cluster.invalid(
                    "No report is selected. Set consumer_group_id or topic_name, or set all to true.");
        }
        List<String> causes = Stream.of(Loss.Kind.values()).map(Loss.Kind::label).toList();
        if (selection.cause != null && !causes.contains(selection.cause)) {
            throw Cluster.invalid(
                    "The cause "
                            + selection.cause
                            + " is unknown. Use one of "
                            + String.join(", ", causes)
                            + ".");
        }
        MetadataImage before = cluster.image(clusterId);
        Map<Loss.Key, LossData> found = find(before, selection);
        if (!found.isEmpty()) {
            cluster.execute(
                    cluster.authorizedOperations()
                            .changeLosses(List.of(), List.copyOf(found.keySet())),
                    image ->
                            found.keySet().stream()
                                    .noneMatch(key ->
                                            Objects.equals(
                                                    image.losses().get(key),
                                                    before.losses().get(key))));
        }
        return listing(request, clusterId, found);
    }

    private Map<Loss.Key, LossData> find(MetadataImage image, LossSelection selection) {
        Access access = cluster.caller().now();
        Map<Loss.Key, LossData> found = new LinkedHashMap<>();
        image.losses()
                .forEach((key, report) -> {
                    String topic = Objects.requireNonNull(image.topic(key.topicId())).name();
                    if (report.isOpen()
                            && access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, topic)
                            && (key.kind() == Loss.Kind.LATE_WRITE
                                    || access.allows(
                                            Operation.DESCRIBE, ResourceKind.GROUP, key.group()))) {
                        found.put(key, resource(key, topic, report));
                    }
                });
        found.values().removeIf(each -> !selection.includes(each));
        return found;
    }

    private static LossData resource(Loss.Key key, String topic, LossReport report) {
        return new LossData(
                key.kind().label(),
                key.kind() == Loss.Kind.LATE_WRITE ? null : key.group(),
                topic,
                LossSentences.summary(key.kind(), key.group(), topic, report.count()),
                report.count(),
                Instant.ofEpochMilli(report.firstMs()).toString(),
                Instant.ofEpochMilli(report.lastMs()).toString(),
                report.lost().stream()
                        .map(each ->
                                new LostOffsets(
                                        each.partition(),
                                        each.startOffset(),
                                        each.endOffset() - 1,
                                        each.count()))
                        .toList(),
                report.isPartial());
    }

    private static Listing<LossData> listing(
            HttpServletRequest request, String clusterId, Map<Loss.Key, LossData> losses) {
        return new Listing<>(
                "KafkaLossList",
                Addresses.of(request, clusterId).list("losses"),
                losses.values().stream().sorted(Comparator.comparing(LossData::topic)).toList());
    }
}
