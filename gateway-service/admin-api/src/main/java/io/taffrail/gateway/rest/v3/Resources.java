package io.taffrail.gateway.rest.v3;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.kernel.access.Operation;
import io.taffrail.protocol.wire.BrokerCompaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The answers of version 3, each with its kind, its address and its resource name. */
final class Resources {

    private Resources() {}

    /** Where the resource is, and what it is called whatever the address. */
    record Metadata(String self, @JsonProperty("resource_name") @Nullable String resourceName) {}

    /** The address of the list; {@code next} is always null, since lists are complete. */
    record ListMetadata(String self, @Nullable String next) {}

    /** Another resource's address. */
    record Link(String related) {}

    /** Several resources of one kind. */
    record Listing<T>(String kind, ListMetadata metadata, List<T> data) {}

    /**
     * The cluster, and where its parts are.
     *
     * @param authorizedOperations what the caller may do with it, which is not in Confluent's API;
     *     empty unless it is asked for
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

    /** A broker that is alive. */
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
     * @param authorizedOperations what the caller may do with it; empty unless it is asked for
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
     * A partition; without a leader while none is elected.
     *
     * @param compaction only of a topic that is compacted, while the leader tells it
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
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Compaction compaction) {}

    /**
     * How far the leader's log is compacted. What is written now is not counted.
     *
     * @param dirtyRatio the part that is not compacted, from 0 to 1
     * @param compactedMs when it was compacted last, in milliseconds since 1970; null for never
     * @param savedBytes what compaction has taken off this log
     * @param failure why it cannot be compacted now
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

    /** A partition's copy on one broker. */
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

    /** A setting of a topic, as it holds now. */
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
     * A setting of one broker, as it holds there; a sensitive one has no value here. The last three
     * are not in Confluent's API, and null for a setting that only a broker of another build knows.
     *
     * @param type as in {@code ConfigType}
     * @param documentation a sentence for people
     * @param hasEffect whether Taffrail does anything with it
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

    /** The topics of several whose settings were not changed, and why. */
    record TopicFailures(List<TopicFailure> failures) {}

    /** Why a topic's settings were not changed. */
    record TopicFailure(
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("error_code") int errorCode,
            String message) {}

    /** A setting that all brokers were given. */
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

    /** Where a partition begins and ends; an end that was not asked for is null. */
    record PartitionOffsets(
            String kind,
            Metadata metadata,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            @JsonProperty("earliest_offset") @Nullable Long earliestOffset,
            @JsonProperty("latest_offset") @Nullable Long latestOffset) {}

    /** A place that has a value for a setting; the first one holds. */
    record Synonym(String name, String value, String source) {}
}
