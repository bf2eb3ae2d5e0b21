package io.taffrail.protocol.wire;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** All APIs that a frame can contain: Kafka's and Taffrail's. */
public final class ApiCatalog {

    /** The software name that nodes send in ApiVersions (KIP-511). */
    public static final String SOFTWARE_NAME = "taffrail";

    /** Follows the metadata log. Taffrail's API keys are outside the range that Kafka uses. */
    public static final short FOLLOW_METADATA = 20_000;

    /** A broker's counters. */
    public static final short BROKER_COUNTERS = 20_001;

    /** A gateway reads the JVM and request statistics of a broker. */
    public static final short BROKER_STATS = 20_022;

    /** Entries of the cluster's history, from a controller. */
    public static final short HISTORY = 20_002;

    /** The replication progress of one partition. */
    public static final short PARTITION_STATUS = 20_003;

    /** The writes that a broker currently rejects. */
    public static final short REJECTED_WRITES = 20_004;

    /** The latest rebalances of the groups that a gateway coordinates. */
    public static final short GROUP_REBALANCES = 20_005;

    /** Creates or revokes an API key. */
    public static final short CHANGE_API_KEY = 20_006;

    /** Appends a record if its key has not changed. */
    public static final short APPEND_IF = 20_007;

    /** A broker's compaction status. */
    public static final short BROKER_COMPACTION = 20_008;

    /** The outcomes of transactions that committed offsets. */
    public static final short END_OFFSETS = 20_009;

    /** Writes records exactly once, at the gateway that owns their idempotency key. */
    public static final short KEYED_WRITE = 20_010;

    /** Replicas that may be incomplete, and the log ends of partitions without a leader. */
    public static final short REPORT_REPLICAS = 20_011;

    /** Lists, adopts and removes the logs that a broker has set aside. */
    public static final short STRAY_LOGS = 20_012;

    /** Derived API keys, group memberships, revocations and audit entries. */
    public static final short CHANGE_ACCESS = 20_013;

    /** Settles, describes, resets or redrives the records of a share group. */
    public static final short QUEUE_COMMAND = 20_020;

    /** Loads or stores the state of a share group in one partition. */
    public static final short QUEUE_STATE = 20_021;

    private static final Map<Short, Api> BY_KEY = catalogue();

    private ApiCatalog() {}

    /** All APIs, ordered by key. */
    public static Collection<Api> all() {
        return BY_KEY.values().stream().sorted(Comparator.comparing(Api::key)).toList();
    }

    public static @Nullable Api find(short key) {
        return BY_KEY.get(key);
    }

    public static Api get(short key) {
        Api api = BY_KEY.get(key);
        if (api == null) {
            throw new IllegalArgumentException("unknown API key " + key);
        }
        return api;
    }

    private static Map<Short, Api> catalogue() {
        Map<Short, Api> apis = new HashMap<>();
        for (ApiMessageType type : ApiMessageType.values()) {
            apis.put(
                    type.apiKey(),
                    new Api(
                            type.apiKey(),
                            type.name,
                            type::newRequest,
                            type::newResponse,
                            version -> type.requestHeaderVersion((short) version),
                            version -> type.responseHeaderVersion((short) version)));
        }
        add(
                apis,
                FOLLOW_METADATA,
                "FollowMetadata",
                FollowMetadataRequest::new,
                FollowMetadataResponse::new);
        add(
                apis,
                BROKER_COUNTERS,
                "BrokerCounters",
                BrokerCountersRequest::new,
                BrokerCountersResponse::new);
        add(apis, BROKER_STATS, "BrokerStats", BrokerStatsRequest::new, BrokerStatsResponse::new);
        add(apis, HISTORY, "History", HistoryRequest::new, HistoryResponse::new);
        add(
                apis,
                PARTITION_STATUS,
                "PartitionStanding",
                PartitionStatusRequest::new,
                PartitionStatusResponse::new);
        add(
                apis,
                REJECTED_WRITES,
                "RefusedWrites",
                RejectedWritesRequest::new,
                RejectedWritesResponse::new);
        add(
                apis,
                GROUP_REBALANCES,
                "GroupRebalances",
                GroupRebalancesRequest::new,
                GroupRebalancesResponse::new);
        add(
                apis,
                CHANGE_API_KEY,
                "ChangeApiKey",
                ChangeApiKeyRequest::new,
                ChangeApiKeyResponse::new);
        add(apis, APPEND_IF, "AppendIf", AppendIfRequest::new, AppendIfResponse::new);
        add(
                apis,
                BROKER_COMPACTION,
                "BrokerCompaction",
                BrokerCompactionRequest::new,
                BrokerCompactionResponse::new);
        add(apis, END_OFFSETS, "EndOffsets", EndOffsetsRequest::new, EndOffsetsResponse::new);
        add(apis, KEYED_WRITE, "KeyedWrite", KeyedWriteRequest::new, KeyedWriteResponse::new);
        add(
                apis,
                REPORT_REPLICAS,
                "ReportReplicas",
                ReportReplicasRequest::new,
                ReportReplicasResponse::new);
        add(apis, STRAY_LOGS, "StrayLogs", StrayLogsRequest::new, StrayLogsResponse::new);
        add(
                apis,
                CHANGE_ACCESS,
                "ChangeAccess",
                ChangeAccessRequest::new,
                ChangeApiKeyResponse::new);
        add(
                apis,
                QUEUE_COMMAND,
                "QueueCommand",
                QueueCommandRequest::new,
                QueueCommandResponse::new);
        add(apis, QUEUE_STATE, "QueueState", QueueStateRequest::new, QueueStateResponse::new);
        return Map.copyOf(apis);
    }

    private static void add(
            Map<Short, Api> apis,
            short key,
            String name,
            Supplier<ApiMessage> request,
            Supplier<ApiMessage> response) {
        apis.put(key, new Api(key, name, request, response, version -> 2, version -> 1));
    }
}
