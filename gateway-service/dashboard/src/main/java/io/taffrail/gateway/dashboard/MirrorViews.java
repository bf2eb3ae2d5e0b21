package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.ClusterViews.Problem;
import io.taffrail.gateway.mirror.MirroredTopic;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.mirror.MirrorStatus;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** JSON views of mirrored topics. A lag that is not known is null. */
public final class MirrorViews {

    private MirrorViews() {}

    /**
     * @param addresses the bootstrap servers that the mirrors have reported
     * @param total how many mirrored topics match, on all pages
     */
    public record MirrorPage(
            List<Source> sources,
            List<String> addresses,
            List<Content> contents,
            List<Problem> problems,
            int total,
            List<Topic> items) {}

    /**
     * How complete the copy of one kind of state is.
     *
     * @param state as in {@code taffrail mirror status}
     * @param copiedUpToMs everything that the source had at this time is copied; or null
     */
    public record Content(
            String name, String state, @Nullable Long copiedUpToMs, List<String> problems) {}

    /**
     * A cluster from which topics are or were mirrored.
     *
     * @param topics how many are still mirrored
     * @param state the worst of theirs, or promoted if there are none
     * @param reportedMs the time of their last report, or null
     * @param lagRecords their sum
     * @param lagSeconds their maximum
     */
    public record Source(
            String clusterId,
            int topics,
            int promotedTopics,
            String state,
            @Nullable Long reportedMs,
            @Nullable String lagRecords,
            @Nullable Double lagSeconds) {}

    /**
     * @param problem that of its first partition with one
     */
    public record Topic(String name, int partitions, Mirror mirror, @Nullable String problem) {}

    /**
     * @param state the first that applies of unknown, stopped, problem, lagging, starting and
     *     running
     * @param reportedMs null if the mirror has not reported the topic
     */
    public record Mirror(
            String source,
            String state,
            @Nullable Long reportedMs,
            @Nullable String lagRecords,
            @Nullable Double lagSeconds) {

        /**
         * @param topic null while the status cannot be read
         */
        static Mirror of(String source, @Nullable MirroredTopic topic) {
            if (topic == null) {
                return new Mirror(source, "unknown", null, null, null);
            }
            MirrorStatus status = topic.status();
            return new Mirror(
                    source,
                    stateOf(topic),
                    status == null ? null : status.reportedMs(),
                    text(topic.lagRecords()),
                    seconds(topic.lagMs()));
        }
    }

    /** The copy of one partition. */
    public record Copy(
            @Nullable String lagRecords, @Nullable Double lagSeconds, @Nullable String problem) {

        static Copy of(MirroredTopic topic, int number, Access access) {
            MirrorStatus.Partition partition = topic.partition(number);
            MirrorStatus.Problem problem = partition.problem();
            return new Copy(
                    text(partition.lagRecords()),
                    seconds(topic.lagMs(number)),
                    problem == null ? null : ViewPermissions.textOf(problem, access));
        }
    }

    private static String stateOf(MirroredTopic topic) {
        if (topic.isStopped()) {
            return "stopped";
        }
        if (!topic.problems().isEmpty()) {
            return "problem";
        }
        if (topic.isLagging()) {
            return "lagging";
        }
        return topic.lagMs().isEmpty() ? "starting" : "running";
    }

    private static @Nullable String text(OptionalLong records) {
        return records.isEmpty() ? null : Long.toString(records.getAsLong());
    }

    private static @Nullable Double seconds(OptionalLong ms) {
        return ms.isEmpty() ? null : Double.valueOf(Rounding.tenths(ms.getAsLong() / 1000.0));
    }
}
