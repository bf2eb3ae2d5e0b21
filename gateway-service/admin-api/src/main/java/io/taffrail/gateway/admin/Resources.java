package io.taffrail.gateway.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.kernel.access.Operation;
import io.taffrail.protocol.wire.BrokerCompaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies of the v3 API, each with its kind, URL and resource name. */
final class Resources {

    private Resources() {}

    /** A resource's URL, and its resource name, which does not depend on the URL. */
    record Metadata(String self, @JsonProperty("resource_name") @Nullable String resourceName) {}

    /** The URL of a list. {@code next} is always null, because lists are not paged. */
    record ListMetadata(String self, @Nullable String next) {}

    /** The URL of a related resource. */
    record Link(String related) {}

    /** Several resources of one kind. */
    record Listing<T>(String kind, ListMetadata metadata, List<T> data) {}

    /**
     * The cluster, with links to its resources.
     *
     * @param authorizedOperations the operations that the caller may perform on it; empty unless
     *     requested, and not in Confluent's API
     */
    record Cluster(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @Nullable Link controller,
            Link acls,
            Link brokers,
            @JsonProperty("broker_configs") Link brokerConfigs,
            @JsonProperty("consumer_groups") Link consumerGroups,
            Link topics,
            @JsonProperty("partition_reassignments") Link partitionReassignments,
            @JsonProperty("authorized_operations") List<Operation> authorizedOperations) {}

    /** A live broker. */
    record Broker(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("broker_id") int brokerId,
            @Nullable String host,
            @Nullable Integer port,
            @Nullable String rack,
            Link configs,
            @JsonProperty("partition_replicas") Link partitionReplicas) {}

    /**
     * A topic.
     *
     * @param authorizedOperations the operations that the caller may perform on it; empty unless
     *     requested
     */
    record Topic(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("is_internal") boolean isInternal,
            @JsonProperty("replication_factor") int replicationFactor,
            @JsonProperty("partitions_count") int partitionsCount,
            Link partitions,
            Link configs,
            @JsonProperty("partition_reassignments") Link partitionReassignments,
            @JsonProperty("authorized_operations") List<Operation> authorizedOperations) {}

    /**
     * A partition. Its leader is null while none is elected.
     *
     * @param compaction present only for a compacted topic whose leader reports it
     * @param tiers present only for a tiered topic
     */
    record Partition(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            @Nullable Link leader,
            Link replicas,
            Link reassignment,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Compaction compaction,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Tiers tiers) {}

    /**
     * The sizes of a tiered partition. Records that are in both tiers count in both.
     *
     * @param localBytes on the leader's disk; null if the leader does not respond
     * @param remoteEndOffset the offset after the last uploaded record; null if there is none
     */
    record Tiers(
            @JsonProperty("local_bytes") @Nullable Long localBytes,
            @JsonProperty("remote_bytes") long remoteBytes,
            @JsonProperty("remote_end_offset") @Nullable Long remoteEndOffset) {}

    /**
     * The compaction progress of the leader's log, excluding the active segment.
     *
     * @param dirtyRatio the uncompacted fraction, from 0 to 1
     * @param compactedMs the time of the last compaction, in epoch milliseconds; null if there was
     *     none
     * @param savedBytes the bytes that compaction has removed from this log
     * @param failure why the log currently cannot be compacted
     */
    record Compaction(
            @JsonProperty("clean_offset") long cleanOffset,
            @JsonProperty("clean_bytes") long cleanBytes,
            @JsonProperty("dirty_bytes") long dirtyBytes,
            @JsonProperty("dirty_ratio") double dirtyRatio,
            @JsonProperty("compacted_ms") @Nullable Long compactedMs,
            @JsonProperty("saved_bytes") long savedBytes,
            @Nullable String failure) {

        static @Nullable Compaction of(BrokerCompaction.@Nullable Log log) {
            return log == null
                    ? null
                    : new Compaction(
                            log.cleanOffset(),
                            log.cleanBytes(),
                            log.dirtyBytes(),
                            Math.round(log.dirtyRatio() * 1000) / 1000.0,
                            log.compactedMs() < 0 ? null : log.compactedMs(),
                            log.savedBytes(),
                            log.failure());
        }
    }

    /** A partition's replica on one broker. */
    record Replica(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("broker_id") int brokerId,
            @JsonProperty("is_leader") boolean isLeader,
            @JsonProperty("is_in_sync") boolean isInSync,
            Link broker) {}

    /** The effective value of a topic setting. */
    record TopicConfig(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("topic_name") String topicName,
            String name,
            String value,
            @JsonProperty("is_default") boolean isDefault,
            @JsonProperty("is_read_only") boolean isReadOnly,
            @JsonProperty("is_sensitive") boolean isSensitive,
            String source,
            List<Synonym> synonyms) {}

    /**
     * The effective value of a setting on one broker, omitted if it is sensitive. The last three
     * fields are not in Confluent's API, and are null for a setting that only another release
     * knows.
     *
     * @param type as in {@code ConfigType}
     * @param documentation a one-sentence description
     * @param hasEffect whether Taffrail uses the setting
     */
    record BrokerConfig(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("broker_id") int brokerId,
            String name,
            @Nullable String value,
            @JsonProperty("is_default") boolean isDefault,
            @JsonProperty("is_read_only") boolean isReadOnly,
            @JsonProperty("is_sensitive") boolean isSensitive,
            String source,
            List<Synonym> synonyms,
            @Nullable String type,
            @Nullable String documentation,
            @JsonProperty("has_effect") @Nullable Boolean hasEffect) {}

    /** The topics of a multi-topic request whose settings were not changed. */
    record TopicFailures(List<TopicFailure> failures) {}

    /** Why a topic's settings were not changed. */
    record TopicFailure(
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("error_code") int errorCode,
            String message) {}

    /** A dynamic setting for all brokers. */
    record ClusterConfig(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("config_type") String configType,
            String name,
            String value,
            @JsonProperty("is_default") boolean isDefault,
            @JsonProperty("is_read_only") boolean isReadOnly,
            @JsonProperty("is_sensitive") boolean isSensitive,
            String source,
            List<Synonym> synonyms) {}

    /** A partition's start and end offsets. An offset that was not requested is null. */
    record PartitionOffsets(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("earliest_offset") @Nullable Long earliestOffset,
            @JsonProperty("latest_offset") @Nullable Long latestOffset) {}

    /** One source of a setting's value. The first in a list takes effect. */
    record Synonym(String name, String value, String source) {}
}
