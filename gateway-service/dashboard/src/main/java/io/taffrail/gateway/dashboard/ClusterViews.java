package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.EventViews.Event;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * JSON views of the cluster and its nodes. Offsets are strings, and times are epoch milliseconds.
 */
public final class ClusterViews {

    private ClusterViews() {}

    /**
     * The overview page.
     *
     * @param disks by broker, then by path
     * @param worstLags at most 10, the longest first; groups that have been without members for
     *     more than an hour come last
     * @param events the newest 20, newest first
     * @param openListeners listeners that other machines can reach without a password
     * @param alertTopic null if alerts are not published
     */
    public record Overview(
            String clusterId,
            String version,
            long timeMs,
            Health health,
            Counts counts,
            Quorum quorum,
            Throughput rates,
            List<WorstLag> worstLags,
            Map<Integer, Map<String, Disk>> disks,
            List<Event> events,
            List<String> openListeners,
            @Nullable String alertTopic,
            @Nullable Long lastBackupMs) {}

    /**
     * @param level ok, warn or bad
     * @param problems how many of the sentences describe a problem
     * @param sentences the most severe first
     * @param details the individual problems, the most severe first; empty for a healthy cluster
     */
    public record Health(
            String level, int problems, List<String> sentences, List<Problem> details) {}

    /**
     * A problem that needs attention.
     *
     * @param level warn or bad; note for a group that may be abandoned
     * @param what such as {@code Broker 2 is down}
     * @param sinceMs null if this gateway does not know it
     * @param effect the impact on users
     * @param advice the remedy
     * @param page the relevant page: broker, brokers, topic, topics, group, groups, queues,
     *     connectors, topology or events
     * @param name the name of that broker, topic or group; null for the other pages
     * @param topic the topic of a queue, or the one whose records a group loses; otherwise null
     * @param type as in an alert record
     */
    public record Problem(
            String level,
            String what,
            @Nullable Long sinceMs,
            String effect,
            String advice,
            String page,
            @Nullable String name,
            @Nullable String topic,
            String type) {}

    /**
     * @param topics excludes internal topics, as do {@code partitions} and {@code
     *     singleReplicaTopics}
     * @param groups null while the coordinators do not respond
     * @param singleReplicaTopics topics with a partition that has only one replica
     */
    public record Counts(
            int brokers,
            int brokersUp,
            int controllers,
            int controllersUp,
            int gateways,
            int topics,
            int partitions,
            int offline,
            int underReplicated,
            int underMinIsr,
            @Nullable Integer groups,
            int singleReplicaTopics) {}

    /**
     * @param leader null if there is no leader, or no controller responded
     */
    public record Quorum(@Nullable Integer leader, int term, Map<Integer, Voter> voters) {}

    /**
     * @param lagRecords the metadata log entries that it has not replicated; null if unknown
     * @param lastCaughtUpMs when it last had no lag, in steps of 10 s; null if unknown
     */
    public record Voter(@Nullable Long lagRecords, @Nullable Long lastCaughtUpMs) {}

    /** Broker throughput. The values are null until a broker has reported them. */
    public record Throughput(
            @Nullable Double recordsInPerS,
            @Nullable Double bytesInPerS,
            @Nullable Double bytesOutPerS) {

        static Throughput of(@Nullable Rates measured) {
            if (measured == null) {
                return new Throughput(null, null, null);
            }
            Rates rounded = measured.rounded();
            return new Throughput(
                    rounded.recordsInPerS(), rounded.bytesInPerS(), rounded.bytesOutPerS());
        }
    }

    public record Rates(double recordsInPerS, double bytesInPerS, double bytesOutPerS) {

        Rates plus(Rates more) {
            return new Rates(
                    recordsInPerS + more.recordsInPerS,
                    bytesInPerS + more.bytesInPerS,
                    bytesOutPerS + more.bytesOutPerS);
        }

        /** Rounded to tenths, so that smaller changes are not sent. */
        Rates rounded() {
            return new Rates(
                    Rounding.tenths(recordsInPerS),
                    Rounding.tenths(bytesInPerS),
                    Rounding.tenths(bytesOutPerS));
        }
    }

    /**
     * @param seconds null if unknown
     * @param members the group's member count
     * @param mirrored whether its consumers run in the source of a mirror
     */
    public record WorstLag(
            String group,
            String topic,
            int partition,
            String records,
            @Nullable Double seconds,
            int members,
            boolean mirrored) {}

    /**
     * @param usableBytes rounded to MiB, so that not every append is sent as a change
     * @param logBytes the size of all logs
     */
    public record Disk(long totalBytes, long usableBytes, long logBytes, boolean offline) {}

    public record Nodes(
            Map<Integer, Controller> controllers,
            Map<Integer, Broker> brokers,
            Map<Integer, Gateway> gateways) {}

    /**
     * @param host its listener for other controllers; null for a single controller
     * @param up null when unknown
     */
    public record Controller(
            @Nullable String host,
            @Nullable Integer port,
            boolean leader,
            int term,
            @Nullable Boolean up) {}

    /**
     * @param state up, fenced, draining, stopping, or unknown if it does not respond to this
     *     gateway
     * @param drained whether a drain is set, also while it is down
     * @param epoch the broker epoch, which is the metadata log index of its registration
     * @param leaders the number of partitions that it leads
     * @param replicas the number of replicas that it hosts
     * @param recordsInPerS null while it does not report its counters, like the other rates
     * @param sinceMs when it entered that state, as seen by this gateway
     */
    public record Broker(
            @Nullable String host,
            @Nullable Integer port,
            @Nullable String rack,
            String state,
            boolean drained,
            String epoch,
            int leaders,
            int replicas,
            @Nullable Double recordsInPerS,
            @Nullable Double bytesInPerS,
            @Nullable Double bytesOutPerS,
            Map<String, Disk> disks,
            long sinceMs) {}

    /**
     * @param host the host of its Kafka listener; null without one
     * @param coordinates the number of {@code __consumer_offsets} partitions that it coordinates
     */
    public record Gateway(
            @Nullable String host,
            @Nullable Integer port,
            @Nullable String httpUrl,
            @Nullable Boolean up,
            int coordinates) {}
}
