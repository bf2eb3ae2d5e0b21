package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of one topic, as the target knows it. A value that is not known is null.
 *
 * @param state {@code starting}, {@code mirroring}, {@code stopped} or {@code promoted}
 * @param copiedUpToMs every record that the source had committed at this time is copied
 * @param problems sentences, each about one partition or the whole topic
 */
public record TopicStatus(
        String topic,
        String sourceClusterId,
        String state,
        @Nullable Long reportedMs,
        @Nullable Long lagRecords,
        @Nullable Long lagMs,
        @Nullable Long copiedUpToMs,
        List<Partition> partitions,
        List<String> problems) {

    /**
     * @param problem its kind, such as {@code gap}
     */
    public record Partition(
            int number,
            @Nullable Long sourceEndOffset,
            @Nullable Long copiedEndOffset,
            @Nullable Long copiedUpToMs,
            @Nullable String problem) {}

    /** Reads the status of the topics that are or were mirrored. It does not need the source. */
    public static List<TopicStatus> read(Connections target, MirrorOptions options, Run run) {
        return Overview.read(target, options, run).topics();
    }

    /**
     * @param ends the log end offsets in the target, if they are newer than the status
     */
    static TopicStatus of(
            MirroredTopic topic,
            @Nullable MirrorStatus reported,
            Map<PartitionRef, Long> ends,
            long nowMs) {
        MirrorStatus status = withEnds(topic, reported, ends);
        List<Partition> partitions = new ArrayList<>();
        Set<String> problems = new LinkedHashSet<>();
        for (PartitionRef partition : PartitionRef.allOf(topic.image())) {
            MirrorStatus.Partition last = PartitionCopies.statusOf(partition, status);
            Problem problem = last.problem();

            partitions.add(
                    new Partition(
                            partition.number(),
                            known(last.sourceEndOffset()),
                            known(last.copiedEndOffset()),
                            known(last.copiedUpToMs()),
                            problem == null
                                    ? null
                                    : problem.kind().name().toLowerCase(Locale.ROOT)));
            if (problem != null) {
                problems.add(describe(partition, problem));
            }
        }

        boolean isPromoted = topic.isPromoted();
        return new TopicStatus(
                topic.name(),
                topic.sourceClusterId(),
                isPromoted
                        ? "promoted"
                        : reported == null
                                ? "starting"
                                : status.isStopped(nowMs) ? "stopped" : "mirroring",
                known(status.reportedMs()),
                isPromoted ? null : known(status.lagRecords().orElse(-1)),
                isPromoted ? null : known(status.lagMs(nowMs).orElse(-1)),
                known(
                        status.partitions().stream()
                                .mapToLong(MirrorStatus.Partition::copiedUpToMs)
                                .min()
                                .orElse(-1)),
                partitions,
                isPromoted ? List.of() : List.copyOf(problems));
    }

    static MirrorStatus withEnds(
            MirroredTopic topic, @Nullable MirrorStatus reported, Map<PartitionRef, Long> ends) {
        List<MirrorStatus.Partition> all = new ArrayList<>();
        for (PartitionRef partition : PartitionRef.allOf(topic.image())) {
            MirrorStatus.Partition last = PartitionCopies.statusOf(partition, reported);
            all.add(
                    new MirrorStatus.Partition(
                            last.sourceEndOffset(),
                            ends.getOrDefault(partition, last.copiedEndOffset()),
                            last.copiedUpToMs(),
                            last.lastEpoch(),
                            last.lastCrc(),
                            last.problem()));
        }
        return new MirrorStatus(
                reported == null ? MirrorStatus.UNKNOWN : reported.reportedMs(), all);
    }

    private static @Nullable Long known(long value) {
        return value < 0 ? null : value;
    }

    static String describe(PartitionRef partition, Problem problem) {
        boolean isOfTopic =
                problem.kind() == Problem.Kind.SOURCE_DELETED
                        || problem.kind() == Problem.Kind.SOURCE_RECREATED;
        return (isOfTopic ? partition.topic() : partition) + ": " + problem.text();
    }

    /** Whether an operator must look at it. */
    public boolean needsAttention() {
        return state.equals("stopped") || !problems.isEmpty();
    }
}
