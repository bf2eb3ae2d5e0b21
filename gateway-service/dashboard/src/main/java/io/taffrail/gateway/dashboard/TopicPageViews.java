package io.taffrail.gateway.dashboard;

import io.taffrail.kernel.access.Operation;
import io.taffrail.protocol.wire.BrokerCompaction;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** JSON views of topics. Offsets are strings. */
public final class TopicPageViews {

    private TopicPageViews() {}

    /**
     * @param total how many topics match, on all pages
     */
    public record TopicPage(int total, List<Topic> items) {}

    /**
     * @param underReplicated partitions with fewer in-sync replicas than replicas
     * @param offline partitions without a leader
     * @param sizeBytes the size of the leaders' logs; null until a leader has reported it
     * @param remoteBytes the size in object storage; null unless the topic is tiered
     * @param retentionMs how long records are kept; -1 if unlimited, as without {@code delete} in
     *     the policy
     * @param retentionBytes per partition; -1 if unlimited
     * @param cleanupPolicy such as {@code delete} or {@code compact,delete}; empty for neither
     * @param mirror null unless the topic is mirrored
     */
    public record Topic(
            String name,
            String id,
            boolean internal,
            int partitions,
            int replicationFactor,
            int underReplicated,
            int offline,
            @Nullable Long sizeBytes,
            @Nullable Long remoteBytes,
            double recordsInPerS,
            double bytesInPerS,
            long retentionMs,
            long retentionBytes,
            String cleanupPolicy,
            @Nullable TopicLag worstLag,
            MirrorViews.@Nullable Mirror mirror) {}

    /**
     * @param seconds null if unknown
     */
    public record TopicLag(String group, String records, @Nullable Double seconds) {}

    /**
     * A topic with its partitions and consumer groups, in addition to the fields of {@link Topic}.
     *
     * @param groupsComplete false if some groups are not measured, and so may be missing
     * @param allowed the operations that the caller may perform on it
     * @param hold null unless it has {@code retention.groups}
     */
    public record TopicDetail(
            String name,
            String id,
            boolean internal,
            int partitions,
            int replicationFactor,
            int underReplicated,
            int offline,
            @Nullable Long sizeBytes,
            @Nullable Long remoteBytes,
            double recordsInPerS,
            double bytesInPerS,
            long retentionMs,
            long retentionBytes,
            String cleanupPolicy,
            @Nullable TopicLag worstLag,
            MirrorViews.@Nullable Mirror mirror,
            Map<Integer, Partition> partitionsById,
            Map<String, Reader> groups,
            boolean groupsComplete,
            List<Operation> allowed,
            @Nullable Hold hold) {

        static TopicDetail of(
                Topic topic,
                Map<Integer, Partition> partitions,
                Map<String, Reader> groups,
                boolean groupsComplete,
                List<Operation> allowed,
                @Nullable Hold hold) {
            return new TopicDetail(
                    topic.name(),
                    topic.id(),
                    topic.internal(),
                    topic.partitions(),
                    topic.replicationFactor(),
                    topic.underReplicated(),
                    topic.offline(),
                    topic.sizeBytes(),
                    topic.remoteBytes(),
                    topic.recordsInPerS(),
                    topic.bytesInPerS(),
                    topic.retentionMs(),
                    topic.retentionBytes(),
                    topic.cleanupPolicy(),
                    topic.worstLag(),
                    topic.mirror(),
                    partitions,
                    groups,
                    groupsComplete,
                    allowed,
                    hold);
        }
    }

    /**
     * The groups for which retention waits.
     *
     * @param maxMs the age at which it no longer does; -1 if unlimited
     */
    public record Hold(long maxMs, List<Holder> holders) {}

    /**
     * What a group held beyond {@code retention.ms} at the last retention check.
     *
     * @param records an upper limit; null if unknown, like the estimate {@code bytes}
     */
    public record Holder(
            String group, String state, @Nullable String records, @Nullable Long bytes) {}

    /**
     * @param leader null without a leader
     * @param startOffset null if unknown; likewise {@code endOffset}
     * @param sizeBytes the size of the leader's log; null while the log is closed
     * @param remoteBytes the size in object storage; null unless the topic is tiered
     * @param replicaLag the lag of each follower that the leader reported
     * @param compaction null if the topic is not compacted, or the leader does not report it
     * @param mirror null unless the topic is mirrored, and its status can be read
     */
    public record Partition(
            @Nullable Integer leader,
            int leaderEpoch,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> elr,
            boolean underReplicated,
            @Nullable String startOffset,
            @Nullable String endOffset,
            @Nullable Long sizeBytes,
            @Nullable Long remoteBytes,
            Map<Integer, ReplicaLag> replicaLag,
            @Nullable Compaction compaction,
            MirrorViews.@Nullable Copy mirror) {}

    /**
     * The compaction progress of the leader's log, excluding the active segment.
     *
     * @param cleanBytes the compacted bytes
     * @param dirtyBytes the bytes that are not compacted yet
     * @param compactedMs the time of the last compaction, in epoch milliseconds; null if there was
     *     none
     * @param savedBytes the bytes that compaction has removed from this log
     * @param failure why the log currently cannot be compacted
     */
    public record Compaction(
            long cleanBytes,
            long dirtyBytes,
            @Nullable Long compactedMs,
            long savedBytes,
            @Nullable String failure) {

        static @Nullable Compaction of(BrokerCompaction.@Nullable Log log) {
            return log == null
                    ? null
                    : new Compaction(
                            log.cleanBytes(),
                            log.dirtyBytes(),
                            log.compactedMs() < 0 ? null : log.compactedMs(),
                            log.savedBytes(),
                            log.failure());
        }
    }

    /**
     * @param records null before the first fetch
     * @param seconds how long the follower has been lagging; null if unknown
     */
    public record ReplicaLag(@Nullable String records, @Nullable Double seconds) {}

    /**
     * A group that reads the topic.
     *
     * @param lagRecords in this topic
     * @param lagSeconds the highest in this topic; null when unknown
     */
    public record Reader(String state, @Nullable String lagRecords, @Nullable Double lagSeconds) {}
}
