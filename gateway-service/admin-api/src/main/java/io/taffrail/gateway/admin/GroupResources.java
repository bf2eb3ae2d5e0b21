package io.taffrail.gateway.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.admin.Resources.Link;
import io.taffrail.gateway.admin.Resources.Metadata;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The v3 API's resources for consumer groups. */
final class GroupResources {

    private GroupResources() {}

    /** A consumer group. */
    record ConsumerGroup(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("consumer_group_id") String consumerGroupId,
            @JsonProperty("is_simple") boolean isSimple,
            @JsonProperty("partition_assignor") String partitionAssignor,
            String state,
            String type,
            @JsonProperty("is_mixed_consumer_group") boolean isMixedConsumerGroup,
            @Nullable Link coordinator,
            Link consumers,
            @JsonProperty("lag_summary") Link lagSummary) {}

    /** A group member. */
    record Consumer(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("consumer_group_id") String consumerGroupId,
            @JsonProperty("consumer_id") String consumerId,
            @JsonProperty("instance_id") @Nullable String instanceId,
            @JsonProperty("client_id") String clientId,
            Link assignments) {}

    /** A partition that is assigned to a member. */
    record ConsumerAssignment(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("consumer_group_id") String consumerGroupId,
            @JsonProperty("consumer_id") String consumerId,
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            Link partition,
            Link lag) {}

    /**
     * The group's lag in a partition. The fields between {@code lag} and the consumer are not in
     * Confluent's API.
     *
     * @param currentOffset the next record to read; the log start offset if nothing was committed
     * @param lag the records left to read; the whole log if nothing was committed
     * @param lagSeconds the age of the first unread record; 0 if there is none, null if unknown
     * @param committedOffset null if nothing was committed
     * @param lostOffsets the number of offsets that were deleted before the group read them
     */
    record ConsumerLag(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("consumer_group_id") String consumerGroupId,
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("current_offset") long currentOffset,
            @JsonProperty("log_end_offset") long logEndOffset,
            long lag,
            @JsonProperty("lag_seconds") @Nullable Double lagSeconds,
            @JsonProperty("committed_offset") @Nullable Long committedOffset,
            @JsonProperty("log_start_offset") long logStartOffset,
            @JsonProperty("lost_offsets") long lostOffsets,
            @JsonProperty("consumer_id") String consumerId,
            @JsonProperty("instance_id") @Nullable String instanceId,
            @JsonProperty("client_id") String clientId) {}

    /**
     * The group's maximum lag.
     *
     * @param maxLagSeconds the maximum over all partitions, or null if unknown; not in Confluent's
     *     API
     */
    record ConsumerGroupLagSummary(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("consumer_group_id") String consumerGroupId,
            @JsonProperty("max_lag_consumer_id") String maxLagConsumerId,
            @JsonProperty("max_lag_instance_id") @Nullable String maxLagInstanceId,
            @JsonProperty("max_lag_client_id") String maxLagClientId,
            @JsonProperty("max_lag_topic_name") String maxLagTopicName,
            @JsonProperty("max_lag_partition_id") int maxLagPartitionId,
            @JsonProperty("max_lag") long maxLag,
            @JsonProperty("max_lag_seconds") @Nullable Double maxLagSeconds,
            @JsonProperty("total_lag") long totalLag,
            @JsonProperty("max_lag_consumer") Link maxLagConsumer,
            @JsonProperty("max_lag_partition") Link maxLagPartition) {}

    /**
     * The result of an offset reset or of its dry run.
     *
     * @param dryRun whether nothing was changed
     * @param totalLagBefore the records that were left to read in these partitions
     * @param position the planned offsets as a token; null if no partition is selected
     */
    record OffsetReset(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("consumer_group_id") String consumerGroupId,
            @JsonProperty("dry_run") boolean dryRun,
            @JsonProperty("total_lag_before") long totalLagBefore,
            @JsonProperty("total_lag_after") long totalLagAfter,
            List<OffsetChange> data,
            @Nullable String position,
            @JsonProperty("plan_id") String planId) {}

    /**
     * The offset change of one partition.
     *
     * @param before the previously committed offset, or null
     * @param isClamped whether the requested offset is outside the log, so that the nearest one was
     *     used; {@code note} has the details
     */
    record OffsetChange(
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            @Nullable Long before,
            long after,
            @JsonProperty("log_start_offset") long logStartOffset,
            @JsonProperty("log_end_offset") long logEndOffset,
            @JsonProperty("lag_before") long lagBefore,
            @JsonProperty("lag_after") long lagAfter,
            @JsonProperty("is_clamped") boolean isClamped,
            @Nullable String note) {}
}
