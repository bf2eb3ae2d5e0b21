package io.taffrail.gateway.dashboard;

import io.taffrail.kernel.access.Operation;
import io.taffrail.protocol.wire.BrokerCompaction;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** JSON views of topics. Offsets are text. */
public final class TopicViews {

    private TopicViews() {}

    /**
     * @param total how many topics match, on all pages
     */
    public record TopicPage(int total, List<Topic> items) {}

    /**
     * @param underReplicated partitions with fewer in-sync replicas than replicas
     * @param offline partitions without a leader
     * @param sizeBytes of the logs of leaders; null until a leader has reported
     * @param retentionMs for how long records are kept; -1 when unlimited, as without {@code
     *     delete} in the policy
     * @param retentionBytes for each partition; -1 when unlimited
     * @param cleanupPolicy such as {@code delete} or {@code compact,delete}; empty for neither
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
            double recordsInPerS,
            double bytesInPerS,
            long retentionMs,
            long retentionBytes,
            String cleanupPolicy,
            @Nullable TopicLag worstLag) {}

    /**
     * @param seconds null when it is not known
     */
    public record TopicLag(String group, String records, @Nullable Double seconds) {}

    /**
     * A topic with its partitions and the groups that read it: the fields of {@link Topic}, and
     * more.
     *
     * @param groupsComplete false if some groups are not measured, and so may be missing
     * @param allowed what the caller may do with it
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
            double recordsInPerS,
            double bytesInPerS,
            long retentionMs,
            long retentionBytes,
            String cleanupPolicy,
            @Nullable TopicLag worstLag,
            Map<Integer, Partition> partitionsById,
            Map<String, Reader> groups,
            boolean groupsComplete,
            List<Operation> allowed) {

        static TopicDetail of(
                Topic topic,
                Map<Integer, Partition> partitions,
                Map<String, Reader> groups,
                boolean groupsComplete,
                List<Operation> allowed) {
            return new TopicDetail(
                    topic.name(),
                    topic.id(),
                    topic.internal(),
                    topic.partitions(),
                    topic.replicationFactor(),
                    topic.underReplicated(),
                    topic.offline(),
                    topic.sizeBytes(),
                    topic.recordsInPerS(),
                    topic.bytesInPerS(),
                    topic.retentionMs(),
                    topic.retentionBytes(),
                    topic.cleanupPolicy(),
                    topic.worstLag(),
                    partitions,
                    groups,
                    groupsComplete,
                    allowed);
        }
    }

    /**
     * @param leader null without a leader
     * @param startOffset null when unknown; likewise {@code endOffset}
     * @param sizeBytes of the leader's log; null while the log is closed
     * @param replicaLag of each follower that the leader reported
     * @param compaction null for a topic that is not compacted, and while the leader does not tell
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
            Map<Integer, ReplicaLag> replicaLag,
            @Nullable Compaction compaction) {}

    /**
     * How far the leader's log is compacted.
     *
     * @param cleanBytes that are compacted; what is written now is not counted
     * @param dirtyBytes that are not compacted yet
     * @param compactedMs when it was compacted last, in milliseconds since 1970; null for never
     * @param savedBytes what compaction has taken off this log
     * @param failure why it cannot be compacted now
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
     * @param seconds how long the follower has had a lag; null when unknown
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
