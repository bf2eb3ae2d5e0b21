package io.taffrail.gateway.clusterclient;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Sends a member's requests to the coordinator of a consumer group (KIP-848). */
public interface GroupCalls {

    /** The epoch of a member that is about to join. */
    int JOINING = 0;

    /** The epoch of a member that leaves. */
    int LEAVING = -1;

    CompletableFuture<CallResult<HeartbeatResponse>> heartbeat(Heartbeat heartbeat);

    /**
     * Commits the offsets of the next records to read, atomically.
     *
     * @param memberEpoch -1 for a client that is not a member
     * @param offsetMetadata the client's metadata for each offset; fails with
     *     OFFSET_METADATA_TOO_LARGE above offset.metadata.max.bytes
     */
    CompletableFuture<CallResult<Committed>> commit(
            String group,
            String memberId,
            int memberEpoch,
            Map<TopicPartition, Long> nextOffsets,
            Map<TopicPartition, String> offsetMetadata);

    /**
     * As above, but rejected if a topic has been recreated.
     *
     * @param topicIds the ids of the topics that the offsets were read from; other topics use their
     *     current ids
     */
    default CompletableFuture<CallResult<Committed>> commit(
            Committer by,
            Map<TopicPartition, Long> nextOffsets,
            Map<TopicPartition, String> offsetMetadata,
            Map<String, UUID> topicIds) {
        return commit(by.group(), by.memberId(), by.memberEpoch(), nextOffsets, offsetMetadata);
    }

    /** As above, without offset metadata. */
    default CompletableFuture<CallResult<Committed>> commit(
            String group, String memberId, int memberEpoch, Map<TopicPartition, Long> nextOffsets) {
        return commit(group, memberId, memberEpoch, nextOffsets, Map.of());
    }

    /** The group's committed offsets. Partitions without one are omitted. */
    CompletableFuture<CallResult<Map<TopicPartition, Position>>> positions(
            String group, List<TopicPartition> partitions);

    /**
     * A committed position.
     *
     * @param offset the offset of the next record to read
     * @param metadata the client's offset metadata, or empty
     */
    record Position(long offset, String metadata) {}

    /** The offsets of {@link #positions}. */
    default CompletableFuture<CallResult<Map<TopicPartition, Long>>> committed(
            String group, List<TopicPartition> partitions) {
        return positions(group, partitions)
                .thenApply(response ->
                        response.map(positions -> {
                            Map<TopicPartition, Long> offsets = new HashMap<>();
                            positions.forEach((partition, position) ->
                                    offsets.put(partition, position.offset()));
                            return offsets;
                        }));
    }

    /**
     * A member's heartbeat request.
     *
     * @param memberId chosen by the member, and constant for its lifetime
     * @param rebalanceTimeoutMs how long it may take to revoke partitions
     * @param topics its subscription
     * @param owned the partitions that it owns; null if nothing has changed. If present, this is a
     *     full heartbeat, which gets a full response
     */
    record Heartbeat(
            String group,
            String memberId,
            int memberEpoch,
            int rebalanceTimeoutMs,
            List<String> topics,
            @Nullable Set<TopicPartition> owned) {}

    /**
     * The coordinator's heartbeat response.
     *
     * @param intervalMs when to send the next heartbeat
     * @param assigned the member's assignment, or null if it is unchanged
     * @param topicIds the ids of the assigned topics
     */
    record HeartbeatResponse(
            int memberEpoch,
            int intervalMs,
            @Nullable Set<TopicPartition> assigned,
            Map<String, UUID> topicIds) {
        public HeartbeatResponse(
                int memberEpoch, int intervalMs, @Nullable Set<TopicPartition> assigned) {
            this(memberEpoch, intervalMs, assigned, Map.of());
        }
    }

    /** Offsets were committed. */
    record Committed() {
        public static final Committed DONE = new Committed();
    }
}
