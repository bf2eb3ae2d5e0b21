package io.taffrail.broker.api;

import io.taffrail.broker.api.FetchSession.Key;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.runtime.Clock;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A broker's fetch sessions, limited in number and memory. Idle sessions expire. A consumer is
 * served without a session if there is no room. Followers have priority.
 */
final class FetchSessions {

    static final int NO_SESSION = 0;
    private static final int FINAL_EPOCH = -1;
    private static final int INITIAL_EPOCH = 0;

    /** Kafka's min.incremental.fetch.session.eviction.ms. */
    private static final long EVICTABLE_AFTER_MS = 120_000;

    private final int sessionsMax;
    private final SharedPool memory;
    private final Clock clock;
    private final RandomGenerator random;

    /** Least recently used first. */
    private final LinkedHashMap<Integer, FetchSession> sessions =
            new LinkedHashMap<>(16, 0.75f, true);

    private final Set<Integer> ofFollowers = new HashSet<>();
    private boolean isExpiryScheduled;

    /**
     * The result of a session lookup: an error, a session, or neither for a full fetch without a
     * session.
     *
     * @param incremental whether only changes are returned
     */
    record Lookup(Errors error, @Nullable FetchSession session, boolean incremental) {}

    FetchSessions(int sessionsMax, SharedPool memory, Clock clock, RandomGenerator random) {
        this.sessionsMax = sessionsMax;
        this.memory = memory;
        this.clock = clock;
        this.random = random;
    }

    synchronized Lookup begin(
            int sessionId,
            int epoch,
            Map<Key, FetchPartition> requested,
            List<Key> forgotten,
            boolean isFollower,
            boolean usesTopicIds) {
        expire();
        if (epoch == FINAL_EPOCH || epoch == INITIAL_EPOCH) {
            close(sessionId);
            return new Lookup(
                    Errors.NONE,
                    epoch == INITIAL_EPOCH ? create(requested, isFollower, usesTopicIds) : null,
                    false);
        }
        FetchSession session = sessions.get(sessionId);
        if (session == null) {
            return new Lookup(Errors.FETCH_SESSION_ID_NOT_FOUND, null, true);
        }
        if (session.nextEpoch() != epoch) {
            return new Lookup(Errors.INVALID_FETCH_SESSION_EPOCH, null, true);
        }
        if (session.usesTopicIds() != usesTopicIds) {
            // The client could never remove the partitions that it added in the other form.
            return new Lookup(Errors.FETCH_SESSION_TOPIC_ID_ERROR, null, true);
        }
        long grownBytes;
        synchronized (session) {
            session.advance(clock.stopwatchMs());
            grownBytes = update(session, requested, forgotten);
        }
        if (grownBytes > 0 && !makeRoom(0, 0, isFollower) && !isFollower) {
            close(sessionId);
            return new Lookup(Errors.FETCH_SESSION_ID_NOT_FOUND, null, true);
        }
        return new Lookup(Errors.NONE, session, true);
    }

    private long update(
            FetchSession session, Map<Key, FetchPartition> requested, List<Key> forgotten) {
        long before = session.heapBytes();
        session.update(requested, forgotten);
        memory.add(session.heapBytes() - before);
        return session.heapBytes() - before;
    }

    private @Nullable FetchSession create(
            Map<Key, FetchPartition> requested, boolean isFollower, boolean usesTopicIds) {
        long bytes = requested.keySet().stream().mapToLong(FetchSession::heapBytes).sum();
        boolean hasRoom = makeRoom(1, bytes, isFollower);
        if (!hasRoom
                && (!isFollower
                        || memory.takenBytes() + bytes > 2 * memory.bytesMax()
                        || sessions.size() >= sessionsMax)) {
            return null;
        }
        int id = random.nextInt(1, Integer.MAX_VALUE);
        while (sessions.containsKey(id)) {
            id = random.nextInt(1, Integer.MAX_VALUE);
        }
        var session = new FetchSession(id, usesTopicIds, clock.stopwatchMs());
        sessions.put(id, session);
        if (isFollower) {
            ofFollowers.add(id);
        }
        update(session, requested, List.of());
        return session;
    }

    /** Only a follower can evict sessions, and only those of consumers. */
    private boolean makeRoom(int count, long bytes, boolean isFollower) {
        while (sessions.size() + count > sessionsMax || memory.freeBytes() < bytes) {
            Optional<FetchSession> evicted =
                    sessions.values().stream()
                            .filter(each -> isFollower && !ofFollowers.contains(each.id()))
                            .findFirst();
            if (evicted.isEmpty()) {
                return false;
            }
            close(evicted.get().id());
        }
        return true;
    }

    private boolean isIdle(FetchSession session) {
        return session.usedMs() <= clock.stopwatchMs() - EVICTABLE_AFTER_MS;
    }

    /**
     * Expires the current sessions even if no more requests arrive.
     *
     * @param timer runs a task after the given number of milliseconds
     */
    synchronized void scheduleExpiry(ObjLongConsumer<Runnable> timer) {
        if (isExpiryScheduled || sessions.isEmpty()) {
            return;
        }
        isExpiryScheduled = true;
        long leftMs =
                sessions.firstEntry().getValue().usedMs()
                        + EVICTABLE_AFTER_MS
                        - clock.stopwatchMs();
        timer.accept(() -> onExpiryDue(timer), Math.clamp(leftMs, 1, EVICTABLE_AFTER_MS));
    }

    private synchronized void onExpiryDue(ObjLongConsumer<Runnable> timer) {
        isExpiryScheduled = false;
        expire();
        scheduleExpiry(timer);
    }

    /** Returns the memory of abandoned sessions to the pool. */
    private void expire() {
        while (!sessions.isEmpty() && isIdle(sessions.firstEntry().getValue())) {
            close(sessions.firstEntry().getKey());
        }
    }

    private void close(int id) {
        FetchSession session = sessions.remove(id);
        if (session != null) {
            ofFollowers.remove(id);
            synchronized (session) {
                memory.release(session.heapBytes());
                session.close();
            }
        }
    }
}
