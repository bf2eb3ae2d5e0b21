package io.taffrail.kernel.fault;

/**
 * Why a request was rejected. The names are those of the Kafka protocol's error codes, so that the
 * wire protocol, the REST API and the logs use the same errors. The protocol module defines the
 * numbers.
 */
public enum ErrorCode {
    UNKNOWN_SERVER_ERROR,
    OFFSET_OUT_OF_RANGE,
    CORRUPT_MESSAGE,
    UNKNOWN_TOPIC_OR_PARTITION,
    LEADER_NOT_AVAILABLE,
    NOT_LEADER_OR_FOLLOWER,
    REQUEST_TIMED_OUT,
    BROKER_NOT_AVAILABLE,
    MESSAGE_TOO_LARGE,
    NETWORK_EXCEPTION,
    INVALID_TOPIC_EXCEPTION,
    RECORD_LIST_TOO_LARGE,
    NOT_ENOUGH_REPLICAS,
    NOT_ENOUGH_REPLICAS_AFTER_APPEND,
    INVALID_REQUIRED_ACKS,
    INVALID_TIMESTAMP,
    UNSUPPORTED_VERSION,
    TOPIC_ALREADY_EXISTS,
    INVALID_PARTITIONS,
    INVALID_REPLICATION_FACTOR,
    INVALID_REPLICA_ASSIGNMENT,
    INVALID_CONFIG,
    NOT_CONTROLLER,
    INVALID_REQUEST,
    UNSUPPORTED_FOR_MESSAGE_FORMAT,
    POLICY_VIOLATION,
    OUT_OF_ORDER_SEQUENCE_NUMBER,
    DUPLICATE_SEQUENCE_NUMBER,
    INVALID_PRODUCER_EPOCH,
    INVALID_TXN_STATE,
    INVALID_PRODUCER_ID_MAPPING,
    INVALID_TRANSACTION_TIMEOUT,
    CONCURRENT_TRANSACTIONS,
    TRANSACTION_COORDINATOR_FENCED,
    TRANSACTIONAL_ID_NOT_FOUND,
    TRANSACTION_ABORTABLE,
    KAFKA_STORAGE_ERROR,
    UNKNOWN_PRODUCER_ID,
    FENCED_LEADER_EPOCH,
    UNKNOWN_LEADER_EPOCH,
    UNSUPPORTED_COMPRESSION_TYPE,
    STALE_BROKER_EPOCH,
    OFFSET_NOT_AVAILABLE,
    FENCED_INSTANCE_ID,
    INVALID_RECORD,
    UNSTABLE_OFFSET_COMMIT,
    THROTTLING_QUOTA_EXCEEDED,
    PRODUCER_FENCED,
    RESOURCE_NOT_FOUND,
    DUPLICATE_RESOURCE,
    INCONSISTENT_CLUSTER_ID,
    BROKER_ID_NOT_REGISTERED,
    DUPLICATE_BROKER_REGISTRATION,
    INVALID_UPDATE_VERSION,
    INCONSISTENT_TOPIC_ID,
    UNKNOWN_TOPIC_ID,
    FETCH_SESSION_ID_NOT_FOUND,
    INVALID_FETCH_SESSION_EPOCH,
    TOPIC_DELETION_DISABLED,
    ELIGIBLE_LEADERS_NOT_AVAILABLE,
    ELECTION_NOT_NEEDED,
    PREFERRED_LEADER_NOT_AVAILABLE,
    NO_REASSIGNMENT_IN_PROGRESS,
    REASSIGNMENT_IN_PROGRESS,
    INELIGIBLE_REPLICA,
    NEW_LEADER_ELECTED,
    FEATURE_UPDATE_FAILED,
    LOG_DIR_NOT_FOUND,
    CLUSTER_AUTHORIZATION_FAILED,
    TOPIC_AUTHORIZATION_FAILED,
    TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
    DELEGATION_TOKEN_AUTHORIZATION_FAILED,
    SECURITY_DISABLED,
    UNSUPPORTED_SASL_MECHANISM,
    UNACCEPTABLE_CREDENTIAL,
    SASL_AUTHENTICATION_FAILED,
    DUPLICATE_VOTER,
    VOTER_NOT_FOUND,
    OFFSET_METADATA_TOO_LARGE,
    COORDINATOR_LOAD_IN_PROGRESS,
    COORDINATOR_NOT_AVAILABLE,
    NOT_COORDINATOR,
    ILLEGAL_GENERATION,
    INCONSISTENT_GROUP_PROTOCOL,
    INVALID_GROUP_ID,
    UNKNOWN_MEMBER_ID,
    INVALID_SESSION_TIMEOUT,
    REBALANCE_IN_PROGRESS,
    INVALID_COMMIT_OFFSET_SIZE,
    GROUP_AUTHORIZATION_FAILED,
    NON_EMPTY_GROUP,
    GROUP_ID_NOT_FOUND,
    MEMBER_ID_REQUIRED,
    GROUP_MAX_SIZE_REACHED,
    GROUP_SUBSCRIBED_TO_TOPIC,
    FENCED_MEMBER_EPOCH,
    UNRELEASED_INSTANCE_ID,
    UNSUPPORTED_ASSIGNOR,
    STALE_MEMBER_EPOCH,
    INVALID_REGULAR_EXPRESSION,
    STREAMS_INVALID_TOPOLOGY,
    INVALID_RECORD_STATE,
    SHARE_SESSION_NOT_FOUND,
    INVALID_SHARE_SESSION_EPOCH,
    SHARE_SESSION_LIMIT_REACHED;

    /**
     * Whether the same request may succeed later. These are Kafka's retriable errors, except
     * CORRUPT_MESSAGE: a broker uses it for damage that no replica can repair.
     */
    public boolean isRetriable() {
        return switch (this) {
            case UNKNOWN_TOPIC_OR_PARTITION,
                    UNKNOWN_TOPIC_ID,
                    INCONSISTENT_TOPIC_ID,
                    LEADER_NOT_AVAILABLE,
                    NOT_LEADER_OR_FOLLOWER,
                    FENCED_LEADER_EPOCH,
                    UNKNOWN_LEADER_EPOCH,
                    OFFSET_NOT_AVAILABLE,
                    REQUEST_TIMED_OUT,
                    NETWORK_EXCEPTION,
                    KAFKA_STORAGE_ERROR,
                    NOT_ENOUGH_REPLICAS,
                    NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                    NOT_CONTROLLER,
                    NOT_COORDINATOR,
                    COORDINATOR_NOT_AVAILABLE,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    CONCURRENT_TRANSACTIONS,
                    UNSTABLE_OFFSET_COMMIT,
                    THROTTLING_QUOTA_EXCEEDED,
                    FETCH_SESSION_ID_NOT_FOUND,
                    INVALID_FETCH_SESSION_EPOCH,
                    ELIGIBLE_LEADERS_NOT_AVAILABLE,
                    SHARE_SESSION_NOT_FOUND,
                    INVALID_SHARE_SESSION_EPOCH,
                    SHARE_SESSION_LIMIT_REACHED,
                    PREFERRED_LEADER_NOT_AVAILABLE,
                    ELECTION_NOT_NEEDED ->
                    true;
            default -> false;
        };
    }

    /** Whether the topic or partition does not exist. A writer waits for it; a reader stops. */
    public boolean isUnknownTopic() {
        return this == UNKNOWN_TOPIC_OR_PARTITION || this == UNKNOWN_TOPIC_ID;
    }

    /**
     * Whether the broker rejects the content of a batch, so that the batch can never be appended.
     */
    public boolean isInvalidBatch() {
        return switch (this) {
            case INVALID_RECORD,
                    INVALID_TIMESTAMP,
                    CORRUPT_MESSAGE,
                    MESSAGE_TOO_LARGE,
                    RECORD_LIST_TOO_LARGE ->
                    true;
            default -> false;
        };
    }

    /**
     * Whether the broker's state of the producer does not match the epoch or sequence of a batch.
     */
    public boolean isProducerMismatch() {
        return this == OUT_OF_ORDER_SEQUENCE_NUMBER
                || this == DUPLICATE_SEQUENCE_NUMBER
                || this == UNKNOWN_PRODUCER_ID
                || this == INVALID_PRODUCER_EPOCH;
    }

    /** Whether a batch may be in the log although its produce request failed with this error. */
    public boolean mayHaveAppended() {
        return switch (this) {
            case LEADER_NOT_AVAILABLE,
                    NOT_ENOUGH_REPLICAS,
                    TOPIC_AUTHORIZATION_FAILED,
                    POLICY_VIOLATION ->
                    false;
            default -> !isInvalidBatch() && !isProducerMismatch();
        };
    }
}
