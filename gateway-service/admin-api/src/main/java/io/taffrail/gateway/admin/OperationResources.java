package io.taffrail.gateway.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.admin.Resources.Link;
import io.taffrail.gateway.admin.Resources.Metadata;
import io.taffrail.gateway.definition.TopicChange.Difference;
import io.taffrail.plan.Effect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The resources for cluster operations. Reassignments match Confluent's API. The others have no
 * counterpart there, and follow its conventions.
 */
final class OperationResources {

    private OperationResources() {}

    /** A partition reassignment in progress. */
    record Reassignment(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("adding_replicas") List<Integer> addingReplicas,
            @JsonProperty("removing_replicas") List<Integer> removingReplicas,
            Link replicas) {}

    /**
     * The result for one partition of a multi-partition request.
     *
     * @param errorCode 200 on success
     * @param message null on success
     */
    record PartitionResult(
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("error_code") int errorCode,
            @Nullable String message) {}

    /**
     * The result of a record deletion or of its dry run.
     *
     * @param dryRun whether nothing was deleted
     * @param recordsCount the number of deleted offsets in all partitions
     * @param position the planned offsets as a token; null if no partition is selected
     * @param effects for a dry run, the topic's consumers
     */
    record RecordDeletion(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("dry_run") boolean dryRun,
            @JsonProperty("records_count") long recordsCount,
            List<DeletedRecords> data,
            @Nullable String position,
            @JsonProperty("plan_id") String planId,
            List<PlanEffect> effects) {}

    /** An {@link Effect} of a dry run. */
    record PlanEffect(String text, @JsonProperty("is_loss") boolean isLoss) {}

    /**
     * The deletion in one partition.
     *
     * @param logStartOffset the log start offset before the deletion
     * @param newStartOffset the log start offset afterwards
     */
    record DeletedRecords(
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("log_start_offset") long logStartOffset,
            @JsonProperty("log_end_offset") long logEndOffset,
            @JsonProperty("new_start_offset") long newStartOffset,
            @JsonProperty("records_count") long recordsCount) {}

    /**
     * The result of an import of topic definitions or of its dry run.
     *
     * @param dryRun whether nothing was changed
     * @param unchangedCount the number of topics that already match the file
     */
    record TopicImport(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("dry_run") boolean dryRun,
            @JsonProperty("created_count") int createdCount,
            @JsonProperty("changed_count") int changedCount,
            @JsonProperty("unchanged_count") int unchangedCount,
            List<ImportedTopic> data,
            @JsonProperty("plan_id") String planId) {}

    /**
     * The changes to one topic.
     *
     * @param mayDeleteRecords whether retention or compaction keeps less than before
     */
    record ImportedTopic(
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("is_new") boolean isNew,
            @JsonProperty("may_delete_records") boolean mayDeleteRecords,
            List<Difference> changes,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String warning) {}

    /**
     * The progress of a broker's drain.
     *
     * @param isDrained whether it no longer leads any partition
     * @param leadersCount the partitions that it leads, because no other in-sync replica is alive
     * @param replicasCount the partitions that it has a replica of; a drain does not move them
     */
    record Drain(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("broker_id") int brokerId,
            @JsonProperty("is_draining") boolean isDraining,
            @JsonProperty("is_drained") boolean isDrained,
            @JsonProperty("leaders_count") int leadersCount,
            @JsonProperty("replicas_count") int replicasCount) {}

    /**
     * The controller quorum.
     *
     * @param committedIndex the last entry that a majority has
     */
    record Quorum(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("leader_id") int leaderId,
            @JsonProperty("leader_epoch") int leaderEpoch,
            @JsonProperty("committed_index") long committedIndex,
            List<Voter> voters) {}

    /**
     * A voting controller.
     *
     * @param lastIndex the last entry that it is known to have; null if unknown to the leader
     * @param lag the number of committed entries that it lacks; null if unknown to the leader
     */
    record Voter(
            @JsonProperty("controller_id") int controllerId,
            @Nullable String host,
            @Nullable Integer port,
            @JsonProperty("is_leader") boolean isLeader,
            @JsonProperty("last_index") @Nullable Long lastIndex,
            @Nullable Long lag) {}
}
