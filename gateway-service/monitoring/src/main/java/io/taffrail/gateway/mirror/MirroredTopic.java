package io.taffrail.gateway.mirror;

import io.taffrail.kernel.mirror.MirrorCoverage;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a mirrored topic at one time. Deterministic, without I/O.
 *
 * @param partitions in this cluster; a status can be older than the last ones
 * @param status null if the mirror has not reported the topic
 * @param unknownSinceMs since when this gateway has not known the lag, if it does not
 */
public record MirroredTopic(
        String name,
        int partitions,
        @Nullable MirrorStatus status,
        long unknownSinceMs,
        long nowMs) {

    /** A problem and the number of its partition. */
    public record PartitionProblem(int partition, Problem problem) {}

    public boolean isStopped() {
        return status == null
                ? nowMs - unknownSinceMs > MirrorStatus.STOPPED_AFTER_MS
                : status.isStopped(nowMs);
    }

    /** A first copy that takes long also counts, because it might never catch up. */
    public boolean isLagging() {
        return lagMs().orElse(nowMs - unknownSinceMs) > MirrorCoverage.LAG_MS_MAX;
    }

    public OptionalLong lagRecords() {
        return status != null && status.partitions().size() >= partitions
                ? status.lagRecords()
                : OptionalLong.empty();
    }

    public OptionalLong lagMs() {
        return status != null && status.partitions().size() >= partitions
                ? status.lagMs(nowMs)
                : OptionalLong.empty();
    }

    public MirrorStatus.Partition partition(int number) {
        return status != null && number < status.partitions().size()
                ? status.partitions().get(number)
                : MirrorStatus.Partition.NOT_KNOWN;
    }

    public OptionalLong lagMs(int number) {
        return status == null ? OptionalLong.empty() : status.lagMs(partition(number), nowMs);
    }

    public List<PartitionProblem> problems() {
        return IntStream.range(0, status == null ? 0 : status.partitions().size())
                .boxed()
                .<PartitionProblem>mapMulti((number, found) -> {
                    Problem problem = partition(number).problem();
                    if (problem != null) {
                        found.accept(new PartitionProblem(number, problem));
                    }
                })
                .toList();
    }
}
