package io.taffrail.gateway.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.admin.Resources.Metadata;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureProgress;
import io.taffrail.kernel.metadata.ErasureReport;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An erasure as the API shows it.
 *
 * @param brokers those that are not done
 * @param remainingCopies null if they were not looked up
 */
record ErasureData(
        String kind,
        Metadata metadata,
        @JsonProperty("cluster_id") String clusterId,
        @JsonProperty("erasure_id") String id,
        String state,
        String principal,
        @JsonProperty("key_count") int keyCount,
        @JsonProperty("topic_names") List<String> topics,
        @JsonProperty("requested_at") String requestedAt,
        @JsonProperty("completed_at") @Nullable String completedAt,
        List<ErasingBroker> brokers,
        @JsonProperty("remaining_copies") @Nullable List<String> remainingCopies) {

    /**
     * @param reason what keeps it from finishing, or null
     */
    record ErasingBroker(@JsonProperty("broker_id") int id, int percent, @Nullable String reason) {}

    static ErasureData of(
            Addresses addresses,
            MetadataImage image,
            Erasure erasure,
            List<String> topics,
            @Nullable List<String> remainingCopies) {
        ErasureProgress progress = erasure.progress();
        List<ErasingBroker> brokers =
                progress.pending().stream()
                        .map(each ->
                                new ErasingBroker(
                                        each.brokerId(), each.percent(), reason(image, each)))
                        .toList();
        // A broker without a reason finishes by itself, so the caller can keep waiting.
        boolean isPending =
                progress.isHidden() && brokers.stream().allMatch(each -> each.reason() != null);
        String id = erasure.request().id().toString();
        return new ErasureData(
                "KafkaErasure",
                addresses.erasure(id),
                image.clusterId(),
                id,
                progress.isComplete() ? "complete" : isPending ? "pending" : "erasing",
                erasure.request().principal(),
                erasure.request().keyCount(),
                topics,
                Instant.ofEpochMilli(erasure.requestedMs()).toString(),
                progress.isComplete()
                        ? Instant.ofEpochMilli(progress.completedMs()).toString()
                        : null,
                brokers,
                remainingCopies);
    }

    private static @Nullable String reason(MetadataImage image, ErasureReport report) {
        if (!(image.node(report.brokerId()) instanceof NodeImage node) || node.fenced()) {
            return "it is offline, and erases the records before it serves them again: start it, or destroy its disks and unregister it";
        }
        return report.reason().isEmpty() ? null : report.reason();
    }
}
