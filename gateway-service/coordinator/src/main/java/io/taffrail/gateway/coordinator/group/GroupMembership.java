package io.taffrail.gateway.coordinator.group;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The members of one group, independent of its protocol. */
public interface GroupMembership {

    GroupType type();

    /** Kafka's state name, such as {@code Stable}, {@code Empty} or {@code Reconciling}. */
    String state();

    /** The protocol type, such as {@code consumer} or {@code connect}; may be empty. */
    String protocolType();

    int memberCount();

    default boolean hasMembers() {
        return memberCount() > 0;
    }

    /** The number of rebalances, according to the log. */
    long rebalances();

    /** The rebalances that this gateway has seen, with their causes. */
    RecentRebalances recentRebalances();

    /** The partitions currently assigned to the members; empty if unknown. */
    Set<TopicPartition> assigned(MetadataImage image);

    /**
     * When the group became empty, according to the log; a time in the distant past if that is
     * unknown.
     */
    default long emptySinceMs() {
        return Long.MIN_VALUE / 2;
    }

    /**
     * Returns a rejection if the offset commit is not allowed, or else null.
     *
     * @param memberId empty for a client that is not a member, such as an admin tool
     * @param generation the generation or member epoch; negative for a client that is not a member
     */
    @Nullable Rejection validateCommit(
            String memberId, @Nullable String instanceId, int generation, boolean isTransactional);

    /**
     * Whether a commit that {@link #validateCommit} rejected is still valid for this partition: the
     * member has owned it since that epoch, so no other member can have committed for it
     * (KIP-1251).
     */
    default boolean hasHeldSince(String memberId, int memberEpoch, UUID topicId, int partition) {
        return false;
    }

    /** Whether the member has partitions of a deleted topic, and does not have this one. */
    default boolean mayMeanDeletedTopic(
            String memberId, UUID topicId, int partition, MetadataImage image) {
        return false;
    }

    /**
     * Validates an offset fetch like a commit. {@code memberId} is null if the client did not send
     * one.
     */
    @Nullable Rejection validateFetch(@Nullable String memberId, int memberEpoch);

    /** A member has committed. In the classic protocol, this counts as a heartbeat. */
    void onCommit(String memberId, Turn<GroupEntry> turn);

    /** Whether a member subscribes to that topic, so that its offsets must be retained. */
    boolean isSubscribedTo(String topic);

    /** Whether it has members whose topics the coordinator cannot determine. */
    default boolean hasUnknownSubscription() {
        return hasMembers() && !protocolType().equals("consumer");
    }

    /** Deletes the membership's entries from the log. Called only when there are no members. */
    void erase(Turn<GroupEntry> turn);
}
