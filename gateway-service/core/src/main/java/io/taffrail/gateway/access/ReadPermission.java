package io.taffrail.gateway.access;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The permission to read some topics, alone or as a member of a group. A stream checks it before
 * each round, so the result is cached while the rules are unchanged.
 */
public final class ReadPermission {

    private final CallerAccess caller;
    private final List<String> topics;
    private final @Nullable String group;
    private final boolean isSubscriber;
    private volatile @Nullable Access allowedBy;

    /**
     * @param group the group whose offsets are read and committed; null for a reader without one
     */
    public ReadPermission(CallerAccess caller, List<String> topics, @Nullable String group) {
        this(caller, topics, group, false);
    }

    /**
     * For a stream or a WebSocket, which can join the group of a browser token. Queues and REST
     * consumers cannot, because they do not filter by the token's key.
     */
    public static ReadPermission ofSubscriber(
            CallerAccess caller, List<String> topics, @Nullable String group) {
        return new ReadPermission(caller, topics, group, true);
    }

    private ReadPermission(
            CallerAccess caller,
            List<String> topics,
            @Nullable String group,
            boolean isSubscriber) {
        this.isSubscriber = isSubscriber;
        this.caller = caller;
        this.topics = List.copyOf(topics);
        this.group = group;
    }

    public List<String> topics() {
        return topics;
    }

    /** The scope of the reader's token; null for all records of the topics. */
    public @Nullable TokenScope scope() {
        return caller.scope();
    }

    /** Returns a rejection if the reader is throttled, or else null. */
    public @Nullable Rejection overQuota() {
        return caller.overQuota(QuotaKey.CONSUMER_BYTE_RATE);
    }

    /** Records the bytes sent to the reader against its quota. */
    public void recordRead(long bytes) {
        caller.recordUsage(QuotaKey.CONSUMER_BYTE_RATE, bytes);
    }

    /** An expired token does not count, because its client can still send a new one. */
    public boolean isRevoked() {
        return rejection() != null && !caller.hasExpired();
    }

    /** Returns a rejection if the topics may not currently be read, or else null. */
    public @Nullable Rejection rejection() {
        Access now = caller.now();
        if (now == allowedBy) {
            return caller.authenticationError();
        }
        if (group != null && !(isSubscriber && caller.hasTokenFor(group))) {
            Rejection ofGroup = caller.rejection(Operation.READ, ResourceKind.GROUP, group);
            if (ofGroup != null) {
                return ofGroup;
            }
        }
        for (String topic : topics) {
            Rejection ofTopic = caller.rejection(Operation.READ, ResourceKind.TOPIC, topic);
            if (ofTopic != null) {
                return ofTopic;
            }
        }
        allowedBy = now;
        return caller.authenticationError();
    }
}
