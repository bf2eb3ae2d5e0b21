package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.ALTER;
import static io.taffrail.kernel.access.Operation.ALTER_CONFIGS;
import static io.taffrail.kernel.access.Operation.CLUSTER_ACTION;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.DESCRIBE_CONFIGS;
import static io.taffrail.kernel.access.Operation.READ;
import static io.taffrail.protocol.access.WholeRequestRules.ALLOW_ALL;
import static io.taffrail.protocol.access.WholeRequestRules.cluster;
import static io.taffrail.protocol.access.WholeRequestRules.clusterOrClose;
import static io.taffrail.protocol.access.WholeRequestRules.group;

import io.taffrail.kernel.access.Operation;
import io.taffrail.protocol.wire.Api;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.ChangeApiKeyResponse;
import io.taffrail.protocol.wire.ExportMetadataResponse;
import io.taffrail.protocol.wire.FollowMetadataResponse;
import io.taffrail.protocol.wire.KeyedWriteResponse;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The authorization rule of each API. The rules follow the table "Operations and Resources on
 * Protocols" in Kafka's documentation, and Apache Kafka's behaviour where the table is incomplete.
 */
final class ApiRules {

    private static final Map<Short, ApiRule> BY_KEY = rules();

    private ApiRules() {}

    static @Nullable ApiRule find(short key) {
        return BY_KEY.get(key);
    }

    /**
     * @throws IllegalStateException if the API has no rule, which would leave it unprotected
     */
    static ApiRule of(short key) {
        ApiRule rule = find(key);
        if (rule == null) {
            Api api = ApiCatalog.find(key);
            throw new IllegalStateException(
                    "no authorization rule for %s (API key %d): add one to ApiRules"
                            .formatted(api == null ? "it" : api.name(), key));
        }
        return rule;
    }

    private static Map<Short, ApiRule> rules() {
        var rules = new Table();
        // The client is not authenticated yet.
        rules.put(ApiKeys.API_VERSIONS, ALLOW_ALL);
        rules.put(ApiKeys.SASL_HANDSHAKE, ALLOW_ALL);
        rules.put(ApiKeys.SASL_AUTHENTICATE, ALLOW_ALL);

        rules.put(ApiKeys.PRODUCE, RecordRules::produce);
        // The handler authorizes each partition on each read, because fetch sessions outlive a
        // request.
        rules.put(ApiKeys.FETCH, ALLOW_ALL);
        rules.put(ApiKeys.LIST_OFFSETS, RecordRules::listOffsets);
        rules.put(ApiKeys.OFFSET_FOR_LEADER_EPOCH, RecordRules::offsetForLeaderEpoch);
        rules.put(ApiKeys.DELETE_RECORDS, RecordRules::deleteRecords);
        rules.put(ApiKeys.DESCRIBE_PRODUCERS, RecordRules::describeProducers);
        rules.put(ApiKeys.INIT_PRODUCER_ID, RecordRules::initProducerId);

        rules.put(ApiKeys.METADATA, MetadataRules::metadata);
        rules.put(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, MetadataRules::describeTopicPartitions);
        rules.put(ApiKeys.FIND_COORDINATOR, MetadataRules::findCoordinator);
        // Any client may list the nodes; the handler computes the authorized operations.
        rules.put(ApiKeys.DESCRIBE_CLUSTER, ALLOW_ALL);

        rules.put(
                ApiKeys.JOIN_GROUP,
                group(READ, JoinGroupRequestData.class, JoinGroupRequestData::groupId));
        rules.put(
                ApiKeys.SYNC_GROUP,
                group(READ, SyncGroupRequestData.class, SyncGroupRequestData::groupId));
        rules.put(
                ApiKeys.HEARTBEAT,
                group(READ, HeartbeatRequestData.class, HeartbeatRequestData::groupId));
        rules.put(
                ApiKeys.LEAVE_GROUP,
                group(READ, LeaveGroupRequestData.class, LeaveGroupRequestData::groupId));
        rules.put(ApiKeys.CONSUMER_GROUP_HEARTBEAT, GroupRules::heartbeat);
        rules.put(ApiKeys.CONSUMER_GROUP_DESCRIBE, GroupRules::describeConsumerGroups);
        rules.put(ApiKeys.STREAMS_GROUP_HEARTBEAT, StreamsGroupRules::heartbeat);
        rules.put(ApiKeys.STREAMS_GROUP_DESCRIBE, StreamsGroupRules::describe);
        // Their handlers check the topics, since sessions outlive a request.
        rules.put(
                ApiKeys.SHARE_FETCH,
                group(READ, ShareFetchRequestData.class, each -> String.valueOf(each.groupId())));
        rules.put(
                ApiKeys.SHARE_ACKNOWLEDGE,
                group(
                        READ,
                        ShareAcknowledgeRequestData.class,
                        each -> String.valueOf(each.groupId())));
        rules.put(ApiKeys.SHARE_GROUP_HEARTBEAT, GroupRules::shareHeartbeat);
        // These name several groups and topics, which their handlers check one by one.
        rules.put(ApiKeys.SHARE_GROUP_DESCRIBE, ALLOW_ALL);
        rules.put(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, ALLOW_ALL);
        rules.put(
                ApiKeys.ALTER_SHARE_GROUP_OFFSETS,
                group(
                        READ,
                        AlterShareGroupOffsetsRequestData.class,
                        AlterShareGroupOffsetsRequestData::groupId));
        rules.put(
                ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                group(
                        Operation.DELETE,
                        DeleteShareGroupOffsetsRequestData.class,
                        DeleteShareGroupOffsetsRequestData::groupId));
        rules.put(ApiKeys.LIST_GROUPS, GroupRules::list);
        rules.put(ApiKeys.DESCRIBE_GROUPS, GroupRules::describe);
        rules.put(ApiKeys.DELETE_GROUPS, GroupRules::delete);
        rules.put(ApiKeys.OFFSET_COMMIT, OffsetRules::commit);
        rules.put(ApiKeys.OFFSET_FETCH, OffsetRules::fetch);
        rules.put(ApiKeys.OFFSET_DELETE, OffsetRules::delete);

        rules.put(ApiKeys.ADD_PARTITIONS_TO_TXN, TransactionRules::addPartitions);
        rules.put(ApiKeys.ADD_OFFSETS_TO_TXN, TransactionRules::addOffsets);
        rules.put(ApiKeys.END_TXN, TransactionRules::end);
        rules.put(ApiKeys.TXN_OFFSET_COMMIT, TransactionRules::commitOffsets);
        rules.put(ApiKeys.WRITE_TXN_MARKERS, TransactionRules::writeMarkers);
        rules.put(ApiKeys.DESCRIBE_TRANSACTIONS, TransactionRules::describe);
        rules.put(ApiKeys.LIST_TRANSACTIONS, TransactionRules::list);

        rules.put(ApiKeys.CREATE_TOPICS, TopicAccessRules::create);
        rules.put(ApiKeys.DELETE_TOPICS, TopicAccessRules::delete);
        rules.put(ApiKeys.CREATE_PARTITIONS, TopicAccessRules::createPartitions);
        rules.put(ApiKeys.DESCRIBE_CONFIGS, ConfigAccessRules::describe);
        rules.put(ApiKeys.ALTER_CONFIGS, ConfigAccessRules::alter);
        rules.put(ApiKeys.INCREMENTAL_ALTER_CONFIGS, ConfigAccessRules::alterIncrementally);
        rules.put(ApiKeys.LIST_CONFIG_RESOURCES, cluster(DESCRIBE_CONFIGS));

        rules.put(ApiKeys.ELECT_LEADERS, cluster(ALTER));
        rules.put(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, cluster(ALTER));
        rules.put(ApiKeys.LIST_PARTITION_REASSIGNMENTS, cluster(DESCRIBE));
        rules.put(ApiKeys.DESCRIBE_LOG_DIRS, cluster(DESCRIBE));
        rules.put(ApiKeys.DESCRIBE_QUORUM, cluster(DESCRIBE));
        rules.put(ApiKeys.UNREGISTER_BROKER, cluster(ALTER));
        rules.put(ApiKeys.UNREGISTER_CONTROLLER, cluster(ALTER));
        rules.put(ApiKeys.UPDATE_FEATURES, cluster(ALTER));
        rules.put(ApiKeys.ADD_RAFT_VOTER, cluster(ALTER));
        rules.put(ApiKeys.REMOVE_RAFT_VOTER, cluster(ALTER));

        rules.put(ApiKeys.DESCRIBE_ACLS, cluster(DESCRIBE));
        rules.put(ApiKeys.CREATE_ACLS, cluster(ALTER));
        rules.put(ApiKeys.DELETE_ACLS, cluster(ALTER));
        rules.put(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, cluster(DESCRIBE));
        rules.put(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, ExtensionApiRules::changePasswords);
        rules.put(ApiKeys.DESCRIBE_CLIENT_QUOTAS, cluster(DESCRIBE_CONFIGS));
        rules.put(ApiKeys.ALTER_CLIENT_QUOTAS, cluster(ALTER_CONFIGS));

        // APIs between nodes.
        rules.put(ApiKeys.BROKER_REGISTRATION, cluster(CLUSTER_ACTION));
        rules.put(ApiKeys.BROKER_HEARTBEAT, cluster(CLUSTER_ACTION));
        rules.put(ApiKeys.ALTER_PARTITION, cluster(CLUSTER_ACTION));
        rules.put(ApiKeys.ALLOCATE_PRODUCER_IDS, cluster(CLUSTER_ACTION));
        rules.put(ApiKeys.ENVELOPE, cluster(CLUSTER_ACTION));
        rules.put(
                ApiCatalog.FOLLOW_METADATA, cluster(CLUSTER_ACTION, FollowMetadataResponse::error));
        rules.put(
                ApiCatalog.KEYED_WRITE,
                cluster(
                        CLUSTER_ACTION,
                        code ->
                                KeyedWriteResponse.error(
                                        code, Errors.CLUSTER_AUTHORIZATION_FAILED.message())));

        rules.put(ApiCatalog.END_OFFSETS, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.GATEWAY_NOTICES, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.QUEUE_COMMAND, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.QUEUE_STATE, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.HELD_RECORDS, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.CHANGED_TOPICS, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.QUEUE_PROBLEMS, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.REPORT_REPLICAS, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.CHANGE_TIERS, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.EXPIRED_OFFSETS, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.CHANGE_ERASURES, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.CHANGE_LOSSES, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.CHANGE_QUEUES, clusterOrClose(CLUSTER_ACTION));

        // Taffrail's own APIs. As with Kafka's DescribeLogDirs, information about nodes, logs and
        // the history is available to users who may describe the cluster or the topic.
        rules.put(ApiCatalog.HISTORY, ExtensionApiRules::history);
        rules.put(ApiCatalog.BROKER_COUNTERS, clusterOrClose(DESCRIBE));
        rules.put(ApiCatalog.DISK_ACTIVITIES, clusterOrClose(DESCRIBE));
        rules.put(ApiCatalog.BROKER_STATS, clusterOrClose(DESCRIBE));
        rules.put(ApiCatalog.BROKER_COMPACTION, ExtensionApiRules::brokerCompaction);
        rules.put(ApiCatalog.BROKER_TIERING, clusterOrClose(DESCRIBE));
        rules.put(ApiCatalog.REJECTED_WRITES, clusterOrClose(DESCRIBE));
        rules.put(ApiCatalog.GROUP_REBALANCES, clusterOrClose(DESCRIBE));
        rules.put(ApiCatalog.PARTITION_STATUS, ExtensionApiRules::partitionStatus);
        rules.put(ApiCatalog.CHANGE_API_KEY, ExtensionApiRules::changeApiKey);
        rules.put(ApiCatalog.CHANGE_ACCESS, clusterOrClose(CLUSTER_ACTION));
        rules.put(ApiCatalog.APPEND_IF, ExtensionApiRules::appendIf);
        rules.put(ApiCatalog.STRAY_LOGS, ExtensionApiRules::strayLogs);
        rules.put(
                ApiCatalog.EXPORT_METADATA,
                ExtensionApiRules.superUser(ExportMetadataResponse::error));
        rules.put(
                ApiCatalog.IMPORT_METADATA, ExtensionApiRules.superUser(ChangeApiKeyResponse::new));
        return Map.copyOf(rules.byKey);
    }

    private static final class Table {
        final Map<Short, ApiRule> byKey = new HashMap<>();

        void put(ApiKeys api, ApiRule rule) {
            put(api.id, rule);
        }

        void put(short key, ApiRule rule) {
            byKey.put(key, rule);
        }
    }
}
