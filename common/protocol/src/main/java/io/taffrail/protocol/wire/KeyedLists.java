package io.taffrail.protocol.wire;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * The lists of each request whose elements go into a hash table of Kafka's, in the request itself
 * or in its response. See {@link ProbeBudget} for what that can cost.
 */
public final class KeyedLists {

    /**
     * A request with up to this many elements stays within its budget, even if all its keys are
     * equal.
     */
    static final int UNCHECKED_ELEMENTS_MAX = 200;

    /** The key of a topic that is given by its name or by its id. */
    static final List<String> NAME_OR_ID = List.of("name or topic_id");

    /** The key of an element that has no fields. */
    static final List<String> VALUE = List.of("");

    private static final List<String> NAME = List.of("name");
    private static final List<String> TOPIC = List.of("topic");
    private static final List<String> PARTITION = List.of("partition_index");
    private static final List<String> RESOURCE = List.of("resource_type", "resource_name");

    private KeyedLists() {}

    /** The key's fields by the list's name, as Kafka's schemas spell them. */
    static Map<String, List<String>> of(ApiKeys api) {
        return switch (api) {
            case PRODUCE -> Map.of("topic_data", List.of("name", "topic_id"));
            case METADATA -> Map.of("topics", NAME_OR_ID);
            case DELETE_TOPICS -> Map.of("topics", NAME_OR_ID, "topic_names", VALUE);
            case CREATE_TOPICS -> Map.of("topics", NAME, "assignments", PARTITION, "configs", NAME);
            case CREATE_PARTITIONS, DESCRIBE_PRODUCERS, DESCRIBE_TOPIC_PARTITIONS ->
                    Map.of("topics", NAME);
            case DELETE_RECORDS, OFFSET_DELETE -> Map.of("topics", NAME, "partitions", PARTITION);
            case DESCRIBE_LOG_DIRS, OFFSET_FOR_LEADER_EPOCH -> Map.of("topics", TOPIC);
            case ELECT_LEADERS -> Map.of("topic_partitions", TOPIC);
            case ALTER_REPLICA_LOG_DIRS -> Map.of("dirs", List.of("path"), "topics", NAME);
            case ALTER_CONFIGS -> Map.of("resources", RESOURCE, "configs", NAME);
            case INCREMENTAL_ALTER_CONFIGS ->
                    Map.of("resources", RESOURCE, "configs", List.of("name", "config_operation"));
            case JOIN_GROUP -> Map.of("protocols", NAME);
            case DELETE_GROUPS -> Map.of("groups_names", VALUE);
            case ADD_PARTITIONS_TO_TXN ->
                    Map.of(
                            "transactions",
                            List.of("transactional_id"),
                            "topics",
                            NAME,
                            "v3_and_below_topics",
                            NAME,
                            "partitions",
                            VALUE);
            case SHARE_FETCH, SHARE_ACKNOWLEDGE ->
                    Map.of("topics", List.of("topic_id"), "partitions", PARTITION);
            case ALTER_SHARE_GROUP_OFFSETS -> Map.of("topics", List.of("topic_name"));
            case UPDATE_FEATURES -> Map.of("feature_updates", List.of("feature"));
            case BROKER_REGISTRATION, CONTROLLER_REGISTRATION ->
                    Map.of("listeners", NAME, "features", NAME);
            case ADD_RAFT_VOTER, UPDATE_RAFT_VOTER -> Map.of("listeners", NAME);
            case BEGIN_QUORUM_EPOCH, END_QUORUM_EPOCH -> Map.of("leader_endpoints", NAME);
            default -> Map.of();
        };
    }

    /** Whether the request's list is not a table, and its response has each key once. */
    static boolean dropsRepetitions(ApiKeys api) {
        return api == ApiKeys.METADATA || api == ApiKeys.DESCRIBE_TOPIC_PARTITIONS;
    }

    /**
     * A topic's name in a response whose key is the name. In a long list, the id replaces a missing
     * name, because those would all be equal keys.
     */
    public static @Nullable String nameInResponse(@Nullable String name, Uuid id, int listLength) {
        return (name == null || name.isEmpty())
                        && listLength > UNCHECKED_ELEMENTS_MAX
                        && !id.equals(Uuid.ZERO_UUID)
                ? id.toString()
                : name;
    }
}
