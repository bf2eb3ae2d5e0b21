package io.taffrail.gateway.rest.v3;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.definition.TopicChange.Difference;
import io.taffrail.gateway.rest.v3.Resources.Link;
import io.taffrail.gateway.rest.v3.Resources.Metadata;
import io.taffrail.plan.Effect;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What operators' requests are answered with. Reassignments are as Confluent has them; the others
 * have no model there, and follow its form.
 */
final class OperationResources {

    private OperationResources() {}

    /** A partition on its way to other replicas. */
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
     * What became of one partition of several.
     *
     * @param errorCode 200 when it was done
     * @param message null when it was done
     */
    record PartitionResult(
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("error_code") int errorCode,
            @Nullable String message) {}

    /**
     * What a deletion of a topic's records has done, or would do.
     *
     * @param dryRun whether nothing was deleted
     * @param recordsCount how many go in all partitions, counted as offsets
     * @param position the planned offsets as a token; null if no partition is selected
     * @param effects of a dry run: the readers of the topic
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
     * One partition's.
     *
     * @param logStartOffset where its log began before
     * @param newStartOffset where it begins afterwards
     */
    record DeletedRecords(
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("log_start_offset") long logStartOffset,
            @JsonProperty("log_end_offset") long logEndOffset,
            @JsonProperty("new_start_offset") long newStartOffset,
            @JsonProperty("records_count") long recordsCount) {}

    /**
     * What an import of topic definitions has changed, or would change.
     *
     * @param dryRun whether nothing was changed
     * @param unchangedCount topics that are as the file says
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
     * One topic's.
     *
     * @param mayDeleteRecords whether retention or compaction keeps less than before
     */
    record ImportedTopic(
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("is_new") boolean isNew,
            @JsonProperty("may_delete_records") boolean mayDeleteRecords,
            List<Difference> changes) {}

    /**
     * How far the drain of a broker is.
     *
     * @param isDrained whether it leads nothing any more
     * @param leadersCount partitions that it leads, because no other in-sync replica is alive
     * @param replicasCount partitions that it has a copy of; a drain leaves them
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
     * The controllers and their log.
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
     * A controller that votes.
     *
     * @param lastIndex the last entry that it is known to have; null while the leader does not know
     * @param lag how many committed entries it lacks; null while the leader does not know
     */
    record Voter(
            @JsonProperty("controller_id") int controllerId,
            @Nullable String host,
            @Nullable Integer port,
            @JsonProperty("is_leader") boolean isLeader,
            @JsonProperty("last_index") @Nullable Long lastIndex,
            @Nullable Long lag) {}
}
