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
        FetchPartition requested;

        // Whether the follower's position has been reported to the partition; an error can delay
        // this.
        private boolean isReported;

        private volatile @Nullable Partition watched;
        private long sentHighWatermark = -1;
        private long sentLogStartOffset = -1;
        private final FetchWatch records = new FetchWatch(() -> onGrown(this, true));
        private final FetchWatch highWatermark = new FetchWatch(() -> onGrown(this, hasReaders()));

        Position(Key key, FetchPartition requested) {
            this.key = key;
            this.requested = requested;
        }

        /** Subscribes to the partition's growth. Call before reading. */
        void watch(Partition partition, boolean isReplica) {
            if (isClosed) {
                return;
            }
            watched = partition;
            if (isReplica) {
                records.register(partition.pendingReplicaFetches());
                highWatermark.register(partition.pendingFetches());
            } else {
                records.register(partition.pendingFetches());
            }
        }

        /** Returns false if the position has already been reported. */
        boolean markReported() {
            boolean isNew = !isReported;
            isReported = true;
            return isNew;
        }

        private boolean hasReaders() {
            Partition partition = watched;
            return partition != null && partition.pendingReplicaFetches().hasReaders();
        }

        /** Whether the data contains anything that the client has not been sent. */
        boolean hasUpdate(PartitionData data) {
            return data.errorCode() != Errors.NONE.code()
                    || data.records().sizeInBytes() > 0
                    || data.divergingEpoch().epoch() >= 0
                    || data.preferredReadReplica() >= 0
                    || data.highWatermark() != sentHighWatermark
                    || data.logStartOffset() != sentLogStartOffset;
        }

        /** Records that the data has been sent to the client. */
        void markSent(PartitionData data) {
            // An error is repeated until the client has handled it.
            // A follower that must truncate ignores the high watermark too.
            boolean isError =
                    data.errorCode() != Errors.NONE.code() || data.divergingEpoch().epoch() >= 0;
            sentHighWatermark = isError ? -1 : data.highWatermark();
            sentLogStartOffset = data.logStartOffset();
            if ((isError || data.records().sizeInBytes() > 0) && toCheck.remove(key) != null) {
                // Move a served partition to the end, so that every partition gets its turn.
                toCheck.put(key, this);
            }
        }

        private void unwatch() {
            records.unregister();
            highWatermark.unregister();
        }
    }

    /** The heap size of a position with its map entries and watches. */
    private static final int POSITION_BYTES = 512;

    private final int id;
    private final boolean usesTopicIds;
    private final Map<Key, Position> positions = new LinkedHashMap<>();
    private final Map<Key, Position> toCheck = new LinkedHashMap<>();
    private final ConcurrentLinkedQueue<Position> grown = new ConcurrentLinkedQueue<>();
    private final AtomicReference<@Nullable Runnable> waiter = new AtomicReference<>();
    private @Nullable Access permissions;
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
        changed.forEach((key, requested) -> {
            heapBytes += positions.containsKey(key) ? 0 : heapBytes(key);
            Position position = positions.computeIfAbsent(key, k -> new Position(k, requested));
            if (position.requested.currentLeaderEpoch() != requested.currentLeaderEpoch()) {
                // The client may have dropped the responses of the earlier epoch.
                position.sentHighWatermark = -1;
            }
            position.requested = requested;
            position.isReported = false;
            toCheck.put(key, position);
        });
        for (Key key : forgotten) {
            Position gone = positions.remove(key);
            toCheck.remove(key);
            if (gone != null) {
                gone.unwatch();
                heapBytes -= heapBytes(key);
            }
        }
    }

    /**
     * Rechecks all partitions when the client's permissions have changed, so that it gets an error
     * for a partition that it may no longer read even if that partition is idle.
     */
    void recheckIfAccessChanged(Access access) {
        if (permissions != null && permissions != access) {
            toCheck.putAll(positions);
        }
        permissions = access;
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
    List<Position> toCheck() {
        takeGrown();
        return List.copyOf(toCheck.values());
    }

    int toCheckCount() {
        return toCheck.size();
    }

    /** Returns the partitions that have grown since the last call, and marks them for checking. */
    List<Position> takeGrown() {
        List<Position> taken = new ArrayList<>();
        for (Position each = grown.poll(); each != null; each = grown.poll()) {
            if (positions.get(each.key) == each) {
                toCheck.put(each.key, each);
                taken.add(each);
            }
        }
        return taken;
    }

    /** Stops checking a partition that has nothing new, until it grows. */
    void markIdle(Position position) {
        toCheck.remove(position.key);
    }

    /**
     * @param woken called on any thread when there is data for the pending request
     */
    void wakeWhenGrown(Runnable woken) {
        waiter.set(woken);
    }

    /** Unregisters that request's callback, unless another request has replaced it. */
    void cancelWake(Runnable woken) {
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
        positions.values().forEach(Position::unwatch);
    }
}
