package io.taffrail.gateway.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.admin.Resources.ListMetadata;
import io.taffrail.protocol.wire.StrayLogsResponse.Stray;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of {@link StrayLogsController}. */
final class StrayResources {

    private StrayResources() {}

    /** Selects stray logs, and for an adoption their destination. */
    record StraySelection(
            @JsonProperty("broker_id") @Nullable Integer brokerId,
            @Nullable String path,
            @JsonProperty("topic_name") @Nullable String topic,
            @JsonProperty("partition_id") @Nullable Integer partition) {}

    /**
     * @param topic from the directory's name, like the partition; null if the name has none
     * @param firstOffset null for a directory that is not a log
     */
    record StrayLog(
            @JsonProperty("broker_id") int brokerId,
            String path,
            @JsonProperty("topic_name") @Nullable String topic,
            @JsonProperty("partition_id") @Nullable Integer partition,
            @JsonProperty("first_offset") @Nullable Long firstOffset,
            @JsonProperty("size_bytes") long sizeBytes) {

        static StrayLog of(int brokerId, Stray stray) {
            return new StrayLog(
                    brokerId,
                    stray.path(),
                    stray.topic(),
                    stray.topic() == null ? null : stray.partition(),
                    stray.isLog() ? stray.baseOffset() : null,
                    stray.sizeBytes());
        }
    }

    /**
     * @param unavailable registered brokers whose stray logs are not known
     */
    record StrayLogList(
            String kind,
            ListMetadata metadata,
            @JsonProperty("unavailable_broker_ids") List<Integer> unavailable,
            List<StrayLog> data) {}

    record StrayRemoval(
            String kind,
            @JsonProperty("dry_run") boolean dryRun,
            StrayLog log,
            @JsonProperty("plan_id") String planId) {}

    /**
     * @param createdPartitions the partition count of the topic if it was created, otherwise 0
     */
    record StrayAdoption(
            String kind,
            @JsonProperty("dry_run") boolean dryRun,
            @JsonProperty("topic_name") String topic,
            @JsonProperty("created_partitions_count") int createdPartitions,
            List<AdoptedLog> data,
            @JsonProperty("plan_id") String planId) {}

    /**
     * @param endOffset null in a dry run
     */
    record AdoptedLog(
            @JsonProperty("broker_id") int brokerId,
            String path,
            @JsonProperty("partition_id") int partition,
            @JsonProperty("log_end_offset") @Nullable Long endOffset) {}
}
