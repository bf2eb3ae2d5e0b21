package io.taffrail.gateway.admin;

import io.taffrail.gateway.admin.OperationResources.PartitionResult;
import io.taffrail.gateway.admin.Resources.ListMetadata;
import io.taffrail.gateway.admin.Resources.Listing;
import io.taffrail.gateway.clusterclient.ClusterOperations.Outcome;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;

/** Builds the response to a request for several partitions, each of which has its own outcome. */
final class PartitionResults {

    private static final int SUCCESS = 200;

    private PartitionResults() {}

    /** 200 if all succeeded, otherwise 207 (RFC 4918). */
    static ResponseEntity<Listing<PartitionResult>> of(
            List<Outcome> outcomes, String kind, ListMetadata metadata) {
        boolean isAllDone = outcomes.stream().allMatch(outcome -> outcome.error() == null);
        List<PartitionResult> results = outcomes.stream().map(PartitionResults::result).toList();
        return ResponseEntity.status(isAllDone ? HttpStatus.OK : HttpStatus.MULTI_STATUS)
                .body(new Listing<>(kind, metadata, results));
    }

    /**
     * The plan for the outcomes of a validation.
     *
     * @param details the operation's own fields for a partition that exists
     */
    static Plan plan(
            String operation,
            MetadataImage image,
            List<Outcome> outcomes,
            BiFunction<TopicPartition, PartitionImage, Map<String, @Nullable Object>> details) {
        List<Map<String, @Nullable Object>> targets = new ArrayList<>();
        for (Outcome outcome : outcomes) {
            TopicPartition name = outcome.partition();
            TopicImage topic = image.topic(name.topic());
            PartitionImage partition = image.partition(name.topic(), name.partition());
            var target =
                    Plan.target(
                            "topic_name",
                            name.topic(),
                            "topic_id",
                            topic == null ? null : topic.id(),
                            "partition_id",
                            name.partition());
            if (partition != null) {
                target.putAll(details.apply(name, partition));
            }
            target.put("error", outcome.error() == null ? null : outcome.error().message());
            targets.add(target);
        }
        return new Plan(operation, targets);
    }

    private static PartitionResult result(Outcome outcome) {
        var rejected = outcome.error();
        return new PartitionResult(
                outcome.partition().topic(),
                outcome.partition().partition(),
                rejected == null ? SUCCESS : Cluster.problem(rejected).errorCode(),
                rejected == null ? null : rejected.message());
    }
}
