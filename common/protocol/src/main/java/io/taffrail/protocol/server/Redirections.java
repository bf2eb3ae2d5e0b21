package io.taffrail.protocol.server;

import java.util.Collection;
import java.util.function.Predicate;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Detects a client that keeps asking this node for the work of another. A stale name can lead to
 * the wrong node, and a client without KIP-1242 resolves it again only for a new connection. Owned
 * by the event loop.
 */
final class Redirections {

    /** Far longer than a client takes to follow an election. */
    private static final long STUCK_NS = 15_000_000_000L;

    /** More than a few elections cause. */
    private static final int COUNT_MIN = 5;

    /** A client that is silent for this long has found the right node. KafkaJS waits up to 30 s. */
    private static final long GAP_NS_MAX = 45_000_000_000L;

    private long count;
    private long firstNs;
    private long lastNs;

    /**
     * @param response null if the request has none
     */
    void onResponse(@Nullable ApiMessage response, long nowNs) {
        if (response instanceof MetadataResponseData
                || response instanceof FindCoordinatorResponseData) {
            return;
        }
        if (count == 0 || nowNs - lastNs > GAP_NS_MAX) {
            count = 0;
            firstNs = nowNs;
        }
        count = response != null && redirectsAll(response) ? count + 1 : 0;
        lastNs = nowNs;
    }

    boolean isStuck() {
        return count >= COUNT_MIN && lastNs - firstNs >= STUCK_NS;
    }

    private static boolean redirectsAll(ApiMessage response) {
        return switch (response) {
            case ProduceResponseData r ->
                    all(
                            r.responses(),
                            t -> all(t.partitionResponses(), p -> redirects(p.errorCode())));
            case FetchResponseData r ->
                    all(r.responses(), t -> all(t.partitions(), p -> redirects(p.errorCode())));
            case ShareFetchResponseData r ->
                    all(r.responses(), t -> all(t.partitions(), p -> redirects(p.errorCode())));
            case ListOffsetsResponseData r ->
                    all(r.topics(), t -> all(t.partitions(), p -> redirects(p.errorCode())));
            case OffsetForLeaderEpochResponseData r ->
                    all(r.topics(), t -> all(t.partitions(), p -> redirects(p.errorCode())));
            case OffsetCommitResponseData r ->
                    all(r.topics(), t -> all(t.partitions(), p -> redirects(p.errorCode())));
            case TxnOffsetCommitResponseData r ->
                    all(r.topics(), t -> all(t.partitions(), p -> redirects(p.errorCode())));
            case AddPartitionsToTxnResponseData r ->
                    all(
                            r.resultsByTopicV3AndBelow(),
                            t ->
                                    all(
                                            t.resultsByPartition(),
                                            p -> redirects(p.partitionErrorCode())));
            case OffsetFetchResponseData r ->
                    redirects(r.errorCode()) || all(r.groups(), g -> redirects(g.errorCode()));
            case JoinGroupResponseData r -> redirects(r.errorCode());
            case HeartbeatResponseData r -> redirects(r.errorCode());
            case ConsumerGroupHeartbeatResponseData r -> redirects(r.errorCode());
            case ShareGroupHeartbeatResponseData r -> redirects(r.errorCode());
            case StreamsGroupHeartbeatResponseData r -> redirects(r.errorCode());
            case InitProducerIdResponseData r -> redirects(r.errorCode());
            case AddOffsetsToTxnResponseData r -> redirects(r.errorCode());
            case EndTxnResponseData r -> redirects(r.errorCode());
            default -> false;
        };
    }

    /** False if there are none: an incremental fetch omits the partitions that have no news. */
    private static <T> boolean all(Collection<T> parts, Predicate<T> condition) {
        for (T part : parts) {
            if (!condition.test(part)) {
                return false;
            }
        }
        return !parts.isEmpty();
    }

    private static boolean redirects(short errorCode) {
        return errorCode == Errors.NOT_LEADER_OR_FOLLOWER.code()
                || errorCode == Errors.NOT_COORDINATOR.code();
    }
}
