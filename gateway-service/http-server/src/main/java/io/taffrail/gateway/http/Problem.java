package io.taffrail.gateway.http;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * An error response in the format of RFC 9457, with the fields that clients of Kafka REST proxies
 * expect. WebSocket error frames use the same codes.
 *
 * @param errorCode the proxy error code: the status, followed by two digits where needed
 * @param kind the last segment of the problem's type URL
 * @param retryable whether the same request may succeed later
 * @param retryAfterS the seconds to wait before a retry
 */
public record Problem(
        int status,
        int errorCode,
        String kind,
        String title,
        String detail,
        boolean retryable,
        long retryAfterS) {

    public Problem(
            int status,
            int errorCode,
            String kind,
            String title,
            String detail,
            boolean retryable) {
        this(status, errorCode, kind, title, detail, retryable, 1);
    }

    /** The code in the v2 API and in Taffrail's own API. */
    public static final int UNKNOWN_TOPIC = 40401;

    public static final int UNKNOWN_PARTITION = 40402;

    /** The v3 API has a single code for both. */
    public static final int UNKNOWN_TOPIC_PARTITION = 40403;

    public static final int OFFSET_OUT_OF_RANGE = 41601;

    /** A request that the cluster cannot handle now. */
    public static final int RETRIABLE = 50003;

    private static final long MS_PER_S = 1_000;

    public static final String MEDIA_TYPE = "application/problem+json";
    private static final String TYPE_BASE = "https://taffrail.io/problems/";

    public static Problem badRequest(String detail) {
        return new Problem(400, 400, "bad-request", "Bad request", detail, false);
    }

    public static Problem unauthorized(String detail) {
        return new Problem(401, 40101, "unauthorized", "Not authenticated", detail, false);
    }

    public static Problem notFound(String detail) {
        return new Problem(404, 404, "not-found", "Not found", detail, false);
    }

    public static Problem unsupportedMediaType(String detail) {
        return new Problem(
                415, 415, "unsupported-media-type", "Unsupported media type", detail, false);
    }

    /** For a route that accepts only JSON. */
    public static Problem notJson(@Nullable String contentType) {
        return unsupportedMediaType(
                "Content-Type " + contentType + " is not supported: use application/json");
    }

    public static Problem tooLarge(String detail) {
        return new Problem(413, 413, "too-large", "Too large", detail, false);
    }

    public static Problem unprocessable(String detail) {
        return new Problem(422, 422, "unprocessable", "Unprocessable", detail, false);
    }

    public static Problem overloaded(String detail) {
        return new Problem(503, 503, "overloaded", "Overloaded", detail, true);
    }

    /** For an unexpected exception, which the caller logs. */
    public static Problem internalError() {
        return new Problem(
                500,
                500,
                "internal",
                "Internal error",
                "internal error in the gateway; see its log",
                true);
    }

    public static Problem methodNotAllowed(String method, String allowed) {
        String detail = method + " is not allowed on this resource: use " + allowed;
        return new Problem(405, 405, "method-not-allowed", "Method not allowed", detail, false);
    }

    private static Problem overQuota(String detail, long waitMs) {
        return new Problem(
                429,
                42901,
                "over-quota",
                "Quota exceeded",
                detail,
                true,
                Math.ceilDiv(waitMs, MS_PER_S));
    }

    public static Problem of(Rejection rejection) {
        String detail = rejection.message();
        return switch (rejection.reason()) {
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID ->
                    new Problem(
                            404, UNKNOWN_TOPIC, "unknown-topic", "Topic not found", detail, false);
            case TOPIC_ALREADY_EXISTS ->
                    new Problem(400, 40002, "topic-exists", "Topic already exists", detail, false);
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> tooLarge(detail);
            case THROTTLING_QUOTA_EXCEEDED ->
                    rejection.waitMs() > 0
                            ? overQuota(detail, rejection.waitMs())
                            : overloaded(detail);
            case INVALID_RECORD, INVALID_TIMESTAMP, OFFSET_METADATA_TOO_LARGE ->
                    unprocessable(detail);
            case OFFSET_OUT_OF_RANGE ->
                    new Problem(
                            416,
                            OFFSET_OUT_OF_RANGE,
                            "offset-out-of-range",
                            "Offset out of range",
                            detail,
                            false);
            case INVALID_TOPIC_EXCEPTION,
                    INVALID_PARTITIONS,
                    INVALID_REPLICATION_FACTOR,
                    INVALID_REPLICA_ASSIGNMENT,
                    INVALID_CONFIG,
                    INVALID_GROUP_ID,
                    INVALID_REQUEST,
                    INVALID_REQUIRED_ACKS,
                    POLICY_VIOLATION,
                    UNACCEPTABLE_CREDENTIAL,
                    UNSUPPORTED_SASL_MECHANISM ->
                    new Problem(400, 40002, "invalid-request", "Invalid request", detail, false);
            case TOPIC_AUTHORIZATION_FAILED,
                    GROUP_AUTHORIZATION_FAILED,
                    CLUSTER_AUTHORIZATION_FAILED,
                    TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                    DELEGATION_TOKEN_AUTHORIZATION_FAILED ->
                    new Problem(403, 40301, "forbidden", "Forbidden", detail, false);
            case SASL_AUTHENTICATION_FAILED -> unauthorized(detail);
            case SECURITY_DISABLED ->
                    new Problem(400, 40002, "no-authorizer", "No authorizer", detail, false);
            case RESOURCE_NOT_FOUND ->
                    new Problem(404, 404, "not-found", "Not found", detail, false);
            case VOTER_NOT_FOUND ->
                    new Problem(
                            404, 404, "unknown-controller", "Controller not found", detail, false);
            case BROKER_ID_NOT_REGISTERED ->
                    new Problem(404, 404, "unknown-broker", "Broker not found", detail, false);
            case TRANSACTIONAL_ID_NOT_FOUND ->
                    new Problem(
                            404,
                            404,
                            "unknown-transaction",
                            "Transaction not found",
                            detail,
                            false);
            case GROUP_ID_NOT_FOUND ->
                    new Problem(404, 404, "unknown-group", "Group not found", detail, false);
            case NO_REASSIGNMENT_IN_PROGRESS ->
                    new Problem(404, 404, "no-reassignment", "No reassignment", detail, false);
            case ELECTION_NOT_NEEDED,
                    PREFERRED_LEADER_NOT_AVAILABLE,
                    ELIGIBLE_LEADERS_NOT_AVAILABLE,
                    REASSIGNMENT_IN_PROGRESS,
                    DUPLICATE_VOTER,
                    NON_EMPTY_GROUP,
                    GROUP_SUBSCRIBED_TO_TOPIC,
                    INVALID_TXN_STATE,
                    ILLEGAL_GENERATION,
                    UNKNOWN_MEMBER_ID,
                    STALE_MEMBER_EPOCH,
                    UNSUPPORTED_VERSION ->
                    new Problem(409, 409, "conflict", "Invalid state", detail, false);
            case INVALID_RECORD_STATE ->
                    new Problem(409, 40904, "lock-not-held", "Lock not held", detail, false);
            case REQUEST_TIMED_OUT ->
                    new Problem(504, RETRIABLE, "timed-out", "Timed out", detail, true);
            case BROKER_NOT_AVAILABLE ->
                    new Problem(503, 50302, "unavailable", "Not available", detail, true);
            case LEADER_NOT_AVAILABLE,
                    NOT_LEADER_OR_FOLLOWER,
                    NETWORK_EXCEPTION,
                    NOT_ENOUGH_REPLICAS,
                    NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                    NOT_CONTROLLER,
                    NOT_COORDINATOR,
                    COORDINATOR_NOT_AVAILABLE,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    CONCURRENT_TRANSACTIONS,
                    OFFSET_NOT_AVAILABLE,
                    FENCED_LEADER_EPOCH,
                    UNKNOWN_LEADER_EPOCH,
                    KAFKA_STORAGE_ERROR ->
                    new Problem(503, RETRIABLE, "unavailable", "Not available", detail, true);
            // Kafka's other errors occur only between nodes, so they are server errors for an HTTP
            // client.
            default -> internal(rejection);
        };
    }

    private static Problem internal(Rejection rejection) {
        ErrorCode reason = rejection.reason();
        boolean retryable = reason.isRetriable();
        return new Problem(
                500,
                retryable ? RETRIABLE : 50002,
                "kafka-error",
                "Kafka error",
                reason + ": " + rejection.message(),
                retryable);
    }

    /**
     * The status for responses in the proxy format, whose clients expect it to be the first three
     * digits of the error code.
     */
    public int proxyStatus() {
        return errorCode > 999 ? errorCode / 100 : status;
    }

    /** The complete JSON object. {@code instance} is the requested path. */
    public byte[] toJson(String instance) {
        var out = new JsonBytes(256);
        out.ascii("{\"type\":\"").ascii(TYPE_BASE).ascii(kind).ascii("\",\"title\":");
        out.string(title).ascii(",\"status\":").number(status).ascii(",\"detail\":");
        out.string(detail).ascii(",\"instance\":").string(instance).ascii(",");
        appendCodes(out);
        return out.raw((byte) '}').toByteArray();
    }

    /** Writes the short form that is used for one record in the results of a batch. */
    public void appendError(JsonBytes out) {
        out.raw((byte) '{');
        appendCodes(out);
        out.raw((byte) '}');
    }

    private void appendCodes(JsonBytes out) {
        out.ascii("\"error_code\":").number(errorCode).ascii(",\"message\":").string(detail);
        out.ascii(",\"retryable\":").ascii(retryable ? "true" : "false");
    }
}
