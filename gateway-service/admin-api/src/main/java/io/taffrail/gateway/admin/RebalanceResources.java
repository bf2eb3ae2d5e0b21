package io.taffrail.gateway.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The requests and responses with which a cluster is resized. */
final class RebalanceResources {

    private RebalanceResources() {}

    /**
     * @param replicationFactor raises topics that have fewer replicas; without {@code topics}, also
     *     the cluster's defaults
     * @param minInSync the cluster's {@code min.insync.replicas} once the replicas are in sync
     * @param topics the topics whose replicas may move; null for all
     * @param throttle also applies to later rebalances
     */
    record RebalanceRequest(
            @JsonProperty("replication_factor") @Nullable Integer replicationFactor,
            @JsonProperty("min_insync_replicas") @Nullable Integer minInSync,
            @Nullable List<String> topics,
            @JsonProperty("throttle_bytes_per_second") @Nullable Long throttle)
            implements StrictRequest {

        static final RebalanceRequest DEFAULT = new RebalanceRequest(null, null, null, null);
    }

    /**
     * @param seconds the shortest time in which the throttle lets the busiest broker copy its share
     * @param configs the cluster defaults that change
     */
    record PlannedRebalance(
            String kind,
            @JsonProperty("dry_run") boolean dryRun,
            @JsonProperty("plan_id") String planId,
            long bytes,
            @JsonProperty("throttle_bytes_per_second") long throttle,
            @JsonProperty("estimated_seconds") long seconds,
            List<BrokerLoad> brokers,
            List<ReplicaMove> moves,
            Map<String, String> configs,
            List<String> warnings) {}

    record BrokerLoad(
            @JsonProperty("broker_id") int brokerId, ReplicaLoad before, ReplicaLoad after) {}

    /**
     * @param leaders partitions whose preferred leader the broker is
     */
    record ReplicaLoad(int replicas, int leaders, long bytes) {

        static final ReplicaLoad NONE = new ReplicaLoad(0, 0, 0);

        ReplicaLoad plus(ReplicaLoad other) {
            return new ReplicaLoad(
                    replicas + other.replicas, leaders + other.leaders, bytes + other.bytes);
        }
    }

    record ReplicaMove(
            @JsonProperty("topic_name") String topicName,
            @JsonProperty("partition_id") int partitionId,
            List<Integer> before,
            List<Integer> after,
            long bytes) {}

    /**
     * @param partitions as planned; 0 for reassignments that no rebalance has started
     * @param bytesRemaining null while a broker's log sizes are unknown
     * @param secondsRemaining null if the remaining bytes are unknown
     * @param waitingFor brokers that are down and that a move needs
     */
    record RebalanceProgress(
            String kind,
            @JsonProperty("is_in_progress") boolean isInProgress,
            @JsonProperty("partitions_count") int partitions,
            @JsonProperty("partitions_remaining") int partitionsRemaining,
            long bytes,
            @JsonProperty("bytes_remaining") @Nullable Long bytesRemaining,
            @JsonProperty("seconds_remaining") @Nullable Long secondsRemaining,
            @JsonProperty("throttle_bytes_per_second") long throttle,
            @JsonProperty("waiting_for_broker_ids") List<Integer> waitingFor,
            @JsonProperty("decommissioning_broker_ids") List<Integer> decommissioning) {}

    /**
     * @param risks why the loss of one node would interrupt the cluster or lose records
     */
    record FaultTolerance(
            String kind,
            @JsonProperty("survives_node_loss") boolean survivesNodeLoss,
            List<Risk> risks) {}

    record Risk(String problem, String remedy) {}

    /**
     * @param port of the new controller's quorum listener
     * @param kafkaPort the new node's advertised port; null or 0 if it is not known yet
     */
    record JoinRequest(
            @Nullable String host,
            @Nullable Integer port,
            @JsonProperty("kafka_port") @Nullable Integer kafkaPort,
            @Nullable Map<String, String> settings,
            @JsonProperty("validate_only") @Nullable Boolean validateOnly)
            implements StrictRequest {}

    /**
     * @param isReplacement whether the node takes the ids of a lost node at the same address
     * @param protections those that the node must enable: authentication, authorization
     * @param peers all controllers including the new one, as {@code id@host:port}
     * @param brokers the live brokers, as {@code host:port}
     * @param files the files of {@code taffrail secure} by their path in the data directory, if the
     *     cluster has them
     */
    record Admission(
            String kind,
            @JsonProperty("cluster_id") String clusterId,
            @JsonProperty("controller_id") int controllerId,
            @JsonProperty("broker_id") int brokerId,
            @JsonProperty("gateway_id") int gatewayId,
            @JsonProperty("is_replacement") boolean isReplacement,
            @JsonProperty("requires_node_secret") boolean requiresNodeSecret,
            List<String> protections,
            List<String> peers,
            List<String> brokers,
            Map<String, String> files) {}
}
