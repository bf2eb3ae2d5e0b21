package io.taffrail.broker.api;

import io.taffrail.broker.link.LeaderSource.FetchTarget;
import io.taffrail.broker.link.LeaderSource.Round;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.protocol.api.WireIds;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The follower's side of a fetch session (KIP-227). Sends the leader the changes since the previous
 * request, or all partitions if there is no valid session. Kafka's implementation iterates over all
 * partitions for each request; this one only over the changed ones, because often just one of
 * thousands of partitions has a new record.
 *
 * <p>Used by one request at a time.
 */
final class FollowerSession {

    private static final int NONE = 0;
    private static final int FIRST_EPOCH = 0;

    private final Map<PartitionId, FetchTarget> sent = new HashMap<>();
    private final Map<WireKey, PartitionId> byWire = new HashMap<>();
    private int id = NONE;
    private int epoch = FIRST_EPOCH;

    private record WireKey(Uuid topicId, int partition) {}

    /** Makes the next request a full fetch, because the leader's session state is uncertain. */
    void reset() {
        // Keep the session ID, so that the leader can drop the old session.
        epoch = FIRST_EPOCH;
    }

    /** Adds the session and the partitions that the leader needs to the request. */
    void fill(FetchRequestData request, Round round, int partitionBytesMax) {
        request.setSessionId(id).setSessionEpoch(epoch);
        if (epoch == FIRST_EPOCH) {
            sent.clear();
            byWire.clear();
            round.all()
                    .forEach((each, want) -> addPartition(request, each, want, partitionBytesMax));
            return;
        }
        round.changed()
                .forEach((each, want) -> {
                    if (!want.equals(sent.get(each))) {
                        addPartition(request, each, want, partitionBytesMax);
                    }
                });
        for (PartitionId each : round.paused()) {
            if (sent.remove(each) != null) {
                forget(request, each);
            }
        }
    }

    private void addPartition(
            FetchRequestData request, PartitionId each, FetchTarget want, int bytesMax) {
        sent.put(each, want);
        Uuid topicId = WireIds.wire(each.topicId());
        byWire.put(new WireKey(topicId, each.partition()), each);
        var topics = request.topics();
        var last = topics.isEmpty() ? null : topics.getLast();
        if (last == null || !last.topicId().equals(topicId)) {
            last = new FetchRequestData.FetchTopic().setTopic(each.topic()).setTopicId(topicId);
            topics.add(last);
        }
        last.partitions()
                .add(
                        new FetchRequestData.FetchPartition()
                                .setPartition(each.partition())
                                .setFetchOffset(want.position().fetchOffset())
                                .setLogStartOffset(want.position().logStartOffset())
                                .setPartitionMaxBytes(bytesMax)
                                .setCurrentLeaderEpoch(want.leaderEpoch())
                                .setLastFetchedEpoch(
                                        Math.max(-1, want.position().lastFetchedEpoch())));
    }

    private void forget(FetchRequestData request, PartitionId gone) {
        Uuid topicId = WireIds.wire(gone.topicId());
        byWire.remove(new WireKey(topicId, gone.partition()));
        var topic = new FetchRequestData.ForgottenTopic();
        topic.setTopic(gone.topic()).setTopicId(topicId).partitions().add(gone.partition());
        request.forgottenTopicsData().add(topic);
    }

    /**
     * @return whether the response is valid; if not, the session has ended and the next request
     *     starts a new one
     */
    boolean accept(FetchResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            if (response.errorCode() == Errors.FETCH_SESSION_ID_NOT_FOUND.code()) {
                id = NONE;
            }
            reset();
            return false;
        }
        id = response.sessionId();
        if (id == NONE) {
            // The leader has no room for a session, or has just closed this one.
            reset();
        } else {
            epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        }
        return true;
    }

    /** The partition that a response refers to, or null if it was not requested. */
    @Nullable PartitionId requested(Uuid topicId, int partition) {
        return byWire.get(new WireKey(topicId, partition));
    }
}
