package io.taffrail.broker.queue.api;

import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.queue.state.Acknowledgement;
import io.taffrail.broker.queue.state.WorkerLocks;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.HeldLocks;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.WorkerSession;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The share sessions of a broker. Ending a session releases its member's records. A Kafka consumer
 * has a session while it is connected, and a gateway's worker while it holds records. Thread-safe.
 */
final class ShareSessions {

    static final int OPEN = 0;
    static final int CLOSE = -1;

    private static final int PARTITION_BYTES = 128;

    record Member(String group, String id, boolean isWorker) {

        Member(String group, String id) {
            this(group, id, false);
        }

        static Member of(String group, WorkerSession worker) {
            return new Member(group, Long.toHexString(worker.id()), true);
        }
    }

    private static final class Session {
        /**
         * Includes partitions that the member no longer fetches, mapped to false, because it may
         * still hold their records.
         */
        final Map<QueueKey, Boolean> partitions = new LinkedHashMap<>();

        Object connection = "";
        int epoch;
        @Nullable WorkerLocks worker;
    }

    private final Queues queues;
    private final SharedPool memory;
    private final Map<Member, Session> sessions = new HashMap<>();
    private final Set<Object> connections = new HashSet<>();
    private int workers;

    ShareSessions(Queues queues, SharedPool memory) {
        this.queues = queues;
        this.memory = memory;
    }

    /** Why the request cannot be served at all, or null. */
    @Nullable Rejection validate(Member member) {
        return member.group.isEmpty() || member.id.isEmpty()
                ? new Rejection(
                        ErrorCode.INVALID_REQUEST,
                        "the group id or the member id is empty: specify both")
                : null;
    }

    synchronized @Nullable Rejection open(Member member, Exchange exchange) {
        int max = queues.configs().brokerInt(ShareConfigs.MAX_SESSIONS);
        if (!sessions.containsKey(member)
                && (sessions.size() - workers >= max || memory.isExhausted())) {
            return new Rejection(
                    ErrorCode.SHARE_SESSION_LIMIT_REACHED,
                    "this broker has %d share sessions and cannot take more: increase %s (%d) or TAFFRAIL_HEAP"
                            .formatted(sessions.size() - workers, ShareConfigs.MAX_SESSIONS, max));
        }
        Session session = sessions.computeIfAbsent(member, _ -> new Session());
        session.connection = connection(exchange);
        session.epoch = 1;
        session.partitions.replaceAll((_, _) -> false);
        return null;
    }

    private Object connection(Exchange exchange) {
        Object connection = exchange.connection();
        if (connections.add(connection)) {
            exchange.onDisconnect(() -> onDisconnect(connection));
        }
        return connection;
    }

    /**
     * Opens or continues a worker's session. The number of these sessions is limited by the number
     * of locks.
     */
    synchronized WorkerLocks enter(String group, WorkerSession request, Exchange exchange) {
        Member member = Member.of(group, request);
        Object connection = connection(exchange);
        Session session = sessions.get(member);
        if (session != null && session.worker != null && session.connection.equals(connection)) {
            session.worker.onRequest(request);
            return session.worker;
        }
        // The gateway has lost the earlier connection, and possibly a response.
        close(member);
        session = new Session();
        session.connection = connection;
        session.worker = new WorkerLocks(request);
        sessions.put(member, session);
        workers++;
        return session.worker;
    }

    /**
     * Records the partitions in which a worker's fetch has locked records, and returns everything
     * that it holds.
     */
    synchronized HeldLocks leave(
            Member member, WorkerLocks worker, List<QueueKey> locked, Exchange exchange) {
        if (worker.isClosed()) {
            return HeldLocks.NOTHING;
        }
        HeldLocks heldLocks = worker.heldLocks();
        if (!exchange.isConnected()) {
            close(member);
        } else if (heldLocks.equals(HeldLocks.NOTHING)) {
            close(member, WorkerSession.Step.KEEP);
        } else {
            var _ = update(member, locked, List.of());
        }
        return heldLocks;
    }

    /** Checks and advances the epoch of a later request. */
    synchronized @Nullable Rejection resume(Member member, int epoch) {
        Session session = sessions.get(member);
        if (session == null && epoch != OPEN) {
            return new Rejection(
                    ErrorCode.SHARE_SESSION_NOT_FOUND,
                    "member " + member.id + " has no share session: fetch with epoch 0");
        }
        if (session == null || (epoch != CLOSE && epoch != session.epoch)) {
            return new Rejection(
                    ErrorCode.INVALID_SHARE_SESSION_EPOCH,
                    "share session epoch " + epoch + " is not the next one: fetch with epoch 0");
        }
        session.epoch = session.epoch == Integer.MAX_VALUE ? 1 : session.epoch + 1;
        return null;
    }

    /**
     * Returns the partitions to fetch from. Partitions that do not exist are not stored in the
     * session.
     */
    synchronized List<QueueKey> update(
            Member member, Collection<QueueKey> added, Collection<QueueKey> forgotten) {
        Session session = sessions.get(member);
        if (session == null) {
            return new ArrayList<>();
        }
        int before = session.partitions.size();
        added.forEach(key -> session.partitions.put(key, true));
        forgotten.forEach(key -> session.partitions.replace(key, false));
        List<QueueKey> fetched = new ArrayList<>();
        session.partitions.forEach((key, isFetched) -> {
            if (isFetched) {
                fetched.add(key);
            }
        });
        MetadataImage image = queues.image();
        session.partitions
                .keySet()
                .removeIf(key -> image.partition(key.topicId(), key.partition()) == null);
        memory.add((long) PARTITION_BYTES * (session.partitions.size() - before));
        return fetched;
    }

    /**
     * A worker is not at fault if its gateway disconnects, so the delivery does not count as an
     * attempt.
     */
    void close(Member member) {
        close(member, WorkerSession.Step.RETURN);
    }

    /**
     * @param step what happens to a worker's records
     */
    synchronized void close(Member member, WorkerSession.Step step) {
        Session session = sessions.remove(member);
        if (session == null) {
            return;
        }
        memory.add((long) -PARTITION_BYTES * session.partitions.size());
        WorkerLocks worker = session.worker;
        if (worker == null) {
            session.partitions.keySet().forEach(key -> queues.releaseAll(key, member.id));
            return;
        }
        workers--;
        worker.close();
        if (step != WorkerSession.Step.KEEP) {
            var type = Acknowledgement.Type.valueOf(step.name());
            session.partitions.keySet().forEach(key -> queues.releaseAll(key, worker, type));
        }
    }

    private synchronized void onDisconnect(Object connection) {
        connections.remove(connection);
        sessions.entrySet().stream()
                .filter(each -> each.getValue().connection.equals(connection))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::close);
    }
}
