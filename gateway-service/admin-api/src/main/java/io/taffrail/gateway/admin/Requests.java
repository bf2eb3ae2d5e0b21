package io.taffrail.gateway.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.plan.Position;
import io.taffrail.plan.PurgePlan;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonDeserialize;

/**
 * The request bodies of the v3 API. Clients send null for omitted fields, so every field is
 * nullable.
 */
final class Requests {

    private Requests() {}

    /** The partition with this topic and number, both of which are required. */
    static TopicPartition partition(@Nullable String topic, @Nullable Integer partition) {
        if (topic == null || partition == null) {
            throw Cluster.invalid("Each partition requires both topic_name and partition_id.");
        }
        return new TopicPartition(topic, partition);
    }

    /** A topic to create, or only to validate. */
    record NewTopic(
            @JsonProperty("topic_name") @Nullable String topicName,
            @JsonProperty("partitions_count") @Nullable Integer partitionsCount,
            @JsonProperty("replication_factor") @Nullable Integer replicationFactor,
            @JsonProperty("replicas_assignments") @JsonDeserialize(using = AssignmentsReader.class)
                    @Nullable Map<Integer, List<Integer>> replicasAssignments,
            @Nullable List<NamedValue> configs,
            @JsonProperty("validate_only") @Nullable Boolean validateOnly) {}

    /** The replicas of one partition, the preferred leader first. */
    record Assignment(
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("broker_ids") List<Integer> brokerIds) {}

    /** A topic's new partition count. */
    record TopicChange(@JsonProperty("partitions_count") @Nullable Integer partitionsCount) {}

    /** A setting and its value. */
    record NamedValue(@Nullable String name, @Nullable String value) {}

    /** A setting's new value. */
    record Value(@Nullable String value) {}

    /** Several changes that are applied atomically, or only validated. */
    record Alterations(
            @Nullable List<Alteration> data,
            @JsonProperty("validate_only") @Nullable Boolean validateOnly) {

        boolean validatesOnly() {
            return Boolean.TRUE.equals(validateOnly);
        }
    }

    /** Changes to the settings of several topics, each applied independently. */
    record TopicsAlterations(
            @Nullable List<TopicAlterations> data,
            @JsonProperty("validate_only") @Nullable Boolean validateOnly) {}

    /** The changes of one topic. */
    record TopicAlterations(
            @JsonProperty("topic_name") @Nullable String topicName,
            @Nullable List<Alteration> configs) {}

    /**
     * The new replicas of one partition.
     *
     * @param replicas the brokers, the preferred leader first
     * @param allowReplicationFactorChange whether the number of replicas may change; true by
     *     default
     */
    record Replicas(
            @Nullable List<Integer> replicas,
            @JsonProperty("allow_replication_factor_change")
                    @Nullable Boolean allowReplicationFactorChange) {

        boolean mayResize() {
            return !Boolean.FALSE.equals(allowReplicationFactorChange);
        }
    }

    /** Reassignments of many partitions. */
    record Reassignments(
            @Nullable List<Reassignment> data,
            @JsonProperty("allow_replication_factor_change")
                    @Nullable Boolean allowReplicationFactorChange) {

        boolean mayResize() {
            return !Boolean.FALSE.equals(allowReplicationFactorChange);
        }
    }

    /** A partition's target replicas, or null to cancel its reassignment. */
    record Reassignment(
            @JsonProperty("topic_name") @Nullable String topicName,
            @JsonProperty("partition_id") @Nullable Integer partitionId,
            @Nullable List<Integer> replicas) {}

    /**
     * A PREFERRED or UNCLEAN election for the listed partitions, or for all if the list is absent.
     */
    record Election(
            @JsonProperty("election_type") @Nullable String electionType,
            @Nullable List<PartitionName> partitions) {}

    /** A controller to add as a voter, and the address of its quorum listener. */
    record Voter(
            @JsonProperty("controller_id") @Nullable Integer controllerId,
            @Nullable String host,
            @Nullable Integer port) {}

    /**
     * A group's new position.
     *
     * @param to a {@link Position} expression; a number is an offset
     * @param topics selects all partitions of these topics
     * @param partitions selects additional partitions; without both fields, the reset covers all of
     *     the group's committed offsets, or the partitions that the expression names
     */
    record OffsetReset(
            @Nullable String to,
            @Nullable List<String> topics,
            @Nullable List<PartitionName> partitions) {}

    /**
     * The records of a topic to delete.
     *
     * @param before the first record to keep, in the syntax of {@link PurgePlan}
     * @param partitions restricts the deletion to these; if absent, all partitions that the
     *     expression covers
     */
    record RecordDeletion(@Nullable String before, @Nullable List<Integer> partitions) {}

    /** Several ACLs to create. */
    record NewAcls(@Nullable List<AclWords> data) {}

    /** A user's new password. */
    record NewPassword(@Nullable String password) {

        /** Omits the password, which must not be logged. */
        @Override
        public String toString() {
            return "a new password";
        }
    }

    /**
     * A new API key.
     *
     * @param userName the user that it authenticates as; defaults to the caller
     * @param expiresAt in ISO 8601; null for a key that never expires
     */
    record NewApiKey(
            @JsonProperty("user_name") @Nullable String userName,
            @JsonProperty("expires_at") @Nullable String expiresAt,
            @Nullable String label) {}

    /** A change of the caller's own password. */
    record OwnPassword(
            @JsonProperty("current_password") @Nullable String currentPassword,
            @Nullable String password) {

        @Override
        public String toString() {
            return "OwnPassword";
        }
    }

    /** Quotas of a user, a client id, both together, or an address. */
    record QuotaChange(
            @Nullable String user,
            @JsonProperty("client_id") @Nullable String clientId,
            @Nullable String ip,
            @JsonSetter(contentNulls = Nulls.SET) @Nullable Map<String, @Nullable Double> quotas) {}

    /** A partition's name. */
    record PartitionName(
            @JsonProperty("topic_name") @Nullable String topicName,
            @JsonProperty("partition_id") @Nullable Integer partitionId) {}

    /** A change of one setting: SET (the default), or DELETE, which restores the default value. */
    record Alteration(@Nullable String name, @Nullable String value, @Nullable String operation) {}
}
