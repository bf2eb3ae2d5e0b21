package io.taffrail.gateway.clusterclient.kafka;

import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader.Fetched;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.wire.ErrorDetail;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/**
 * The client side of a fetch session (KIP-227): a request lists only what has changed. One request
 * at a time.
 */
final class ClientFetchSession {

    private static final int RESPONSE_BYTES_MAX = 16 << 20;

    private Map<Key, Position> positions = Map.of();

    /**
     * The last reported offsets. A response omits the partitions whose offsets have not changed.
     */
    private final Map<Key, Fetched> reported = new HashMap<>();

    private final Set<Key> movedStarts = new HashSet<>();
    private int id;
    private int epoch;

    record Key(UUID topicId, int partition) {}

    record Position(long offset, int maxBytes, int leaderEpoch) {}

    /** The next request, after which the session has exactly these positions. */
    FetchRequestData request(Map<Key, Position> wanted, int maxWaitMs, Isolation isolation) {
        if (epoch == 0) {
            positions = Map.of();
            reported.clear();
        }
        FetchRequestData request =
                request(maxWaitMs, isolation)
                        .setMaxBytes(RESPONSE_BYTES_MAX)
                        .setSessionId(id)
                        .setSessionEpoch(epoch);
        Map<UUID, FetchTopic> changed = new LinkedHashMap<>();
        wanted.forEach((key, position) -> {
            if (!position.equals(positions.get(key))) {
                changed.computeIfAbsent(key.topicId(), ClientFetchSession::topic)
                        .partitions()
                        .add(partition(key, position));
            }
        });
        Map<UUID, ForgottenTopic> removed = new LinkedHashMap<>();
        for (Key key : positions.keySet()) {
            if (!wanted.containsKey(key)) {
                reported.remove(key);
                removed.computeIfAbsent(
                                key.topicId(),
                                topicId -> new ForgottenTopic().setTopicId(WireIds.wire(topicId)))
                        .partitions()
                        .add(key.partition());
            }
        }
        positions = wanted;
        return request.setTopics(List.copyOf(changed.values()))
                .setForgottenTopicsData(List.copyOf(removed.values()));
    }

    /** A request without a session and without partitions. */
    static FetchRequestData request(int maxWaitMs, Isolation isolation) {
        return new FetchRequestData()
                .setReplicaId(WirePartitions.NO_REPLICA)
                .setMaxWaitMs(maxWaitMs)
                .setMinBytes(1)
                .setIsolationLevel(isolation.code())
                .setSessionEpoch(-1);
    }

    static FetchTopic topic(UUID topicId) {
        return new FetchTopic().setTopicId(WireIds.wire(topicId));
    }

    static FetchPartition partition(Key key, Position position) {
        return new FetchPartition()
                .setPartition(key.partition())
                .setCurrentLeaderEpoch(position.leaderEpoch())
                .setFetchOffset(position.offset())
                .setPartitionMaxBytes(position.maxBytes());
    }

    /** Returns the partitions that have records, an error or a pending download. */
    Map<Key, PartitionData> accept(FetchResponseData response, Isolation isolation) {
        // A broker without a free slot returns session 0, and the next request is a full one.
        id = response.sessionId();
        epoch = id == 0 ? 0 : epoch % Integer.MAX_VALUE + 1;
        movedStarts.clear();
        Map<Key, PartitionData> results = new HashMap<>();
        for (var topic : response.responses()) {
            for (PartitionData data : topic.partitions()) {
                var key = new Key(WireIds.java(topic.topicId()), data.partitionIndex());
                Fetched before =
                        reported.put(
                                key, WireFetches.fetched(data, ByteBuffer.allocate(0), isolation));
                if (before != null
                        && before.logStartOffset() >= 0
                        && data.logStartOffset() > before.logStartOffset()) {
                    movedStarts.add(key);
                }
                if (CallErrors.isError(data.errorCode())
                        || ErrorDetail.of(data) != null
                        || WireFetches.batches(data).hasRemaining()) {
                    results.put(key, data);
                }
            }
        }
        return results;
    }

    /** The offsets of a partition without its records; -1 while the broker has reported none. */
    Fetched offsets(Key key) {
        Fetched known = reported.get(key);
        return known == null ? new Fetched(ByteBuffer.allocate(0), -1, -1) : known;
    }

    /**
     * Whether the last response has raised the log start, which a reader with a cache must learn.
     */
    boolean hasStartMoved(Key key) {
        return movedStarts.contains(key);
    }

    /** The next request is a full one, and replaces the session. */
    void reset() {
        epoch = 0;
    }
}
