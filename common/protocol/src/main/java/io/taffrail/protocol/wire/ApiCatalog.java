package io.taffrail.protocol.wire;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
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

    /** What has used a broker's disks. */
    public static final short DISK_ACTIVITIES = 20_023;

    /** The problems that only one gateway can observe. */
    public static final short GATEWAY_NOTICES = 20_024;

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

    /** Returns the cluster metadata for a backup. */
    public static final short EXPORT_METADATA = 20_014;

    /** Adds metadata from a backup. */
    public static final short IMPORT_METADATA = 20_015;

    /** Commits uploads to object storage, and the start offsets of tiered partitions. */
    public static final short CHANGE_TIERS = 20_016;

    /** What a broker's retention has deleted. */
    public static final short EXPIRED_OFFSETS = 20_030;

    /** Reports lost records, or dismisses their reports. */
    public static final short CHANGE_LOSSES = 20_031;

    /** Records the queues of topics, and their deletions. */
    public static final short CHANGE_QUEUES = 20_034;

    /** A broker's problems with object storage. */
    public static final short BROKER_TIERING = 20_017;

    /** The records that a broker keeps for the groups in {@code retention.groups}. */
    public static final short HELD_RECORDS = 20_018;

    /** The topics that have changed on a broker. */
    public static final short CHANGED_TOPICS = 20_040;

    /** The queues that have a problem on a broker. */
    public static final short QUEUE_PROBLEMS = 20_041;

    /** Starts erasures, and reports their progress. */
    public static final short CHANGE_ERASURES = 20_042;

    /** Settles, describes, resets or redrives the records of a share group. */
    public static final short QUEUE_COMMAND = 20_020;

    /** Loads or stores the state of a share group in one partition. */
    public static final short QUEUE_STATE = 20_021;

    private static final Map<Class<?>, Short> KEYS = new HashMap<>();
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
                            parser(type::newRequest),
                            parser(type::newResponse),
                            version -> type.requestHeaderVersion((short) version),
                            version -> type.responseHeaderVersion((short) version)));
        }
        apis.put(
                FOLLOW_METADATA,
                extension(
                        FOLLOW_METADATA,
                        "FollowMetadata",
                        parser(FollowMetadataRequest::new),
                        parser(FollowMetadataResponse::new)));
        add(
                apis,
                BROKER_COUNTERS,
                "BrokerCounters",
                BrokerCountersRequest.class,
                BrokerCountersResponse.class);
        add(apis, BROKER_STATS, "BrokerStats", BrokerStatsRequest.class, BrokerStatsResponse.class);
        add(
                apis,
                DISK_ACTIVITIES,
                "DiskActivities",
                DiskActivitiesRequest.class,
                DiskActivitiesResponse.class);
        add(
                apis,
                GATEWAY_NOTICES,
                "GatewayNotices",
                GatewayNoticesRequest.class,
                GatewayNoticesResponse.class);
        add(apis, HISTORY, "History", HistoryRequest.class, HistoryResponse.class);
        add(
                apis,
                PARTITION_STATUS,
                "PartitionStanding",
                PartitionStatusRequest.class,
                PartitionStatusResponse.class);
        add(
                apis,
                REJECTED_WRITES,
                "RefusedWrites",
                RejectedWritesRequest.class,
                RejectedWritesResponse.class);
        add(
                apis,
                GROUP_REBALANCES,
                "GroupRebalances",
                GroupRebalancesRequest.class,
                GroupRebalancesResponse.class);
        add(
                apis,
                CHANGE_API_KEY,
                "ChangeApiKey",
                ChangeApiKeyRequest.class,
                ChangeApiKeyResponse.class);
        add(apis, APPEND_IF, "AppendIf", AppendIfRequest.class, AppendIfResponse.class);
        add(
                apis,
                BROKER_COMPACTION,
                "BrokerCompaction",
                BrokerCompactionRequest.class,
                BrokerCompactionResponse.class);
        add(apis, END_OFFSETS, "EndOffsets", EndOffsetsRequest.class, EndOffsetsResponse.class);
        add(apis, KEYED_WRITE, "KeyedWrite", KeyedWriteRequest.class, KeyedWriteResponse.class);
        add(
                apis,
                REPORT_REPLICAS,
                "ReportReplicas",
                ReportReplicasRequest.class,
                ReportReplicasResponse.class);
        add(apis, CHANGE_TIERS, "ChangeTiers", ChangeTiersRequest.class, ChangeTiersResponse.class);
        add(
                apis,
                EXPIRED_OFFSETS,
                "ExpiredOffsets",
                ExpiredOffsetsRequest.class,
                ExpiredOffsetsResponse.class);
        add(
                apis,
                CHANGE_ERASURES,
                "ChangeErasures",
                ChangeErasuresRequest.class,
                ChangeApiKeyResponse.class);
        add(
                apis,
                CHANGE_LOSSES,
                "ChangeLosses",
                ChangeLossesRequest.class,
                ChangeApiKeyResponse.class);
        add(
                apis,
                BROKER_TIERING,
                "BrokerTiering",
                BrokerTieringRequest.class,
                BrokerTieringResponse.class);
        add(
                apis,
                CHANGE_QUEUES,
                "ChangeQueues",
                ChangeQueuesRequest.class,
                ChangeApiKeyResponse.class);
        add(apis, HELD_RECORDS, "HeldRecords", HeldRecordsRequest.class, HeldRecordsResponse.class);
        add(
                apis,
                CHANGED_TOPICS,
                "ChangedTopics",
                ChangedTopicsRequest.class,
                ChangedTopicsResponse.class);
        add(
                apis,
                QUEUE_PROBLEMS,
                "QueueProblems",
                QueueProblemsRequest.class,
                QueueProblemsResponse.class);
        add(apis, STRAY_LOGS, "StrayLogs", StrayLogsRequest.class, StrayLogsResponse.class);
        add(
                apis,
                CHANGE_ACCESS,
                "ChangeAccess",
                ChangeAccessRequest.class,
                ChangeApiKeyResponse.class);
        add(
                apis,
                QUEUE_COMMAND,
                "QueueCommand",
                QueueCommandRequest.class,
                QueueCommandResponse.class);
        add(apis, QUEUE_STATE, "QueueState", QueueStateRequest.class, QueueStateResponse.class);
        add(
                apis,
                EXPORT_METADATA,
                "ExportMetadata",
                ExportMetadataRequest.class,
                ExportMetadataResponse.class);
        add(
                apis,
                IMPORT_METADATA,
                "ImportMetadata",
                ImportMetadataRequest.class,
                ChangeApiKeyResponse.class);
        return Map.copyOf(apis);
    }

    private static void add(
            Map<Short, Api> apis,
            short key,
            String name,
            Class<? extends FieldMessage> request,
            Class<? extends FieldMessage> response) {
        KEYS.put(request, key);
        KEYS.putIfAbsent(response, key);
        apis.put(
                key,
                extension(
                        key,
                        name,
                        (in, _) -> FieldMessage.read(in, request),
                        (in, _) -> FieldMessage.read(in, response)));
    }

    private static Api extension(
            short key, String name, Api.Parser requests, Api.Parser responses) {
        return new Api(key, name, requests, responses, _ -> 2, _ -> 1);
    }

    private static Api.Parser parser(Supplier<ApiMessage> empty) {
        return (in, version) -> {
            ApiMessage message = empty.get();
            message.read(in, version);
            return message;
        };
    }

    static short keyOf(Class<?> message) {
        return Objects.requireNonNull(KEYS.get(message));
    }
}
