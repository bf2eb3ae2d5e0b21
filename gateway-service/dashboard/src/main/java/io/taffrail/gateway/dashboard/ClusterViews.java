package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.EventViews.Event;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** JSON views of the cluster and its nodes. Offsets are text, times are milliseconds since 1970. */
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
            @Nullable String alertTopic) {}

    /**
     * @param level ok, warn or bad
     * @param problems how many of the sentences describe a problem
     * @param sentences the most severe first
     * @param details what needs attention, one by one and the most harmful first; empty while all
     *     is well
     */
    public record Health(
            String level, int problems, List<String> sentences, List<Problem> details) {}

    /**
     * Something that needs attention.
     *
     * @param level warn or bad; note for a group that may have been given up
     * @param what such as {@code Broker 2 is down}
     * @param sinceMs null when this gateway does not know it
     * @param effect what it means for users
     * @param advice what to do about it
     * @param page that helps: broker, brokers, topic, topics, group, groups, queues, connectors,
     *     topology or events
     * @param name of that broker, topic or group; null for the other pages
     */
    public record Problem(
            String level,
            String what,
            @Nullable Long sinceMs,
            String effect,
            String advice,
            String page,
            @Nullable String name) {}

    /**
     * @param groups null while the coordinators do not answer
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
            @Nullable Integer groups) {}

    /**
     * @param leader null without a leader, or when no controller answered
     */
    public record Quorum(@Nullable Integer leader, int term, Map<Integer, Voter> voters) {}

    /**
     * @param lagRecords entries of the metadata log that it has not replicated; null when unknown
     * @param lastCaughtUpMs when it had no lag, in steps of 10 s; null when unknown
     */
    public record Voter(@Nullable Long lagRecords, @Nullable Long lastCaughtUpMs) {}

    /** What flows through brokers; null where none of them has told it yet. */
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

        /** Rounded to tenths: smaller changes are not sent. */
        Rates rounded() {
            return new Rates(
                    Rounding.tenths(recordsInPerS),
                    Rounding.tenths(bytesInPerS),
                    Rounding.tenths(bytesOutPerS));
        }
    }

    /**
     * @param seconds null when it is not known
     * @param members of the group
     */
    public record WorstLag(
            String group,
            String topic,
            int partition,
            String records,
            @Nullable Double seconds,
            int members) {}

    /**
     * @param usableBytes rounded to MiB, so that not every append is sent as a change
     * @param logBytes of all logs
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
     * @param state up, fenced, draining or stopping
     * @param epoch of its registration: the index of the metadata log
     * @param leaders partitions that it leads
     * @param replicas partitions that it has a copy of
     * @param recordsInPerS null while it does not tell its counters, as are the other rates
     * @param sinceMs since when it has been in that state, as seen by this gateway
     */
    public record Broker(
            @Nullable String host,
            @Nullable Integer port,
            @Nullable String rack,
            String state,
            String epoch,
            int leaders,
            int replicas,
            @Nullable Double recordsInPerS,
            @Nullable Double bytesInPerS,
            @Nullable Double bytesOutPerS,
            Map<String, Disk> disks,
            long sinceMs) {}

    /**
     * @param host of its listener for Kafka clients; null without one
     * @param coordinates partitions of {@code __consumer_offsets} that it coordinates
     */
    public record Gateway(
            @Nullable String host,
            @Nullable Integer port,
            @Nullable String httpUrl,
            boolean up,
            int coordinates) {}
}
