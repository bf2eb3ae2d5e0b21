package io.taffrail.broker.api;

import io.taffrail.broker.partition.Partition;
import io.taffrail.kernel.access.Access;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A fetch session (KIP-227): the partitions that a client reads, and which of them need to be
 * checked. A follower of ten thousand partitions fetches ten times per second, and almost none of
 * them has changed. A partition is checked when the client updates its position, when it has grown,
 * and for as long as the previous check found something.
 *
 * <p>Used by one request at a time, under the session's lock: a client may reconnect before the
 * broker has noticed that its first connection is gone. Partitions report growth on their own
 * threads, without the lock.
 */
final class FetchSession {

    /**
     * Identifies a partition by topic ID if the client uses IDs (the name is then empty), otherwise
     * by name.
     */
    record Key(String topic, @Nullable UUID topicId, int partition) {}

    /** The client's fetch position, and the offsets last sent to it. */
    final class Position {
        final Key key;
        FetchPartition asked;

        // Whether the follower's position has been reported to the partition; an error can delay
        // this.
        boolean isCounted;

        private volatile @Nullable Partition watched;
        private long toldHighWatermark = -1;
        private long toldLogStartOffset = -1;
        private final GrowthWatch records = new GrowthWatch(() -> onGrown(this, true));
        private final GrowthWatch highWatermark =
                new GrowthWatch(() -> onGrown(this, hasReaders()));

        Position(Key key, FetchPartition asked) {
            this.key = key;
            this.asked = asked;
        }

        /** Subscribes to the partition's growth. Call before reading. */
        void watch(Partition partition, boolean isReplica) {
            if (isClosed) {
                return;
            }
            watched = partition;
            if (isReplica) {
                records.keepAt(partition.pendingReplicaFetches());
                highWatermark.keepAt(partition.pendingFetches());
            } else {
                records.keepAt(partition.pendingFetches());
            }
        }

        private boolean hasReaders() {
            Partition partition = watched;
            return partition != null && partition.pendingReplicaFetches().doHaveReaders();
        }

        /** Whether the data contains anything that the client has not been sent. */
        boolean isNews(PartitionData data) {
            return data.errorCode() != Errors.NONE.code()
                    || data.records().sizeInBytes() > 0
                    || data.divergingEpoch().epoch() >= 0
                    || data.preferredReadReplica() >= 0
                    || data.highWatermark() != toldHighWatermark
                    || data.logStartOffset() != toldLogStartOffset;
        }

        /** Records that the data has been sent to the client. */
        void tell(PartitionData data) {
            // An error is repeated until the client has handled it.
            boolean isError = data.errorCode() != Errors.NONE.code();
            toldHighWatermark = isError ? -1 : data.highWatermark();
            toldLogStartOffset = data.logStartOffset();
            if (data.records().sizeInBytes() > 0 && toLookAt.remove(key) != null) {
                // Move a served partition to the end, so that every partition gets its turn.
                toLookAt.put(key, this);
            }
        }

        private void leave() {
            records.leave();
            highWatermark.leave();
        }
    }

    /** The heap size of a position with its map entries and watches. */
    private static final int POSITION_BYTES = 512;

    private final int id;
    private final boolean usesTopicIds;
    private final Map<Key, Position> positions = new LinkedHashMap<>();
    private final Map<Key, Position> toLookAt = new LinkedHashMap<>();
    private final ConcurrentLinkedQueue<Position> grown = new ConcurrentLinkedQueue<>();
    private final AtomicReference<@Nullable Runnable> waiter = new AtomicReference<>();
    private @Nullable Access rights;
    private int nextEpoch = 1;
    private long usedMs;
    private boolean isClosed;
    private long heapBytes;

    FetchSession(int id, boolean usesTopicIds, long nowMs) {
        this.id = id;
        this.usesTopicIds = usesTopicIds;
        this.usedMs = nowMs;
    }

    int id() {
        return id;
    }

    boolean usesTopicIds() {
        return usesTopicIds;
    }

    int nextEpoch() {
        return nextEpoch;
    }

    long usedMs() {
        return usedMs;
    }

    void advance(long nowMs) {
        // Wraps around to 1, because 0 would start a new session.
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        usedMs = nowMs;
    }

    void update(Map<Key, FetchPartition> changed, List<Key> forgotten) {
        changed.forEach((key, asked) -> {
            heapBytes += positions.containsKey(key) ? 0 : heapBytes(key);
            Position position = positions.computeIfAbsent(key, k -> new Position(k, asked));
            position.asked = asked;
            position.isCounted = false;
            toLookAt.put(key, position);
        });
        for (Key key : forgotten) {
            Position gone = positions.remove(key);
            toLookAt.remove(key);
            if (gone != null) {
                gone.leave();
                heapBytes -= heapBytes(key);
            }
        }
    }

    /**
     * Rechecks all partitions when the client's permissions have changed, so that it gets an error
     * for a partition that it may no longer read even if that partition is idle.
     */
    void readWith(Access access) {
        if (rights != null && rights != access) {
            toLookAt.putAll(positions);
        }
        rights = access;
    }

    static long heapBytes(Key key) {
        return POSITION_BYTES + key.topic().length();
    }

    long heapBytes() {
        return heapBytes;
    }

    Map<Key, Position> positions() {
        return positions;
    }

    /** The partitions that may have data, least recently served first. */
    List<Position> toLookAt() {
        takeGrown();
        return List.copyOf(toLookAt.values());
    }

    /** Returns the partitions that have grown since the last call, and marks them for checking. */
    List<Position> takeGrown() {
        List<Position> taken = new ArrayList<>();
        for (Position each = grown.poll(); each != null; each = grown.poll()) {
            if (positions.get(each.key) == each) {
                toLookAt.put(each.key, each);
                taken.add(each);
            }
        }
        return taken;
    }

    /** Stops checking a partition that has nothing new, until it grows. */
    void rest(Position position) {
        toLookAt.remove(position.key);
    }

    /**
     * @param woken called on any thread when there is data for the pending request
     */
    void wakeWhenGrown(Runnable woken) {
        waiter.set(woken);
    }

    /** Unregisters that request's callback, unless another request has replaced it. */
    void wakeNoMore(Runnable woken) {
        waiter.compareAndSet(woken, null);
    }

    private void onGrown(Position position, boolean isWaitedFor) {
        grown.add(position);
        Runnable waiting = waiter.get();
        if (isWaitedFor && waiting != null) {
            waiting.run();
        }
    }

    /** Releases the watches; no request uses the session afterwards. */
    void close() {
        isClosed = true;
        positions.values().forEach(Position::leave);
    }
}
