package io.taffrail.gateway.rest.v3;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.plan.Position;
import io.taffrail.plan.PurgePlan;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonDeserialize;

/** What version 3 is asked with. Clients send null for what they leave out, so all may be null. */
final class Requests {

    private Requests() {}

    /** The partition that those two name; each must be given. */
    static TopicPartition partition(@Nullable String topic, @Nullable Integer partition) {
        if (topic == null || partition == null) {
            throw Cluster.invalid("Each partition requires both topic_name and partition_id.");
        }
        return new TopicPartition(topic, partition);
    }

    /** A topic to create, or only to check whether it could be. */
    record NewTopic(
            @JsonProperty("topic_name") @Nullable String topicName,
            @JsonProperty("partitions_count") @Nullable Integer partitionsCount,
            @JsonProperty("replication_factor") @Nullable Integer replicationFactor,
            @JsonProperty("replicas_assignments") @JsonDeserialize(using = AssignmentsReader.class)
                    @Nullable Map<Integer, List<Integer>> replicasAssignments,
            @Nullable List<NamedValue> configs,
            @JsonProperty("validate_only") @Nullable Boolean validateOnly) {}

    /** The brokers of one partition, the preferred leader first. */
    record Assignment(
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("broker_ids") List<Integer> brokerIds) {}

    /** The number of partitions that a topic is to have. */
    record TopicChange(@JsonProperty("partitions_count") @Nullable Integer partitionsCount) {}

    /** A setting and its value. */
    record NamedValue(@Nullable String name, @Nullable String value) {}

    /** A setting's new value. */
    record Value(@Nullable String value) {}

    /** Several changes that are made together or not at all, or are only checked. */
    record Alterations(
            @Nullable List<Alteration> data,
            @JsonProperty("validate_only") @Nullable Boolean validateOnly) {

        boolean isOnlyChecked() {
            return Boolean.TRUE.equals(validateOnly);
        }
    }

    /** Changes of the settings of several topics, each topic by itself. */
    record TopicsAlterations(
            @Nullable List<TopicAlterations> data,
            @JsonProperty("validate_only") @Nullable Boolean validateOnly) {}

    /** The changes of one topic. */
    record TopicAlterations(
            @JsonProperty("topic_name") @Nullable String topicName,
            @Nullable List<Alteration> configs) {}

    /**
     * Other replicas for one partition.
     *
     * @param replicas the brokers, the preferred leader first
     * @param allowReplicationFactorChange whether there may be more or fewer than before; true by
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

    /** The brokers that a partition is to have, or null to go back to those that it had. */
    record Reassignment(
            @JsonProperty("topic_name") @Nullable String topicName,
            @JsonProperty("partition_id") @Nullable Integer partitionId,
            @Nullable List<Integer> replicas) {}

    /** PREFERRED or UNCLEAN, for some partitions or, without any, for all. */
    record Election(
            @JsonProperty("election_type") @Nullable String electionType,
            @Nullable List<PartitionName> partitions) {}

    /** A controller that is to vote, and where it listens for the others. */
    record Voter(
            @JsonProperty("controller_id") @Nullable Integer controllerId,
            @Nullable String host,
            @Nullable Integer port) {}

    /**
     * Where a group is to go on.
     *
     * @param to in one word, as {@link Position} has them; a number is an offset
     * @param topics all partitions of these
     * @param partitions these, beside those of the topics; without both fields the reset is about
     *     all that the group has committed, or about those that the word names
     */
    record OffsetReset(
            @Nullable String to,
            @Nullable List<String> topics,
            @Nullable List<PartitionName> partitions) {}

    /**
     * Which records of a topic are to go.
     *
     * @param before the first that stays, in one word, as {@link PurgePlan} reads it
     * @param partitions only of these; if absent, of all that the word is about
     */
    record RecordDeletion(@Nullable String before, @Nullable List<Integer> partitions) {}

    /** Several ACLs to create. */
    record NewAcls(@Nullable List<AclWords> data) {}

    /** What a user signs in with. */
    record NewPassword(@Nullable String password) {

        /** Without it, since it does not belong into logs. */
        @Override
        public String toString() {
            return "a new password";
        }
    }

    /**
     * A key for a program.
     *
     * @param userName as whom it signs in; the caller without one
     * @param expiresAt in ISO 8601; null for a key that does not end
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

    /** SET (the default) or DELETE, which goes back to the default value. */
    record Alteration(@Nullable String name, @Nullable String value, @Nullable String operation) {}
}
