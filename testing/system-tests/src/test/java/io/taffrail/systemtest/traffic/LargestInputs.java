package io.taffrail.systemtest.traffic;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * For each Kafka API, the requests with the largest responses. They list large resources
 * repeatedly, or as many resources as possible. A request can rely on the state that earlier ones
 * leave.
 */
final class LargestInputs {

    static final String TOPIC = "wide";
    static final int PARTITIONS = 300;
    static final int ACLS = 1_000;
    static final int PRODUCERS = 2_000;
    static final String TRANSACTION = "wide-transaction";

    private static final String CLASSIC = "classic";
    private static final String CONSUMERS = "consumers";
    private static final String WORKERS = "workers";
    private static final int ANY = 1;
    private static final int KB = 1_000;

    private LargestInputs() {}

    static Map<String, Object> defaults(Uuid topicId) {
        Map<String, Object> all = new HashMap<>();
        set(all, TOPIC, "name topic topic_name resource_name subscribed_topic_names[]");
        set(all, topicId, "topic_id");
        set(all, "offsets", "group_id");
        set(all, 30_000, "timeout_ms rebalance_timeout_ms transaction_timeout_ms");
        set(all, 300_000, "session_timeout_ms");
        set(
                all,
                Integer.MAX_VALUE,
                "max_bytes partition_max_bytes max_records batch_size response_partition_limit");
        set(
                all,
                -1,
                "replica_id current_leader_epoch last_fetched_epoch session_epoch producer_id producer_epoch generation_id generation_id_or_member_epoch");
        set(all, 0, "forgotten_topics_data acknowledgement_batches configs");
        set(all, ConfigResource.Type.TOPIC.id(), "resource_type");
        set(all, ANY, "resource_type_filter pattern_type_filter operation permission_type");
        return all;
    }

    private static void set(Map<String, Object> all, Object value, String fields) {
        for (String field : fields.split(" ")) {
            all.put(field, value);
        }
    }

    static List<GeneratedRequest> all() {
        return Stream.of(
                        records(),
                        groups(),
                        queues(),
                        transactions(),
                        topics(),
                        access(),
                        cluster())
                .flatMap(List::stream)
                .toList();
    }

    /** For each list of the API, a request that repeats one element, and one with unknown ids. */
    static Stream<GeneratedRequest> withEqualKeys(ApiKeys api, short version) {
        Stream<GeneratedRequest> repeating =
                listsOf(api.messageType.requestSchemas()[version])
                        .distinct()
                        .map(list -> of(api).listing(list));
        if (api != ApiKeys.METADATA && api != ApiKeys.DELETE_TOPICS) {
            return repeating;
        }
        IntFunction<Object> unknown = _ -> Uuid.randomUuid();
        return Stream.concat(
                repeating,
                Stream.of(
                        of(api).listing("topics")
                                .with("name", null)
                                .with("topic_id", unknown)
                                .returningAtLeast(100 * KB)));
    }

    private static Stream<String> listsOf(Type type) {
        return type instanceof Schema schema
                ? Stream.of(schema.fields())
                        .filter(field -> field.def.type.isArray())
                        .flatMap(field ->
                                Stream.concat(
                                        Stream.of(field.def.name),
                                        listsOf(field.def.type.arrayElementType().orElseThrow())))
                : Stream.empty();
    }

    private static List<GeneratedRequest> records() {
        // Each of its records gets an error of its own.
        var fromTheFuture = new SimpleRecord[3];
        Arrays.fill(fromTheFuture, new SimpleRecord(Long.MAX_VALUE / 2, new byte[0]));
        return List.of(
                of(ApiKeys.PRODUCE)
                        .listing("partition_data")
                        .with("acks", 1)
                        .with("records", MemoryRecords.withRecords(Compression.NONE, fromTheFuture))
                        .returningAtLeast(100 * KB),
                of(ApiKeys.FETCH)
                        .listing("partitions")
                        .distinctNumbers("partition")
                        .returningAtLeast(100 * KB),
                of(ApiKeys.LIST_OFFSETS).listing("partitions"),
                of(ApiKeys.OFFSET_FOR_LEADER_EPOCH).listing("partitions"),
                of(ApiKeys.DESCRIBE_PRODUCERS).listing("topics").rejected(),
                of(ApiKeys.DESCRIBE_PRODUCERS)
                        .listing("partition_indexes")
                        .returningAtLeast(PRODUCERS * 30),
                of(ApiKeys.DELETE_RECORDS).listing("partitions").distinctNumbers("partition_index"),
                of(ApiKeys.DESCRIBE_LOG_DIRS));
    }

    private static List<GeneratedRequest> groups() {
        return List.of(
                of(ApiKeys.FIND_COORDINATOR)
                        .listing("coordinator_keys")
                        .distinct("coordinator_keys[]"),
                of(ApiKeys.OFFSET_COMMIT)
                        .listing("partitions")
                        .numbered("partition_index", PARTITIONS),
                of(ApiKeys.OFFSET_COMMIT)
                        .with("partitions", 1)
                        .with("committed_metadata", "m".repeat(4_096)),
                of(ApiKeys.OFFSET_FETCH)
                        .listing("groups")
                        .with("member_epoch", -1)
                        .returningAtLeast(4 * KB),
                of(ApiKeys.OFFSET_FETCH)
                        .listing("partition_indexes")
                        .with("topics", 1)
                        .with("member_epoch", -1),
                of(ApiKeys.JOIN_GROUP)
                        .with("group_id", CLASSIC)
                        .version(3)
                        .with("protocol_type", "any")
                        .with("metadata", 500 * KB)
                        .with("rebalance_timeout_ms", 1),
                of(ApiKeys.SYNC_GROUP)
                        .listing("assignments")
                        .distinct("member_id")
                        .with("group_id", CLASSIC),
                of(ApiKeys.HEARTBEAT),
                of(ApiKeys.DESCRIBE_GROUPS).listing("groups").with("groups[]", CLASSIC),
                of(ApiKeys.DESCRIBE_GROUPS).listing("groups").distinct("groups[]"),
                of(ApiKeys.LEAVE_GROUP)
                        .listing("members")
                        .distinct("member_id")
                        .with("group_id", CLASSIC),
                of(ApiKeys.CONSUMER_GROUP_HEARTBEAT)
                        .with("group_id", CONSUMERS)
                        .with("member_id", "member")
                        .with("subscribed_topic_names", 1)
                        .with("topic_partitions", 0),
                of(ApiKeys.CONSUMER_GROUP_DESCRIBE)
                        .listing("group_ids")
                        .with("group_ids[]", CONSUMERS)
                        .returningAtLeast(4 * PARTITIONS),
                of(ApiKeys.STREAMS_GROUP_HEARTBEAT)
                        .listing("source_topics")
                        .distinct("source_topics[]")
                        .with("group_id", "application")
                        .with("member_id", "thread")
                        .with("topology", true)
                        .with("source_topic_regex", 0)
                        .with("active_tasks", 0)
                        .with("standby_tasks", 0)
                        .with("warmup_tasks", 0),
                of(ApiKeys.STREAMS_GROUP_DESCRIBE).listing("group_ids").distinct("group_ids[]"),
                of(ApiKeys.LIST_GROUPS).listing("states_filter").distinct("states_filter[]"),
                of(ApiKeys.OFFSET_DELETE).listing("partitions").distinctNumbers("partition_index"),
                of(ApiKeys.DELETE_GROUPS).listing("groups_names").distinct("groups_names[]"));
    }

    private static List<GeneratedRequest> queues() {
        String member = Uuid.randomUuid().toString();
        return Stream.of(
                        of(ApiKeys.ALTER_SHARE_GROUP_OFFSETS).listing("partitions"),
                        of(ApiKeys.SHARE_GROUP_HEARTBEAT).with("subscribed_topic_names", 1),
                        of(ApiKeys.SHARE_GROUP_DESCRIBE)
                                .listing("group_ids")
                                .with("group_ids[]", WORKERS),
                        of(ApiKeys.SHARE_FETCH)
                                .listing("partitions")
                                .with("is_renew_ack", false)
                                .distinctNumbers("partition_index"),
                        of(ApiKeys.SHARE_ACKNOWLEDGE)
                                .listing("partitions")
                                .distinctNumbers("partition_index")
                                .with("share_session_epoch", 1)
                                .with("acknowledgement_batches", 1),
                        of(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS).listing("groups"),
                        of(ApiKeys.DELETE_SHARE_GROUP_OFFSETS)
                                .listing("topics")
                                .distinct("topic_name"))
                .map(each -> each.with("group_id", WORKERS).with("member_id", member))
                .toList();
    }

    private static List<GeneratedRequest> transactions() {
        return List.of(
                of(ApiKeys.DESCRIBE_TRANSACTIONS)
                        .listing("transactional_ids")
                        .with("transactional_ids[]", TRANSACTION),
                of(ApiKeys.LIST_TRANSACTIONS).listing("state_filters").distinct("state_filters[]"),
                of(ApiKeys.INIT_PRODUCER_ID),
                of(ApiKeys.ADD_PARTITIONS_TO_TXN)
                        .listing("transactions")
                        .distinct("transactional_id"),
                of(ApiKeys.ADD_OFFSETS_TO_TXN),
                of(ApiKeys.TXN_OFFSET_COMMIT)
                        .listing("partitions")
                        .with("transactional_id", TRANSACTION),
                of(ApiKeys.END_TXN),
                of(ApiKeys.WRITE_TXN_MARKERS)
                        .listing("partition_indexes")
                        .with("partition_indexes[]", PARTITIONS));
    }

    private static List<GeneratedRequest> topics() {
        return List.of(
                of(ApiKeys.METADATA)
                        .listing("topics")
                        .with("name", TOPIC)
                        .returningAtLeast(20 * PARTITIONS),
                of(ApiKeys.METADATA)
                        .listing("topics")
                        .distinct("name")
                        .with("topic_id", Uuid.ZERO_UUID)
                        .with("allow_auto_topic_creation", false),
                of(ApiKeys.DESCRIBE_TOPIC_PARTITIONS)
                        .listing("topics")
                        .returningAtLeast(20 * PARTITIONS),
                of(ApiKeys.DESCRIBE_CONFIGS).listing("resources").returningAtLeast(KB),
                of(ApiKeys.DESCRIBE_CONFIGS)
                        .listing("resources")
                        .distinct("resource_name")
                        .with("resource_type", ConfigResource.Type.GROUP.id()),
                of(ApiKeys.LIST_CONFIG_RESOURCES)
                        .listing("resource_types")
                        .with("resource_types[]", ConfigResource.Type.TOPIC.id()),
                newTopics().listing("topics"),
                of(ApiKeys.CREATE_PARTITIONS).listing("topics").distinct("name").with("count", 2),
                of(ApiKeys.DELETE_TOPICS)
                        .listing("topics")
                        .distinct("name")
                        .with("topic_id", Uuid.ZERO_UUID),
                of(ApiKeys.ALTER_CONFIGS).listing("resources").distinct("resource_name"),
                of(ApiKeys.INCREMENTAL_ALTER_CONFIGS)
                        .listing("resources")
                        .distinct("resource_name"),
                of(ApiKeys.ELECT_LEADERS)
                        .listing("partitions")
                        .with("topic_partitions", 1)
                        .distinctNumbers("partitions[]"),
                of(ApiKeys.ALTER_PARTITION_REASSIGNMENTS)
                        .listing("partitions")
                        .distinctNumbers("partition_index"),
                of(ApiKeys.LIST_PARTITION_REASSIGNMENTS).listing("topics"));
    }

    /** They are only validated. */
    private static GeneratedRequest newTopics() {
        return of(ApiKeys.CREATE_TOPICS)
                .distinct("name")
                .with("num_partitions", 1)
                .with("replication_factor", 1)
                .with("assignments", 0);
    }

    private static List<GeneratedRequest> access() {
        return List.of(
                of(ApiKeys.SASL_HANDSHAKE),
                of(ApiKeys.SASL_AUTHENTICATE).with("auth_bytes", 500 * KB),
                of(ApiKeys.DESCRIBE_ACLS).returningAtLeast(20 * ACLS),
                of(ApiKeys.CREATE_ACLS).listing("creations"),
                of(ApiKeys.DELETE_ACLS).listing("filters"),
                of(ApiKeys.ALTER_CLIENT_QUOTAS)
                        .listing("entries")
                        .distinct("entity_name")
                        .with("entity_type", "user")
                        .with("key", "producer_byte_rate"),
                of(ApiKeys.DESCRIBE_CLIENT_QUOTAS).listing("components").distinct("entity_type"),
                of(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS)
                        .listing("deletions")
                        .with("mechanism", 1)
                        .with("upsertions", 0),
                of(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS).listing("users").distinct("name"));
    }

    private static List<GeneratedRequest> cluster() {
        return List.of(
                of(ApiKeys.API_VERSIONS)
                        .with("client_software_name", "test")
                        .with("client_software_version", "1"),
                of(ApiKeys.DESCRIBE_CLUSTER).with("endpoint_type", 1),
                of(ApiKeys.DESCRIBE_QUORUM)
                        .listing("partitions")
                        .with("topic_name", "__cluster_metadata"),
                of(ApiKeys.UPDATE_FEATURES).listing("feature_updates").distinct("feature"),
                of(ApiKeys.UNREGISTER_BROKER).with("broker_id", 999),
                of(ApiKeys.UNREGISTER_CONTROLLER).with("controller_id", 999),
                of(ApiKeys.ADD_RAFT_VOTER)
                        .listing("listeners")
                        .distinct("name")
                        .with("cluster_id", "another"),
                of(ApiKeys.REMOVE_RAFT_VOTER).with("voter_id", 999));
    }

    private static GeneratedRequest of(ApiKeys api) {
        return new GeneratedRequest(api);
    }
}
