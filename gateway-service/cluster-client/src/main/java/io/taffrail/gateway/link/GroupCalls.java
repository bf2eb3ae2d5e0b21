package io.taffrail.gateway.link;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Asks the coordinator of a consumer group, as one of its members (KIP-848). */
public interface GroupCalls {

    /** The epoch of a member that is about to join. */
    int JOINING = 0;

    /** The epoch of a member that leaves. */
    int LEAVING = -1;

    CompletableFuture<Answer<Beat>> heartbeat(Heartbeat heartbeat);

    /**
     * Commits the offsets of the next records to read; all or none.
     *
     * @param memberEpoch -1 for a client that is not a member
     * @param notes what the client wants to find beside an offset; refused with
     *     OFFSET_METADATA_TOO_LARGE above offset.metadata.max.bytes
     */
    CompletableFuture<Answer<Committed>> commit(
            String group,
            String memberId,
            int memberEpoch,
            Map<TopicPartition, Long> nextOffsets,
            Map<TopicPartition, String> notes);

    /**
     * As above, and rejected when a topic has been recreated.
     *
     * @param topicIds of the topics that the offsets were read from; others are taken as they are
     *     now
     */
    default CompletableFuture<Answer<Committed>> commit(
            Committer by,
            Map<TopicPartition, Long> nextOffsets,
            Map<TopicPartition, String> notes,
            Map<String, UUID> topicIds) {
        return commit(by.group(), by.memberId(), by.memberEpoch(), nextOffsets, notes);
    }

    /** As above, without notes. */
    default CompletableFuture<Answer<Committed>> commit(
            String group, String memberId, int memberEpoch, Map<TopicPartition, Long> nextOffsets) {
        return commit(group, memberId, memberEpoch, nextOffsets, Map.of());
    }

    /** What the group has committed; partitions of which it has nothing are left out. */
    CompletableFuture<Answer<Map<TopicPartition, Position>>> positions(
            String group, List<TopicPartition> partitions);

    /**
     * A committed position.
     *
     * @param offset of the next record to read
     * @param note the client's own (Kafka's metadata), or empty
     */
    record Position(long offset, String note) {}

    /** The offsets of {@link #positions}. */
    default CompletableFuture<Answer<Map<TopicPartition, Long>>> committed(
            String group, List<TopicPartition> partitions) {
        return positions(group, partitions)
                .thenApply(answer ->
                        answer.map(positions -> {
                            Map<TopicPartition, Long> offsets = new HashMap<>();
                            positions.forEach((partition, position) ->
                                    offsets.put(partition, position.offset()));
                            return offsets;
                        }));
    }

    /**
     * A member's sign of life.
     *
     * @param memberId chosen by the member, for its whole life
     * @param rebalanceTimeoutMs how long it may take to let partitions go
     * @param topics what it reads
     * @param owned what it reads now; null where all is as it said before. With it the member says
     *     everything, and is told everything
     */
    record Heartbeat(
            String group,
            String memberId,
            int memberEpoch,
            int rebalanceTimeoutMs,
            List<String> topics,
            @Nullable Set<TopicPartition> owned) {}

    /**
     * The coordinator's answer.
     *
     * @param intervalMs when to send the next
     * @param assigned what the member is to read, or null when that has not changed
     * @param topicIds of the assigned topics
     */
    record Beat(
            int memberEpoch,
            int intervalMs,
            @Nullable Set<TopicPartition> assigned,
            Map<String, UUID> topicIds) {
        public Beat(int memberEpoch, int intervalMs, @Nullable Set<TopicPartition> assigned) {
            this(memberEpoch, intervalMs, assigned, Map.of());
        }
    }

    /** Offsets were committed. */
    record Committed() {
        public static final Committed DONE = new Committed();
    }
}
