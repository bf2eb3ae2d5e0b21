package io.taffrail.gateway.clusterclient;

import io.taffrail.gateway.clusterclient.GroupCalls.Heartbeat;
import io.taffrail.gateway.clusterclient.GroupCalls.HeartbeatResponse;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Loop;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A member of a consumer group (KIP-848). It sends heartbeats and reconciles its assignment. It
 * finishes revoking a partition before acknowledging the revocation, because another member then
 * starts reading it. Owned by the loop.
 */
public final class GroupMember {

    private static final int REBALANCE_TIMEOUT_MS = 30_000;
    private static final long RETRY_MS = 100;

    /** A leave is retried for about five minutes. */
    private static final int LEAVE_RETRIES = 300;

    private static final long LEAVE_RETRY_MS = 1_000;

    private final GroupCalls calls;
    private final Loop loop;
    private final String group;
    private final String id;
    private List<String> topics;
    private final Listener listener;

    private final Set<TopicPartition> owned = new HashSet<>();
    private final Map<String, UUID> topicIds = new HashMap<>();

    private volatile int epoch = GroupCalls.JOINING;
    private @Nullable Set<TopicPartition> target;
    private boolean isRevoking;
    private boolean isHeartbeatInFlight;
    private boolean needsFullHeartbeat = true;
    private boolean isStopped;
    private boolean isSuspended;
    private int rounds;
    private Loop.@Nullable Timer next;

    /** Receives assignment changes. Called on the loop, which must not be blocked. */
    public interface Listener {

        /** The listener must start reading these partitions. */
        void onAssigned(Set<TopicPartition> partitions);

        /** The coordinator has sent an empty assignment. */
        default void onUnassigned() {}

        /**
         * These partitions are being revoked. The listener must commit what it has delivered, and
         * deliver nothing from them after the future completes.
         */
        CompletableFuture<?> onRevoked(Set<TopicPartition> partitions);

        /** These partitions may already belong to another member, so it is too late to commit. */
        void onLost(Set<TopicPartition> partitions);

        /** The member has failed permanently. */
        void onFailed(Rejection why);
    }

    /**
     * @param id unique, and constant for the member's lifetime
     * @param loop runs the member's tasks; shared with other members
     */
    public GroupMember(
            GroupCalls calls,
            Loop loop,
            String group,
            String id,
            List<String> topics,
            Listener listener) {
        this.calls = calls;
        this.loop = loop;
        this.group = group;
        this.id = id;
        this.topics = List.copyOf(topics);
        this.listener = listener;
    }

    /** Joins the group. Any thread. */
    public void start() {
        loop.execute(this::sendHeartbeat);
    }

    /** Changes the subscription without leaving the group. Any thread. */
    public void subscribe(List<String> newTopics) {
        loop.execute(() -> {
            topics = List.copyOf(newTopics);
            needsFullHeartbeat = true;
            sendHeartbeat();
        });
    }

    public String group() {
        return group;
    }

    public String id() {
        return id;
    }

    /** The epoch to commit with. Any thread. */
    public int epoch() {
        return epoch;
    }

    /** The id of an assigned topic, or null if the coordinator has not reported it. */
    public @Nullable UUID topicId(String topic) {
        return topicIds.get(topic);
    }

    /**
     * Leaves the group. The owner must commit first. Any thread.
     *
     * @return completes when the coordinator has responded, or cannot be reached
     */
    public CompletableFuture<?> leave() {
        var left = new CompletableFuture<Void>();
        loop.execute(() -> {
            if (isStopped) {
                left.complete(null);
                return;
            }
            end();
            leave(LEAVE_RETRIES).thenRun(() -> left.complete(null));
        });
        return left;
    }

    /**
     * Retries in the background: a coordinator that returns gives its members a new session, during
     * which no consumer would read this member's partitions.
     */
    private CompletableFuture<?> leave(int retries) {
        return sendLeave()
                .thenAccept(response -> {
                    if (retries > 0
                            && response instanceof CallResult.Failure<?>(Rejection why)
                            && isRetriable(why)) {
                        loop.execute(() -> loop.schedule(LEAVE_RETRY_MS, () -> leave(retries - 1)));
                    }
                });
    }

    /**
     * Gives up its partitions as lost, leaves the group, and rejoins when the future completes.
     * Call it on the loop.
     */
    public void suspendUntil(CompletableFuture<?> resumed) {
        if (isStopped || isSuspended) {
            return;
        }
        isSuspended = true;
        rejoin();
        sendLeave().thenCompose(_ -> resumed).thenRun(() -> loop.execute(this::resume));
    }

    private void resume() {
        isSuspended = false;
        sendHeartbeat();
    }

    private CompletableFuture<CallResult<HeartbeatResponse>> sendLeave() {
        return calls.heartbeat(
                new Heartbeat(group, id, GroupCalls.LEAVING, REBALANCE_TIMEOUT_MS, topics, null));
    }

    private void end() {
        isStopped = true;
        if (next != null) {
            next.cancel();
        }
    }

    private void sendHeartbeat() {
        if (isStopped || isSuspended || isHeartbeatInFlight) {
            return;
        }
        if (next != null) {
            next.cancel();
            next = null;
        }
        isHeartbeatInFlight = true;
        boolean isFull = needsFullHeartbeat;
        needsFullHeartbeat = false;
        int round = rounds;
        var heartbeat =
                new Heartbeat(
                        group,
                        id,
                        epoch,
                        REBALANCE_TIMEOUT_MS,
                        topics,
                        isFull ? Set.copyOf(owned) : null);
        calls.heartbeat(heartbeat)
                .thenAccept(response -> loop.execute(() -> onResponse(round, heartbeat, response)));
    }

    private void onResponse(int round, Heartbeat request, CallResult<HeartbeatResponse> response) {
        isHeartbeatInFlight = false;
        if (isStopped || round != rounds) {
            // A member that has resumed may have waited for this response.
            sendHeartbeat();
            return;
        }
        switch (response) {
            case CallResult.Success<HeartbeatResponse> given ->
                    applyResponse(request, given.value());
            case CallResult.Failure<HeartbeatResponse> rejected -> {
                // A response may have been lost, and with it an assignment that is not sent again.
                // A full heartbeat gets a full response.
                needsFullHeartbeat = true;
                onRejected(request, rejected.rejected());
            }
        }
    }

    private void applyResponse(Heartbeat request, HeartbeatResponse response) {
        epoch = response.memberEpoch();
        boolean hasLost = loseRecreated(response.topicIds());
        if (response.assigned() != null
                && (hasLost || !isConfirmed(request, response.assigned()))) {
            target = response.assigned();
        }
        reconcile();
        if (needsFullHeartbeat) {
            sendHeartbeat();
        } else {
            scheduleHeartbeat(response.intervalMs());
        }
    }

    /**
     * The partitions of a recreated topic are different partitions, although they have the same
     * names.
     */
    private boolean loseRecreated(Map<String, UUID> assignedIds) {
        Set<TopicPartition> lost = new HashSet<>();
        assignedIds.forEach((topic, id) -> {
            if (!id.equals(topicIds.put(topic, id))) {
                owned.stream().filter(each -> each.topic().equals(topic)).forEach(lost::add);
            }
        });
        if (!lost.isEmpty()) {
            owned.removeAll(lost);
            listener.onLost(lost);
        }
        return !lost.isEmpty();
    }

    /**
     * Whether the assignment equals the partitions that the member has just reported as owned. A
     * full heartbeat gets a full response, so without this check the two would confirm each other
     * forever.
     */
    private boolean isConfirmed(Heartbeat request, Set<TopicPartition> assigned) {
        return request.memberEpoch() != GroupCalls.JOINING
                && !isRevoking
                && assigned.equals(request.owned())
                && assigned.equals(owned);
    }

    /** Revokes partitions first, and adds new ones once that is done. */
    private void reconcile() {
        Set<TopicPartition> wanted = target;
        if (wanted == null || isRevoking) {
            return;
        }
        Set<TopicPartition> revoked = new HashSet<>(owned);
        revoked.removeAll(wanted);
        if (!revoked.isEmpty()) {
            isRevoking = true;
            int round = rounds;
            listener.onRevoked(revoked)
                    .whenComplete(
                            (_, _) -> loop.execute(() -> onRevocationComplete(round, revoked)));
            return;
        }
        Set<TopicPartition> more = new HashSet<>(wanted);
        more.removeAll(owned);
        target = null;
        // An empty assignment must also be acknowledged.
        needsFullHeartbeat = true;
        if (!more.isEmpty()) {
            owned.addAll(more);
            listener.onAssigned(more);
        } else if (owned.isEmpty()) {
            listener.onUnassigned();
        }
    }

    private void onRevocationComplete(int round, Set<TopicPartition> revoked) {
        if (isStopped || round != rounds) {
            return;
        }
        isRevoking = false;
        owned.removeAll(revoked);
        reconcile();
        needsFullHeartbeat = true;
        sendHeartbeat();
    }

    private void onRejected(Heartbeat request, Rejection why) {
        if (isRetriable(why)) {
            scheduleHeartbeat(RETRY_MS);
        } else if (isUnknown(request, why)) {
            rejoin();
        } else {
            end();
            listener.onFailed(
                    why.reason() == ErrorCode.GROUP_MAX_SIZE_REACHED
                            ? new Rejection(
                                    why.reason(), "group " + group + " is full: " + why.message())
                            : why);
        }
    }

    /**
     * Whether the coordinator no longer knows this member. If a member is away for longer than its
     * session timeout, its group may also be deleted or become a classic group; joining recreates
     * or converts it.
     */
    private static boolean isUnknown(Heartbeat request, Rejection why) {
        return switch (why.reason()) {
            case FENCED_MEMBER_EPOCH, UNKNOWN_MEMBER_ID -> true;
            case GROUP_ID_NOT_FOUND -> request.memberEpoch() != GroupCalls.JOINING;
            default -> false;
        };
    }

    /** A coordinator reports a failed write to its log as UNKNOWN_SERVER_ERROR. */
    public static boolean isRetriable(Rejection why) {
        return why.reason().isRetriable() || why.reason() == ErrorCode.UNKNOWN_SERVER_ERROR;
    }

    /** The coordinator has removed this member, so its partitions may belong to another. */
    private void rejoin() {
        rounds++;
        isRevoking = false;
        target = null;
        epoch = GroupCalls.JOINING;
        Set<TopicPartition> lost = Set.copyOf(owned);
        owned.clear();
        needsFullHeartbeat = true;
        if (!lost.isEmpty()) {
            listener.onLost(lost);
        }
        sendHeartbeat();
    }

    private void scheduleHeartbeat(long delayMs) {
        if (next != null) {
            next.cancel();
        }
        next = loop.schedule(delayMs, this::sendHeartbeat);
    }
}
