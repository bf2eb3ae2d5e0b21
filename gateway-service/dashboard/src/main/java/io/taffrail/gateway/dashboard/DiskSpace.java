package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.ClusterViews.Disk;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** How much space a disk has left. Deterministic, without I/O. */
final class DiskSpace {

    private static final int PERCENT_LEFT_MIN = 10;
    private static final int TOPICS_MAX = 3;

    private DiskSpace() {}

    /** False if the space is unknown. */
    static boolean isAlmostFull(Disk disk) {
        return disk.totalBytes() > 0 && percentLeft(disk) < PERCENT_LEFT_MIN;
    }

    static long percentLeft(Disk disk) {
        return disk.usableBytes() * 100 / disk.totalBytes();
    }

    /**
     * The topics that use the most space on a broker, largest first. Brokers report only the
     * partitions that they lead, so all partitions of a topic are assumed to be equally large.
     *
     * @param sizeBytes a topic's size, counting one replica of each partition
     */
    static List<String> largestTopics(
            Stream<TopicImage> topics, int broker, ToLongFunction<String> sizeBytes) {
        return topics.map(topic ->
                        Map.entry(
                                topic.name(),
                                sizeBytes.applyAsLong(topic.name())
                                        * topic.partitions().stream()
                                                .filter(each -> each.hasReplica(broker))
                                                .count()
                                        / topic.partitions().size()))
                .filter(each -> each.getValue() > 0)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(TOPICS_MAX)
                .map(Map.Entry::getKey)
                .toList();
    }
}
