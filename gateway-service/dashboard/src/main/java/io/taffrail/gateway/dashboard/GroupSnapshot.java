package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.GroupAdmin.Description;
import io.taffrail.gateway.clusterclient.GroupAdmin.GroupStatus;
import io.taffrail.gateway.clusterclient.GroupAdmin.Listed;
import io.taffrail.gateway.clusterclient.GroupAdmin.Member;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.dashboard.ClusterViews.WorstLag;
import io.taffrail.gateway.dashboard.TopicPageViews.TopicLag;
import io.taffrail.gateway.lag.Lag;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.wire.GroupRebalances;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All groups with their lags at one time. Immutable.
 *
 * @param groups by name
 * @param findings the problems of the groups, by severity
 * @param worst the partitions with the highest lag, the highest first
 * @param worstOfTopic the highest lag in each topic that has one
 */
record GroupSnapshot(
        Map<String, GroupEntry> groups,
        List<Finding> findings,
        List<WorstLag> worst,
        Map<String, TopicLag> worstOfTopic,
        Moment at) {

    private static final int WORST_MAX = 10;

    GroupSnapshot(
            Map<String, GroupEntry> groups,
            List<WorstLag> worst,
            Map<String, TopicLag> worstOfTopic,
            Moment at) {
        this(
                groups,
                HealthReport.bySeverity(GroupFindings.of(groups.values()).stream()),
                worst,
                worstOfTopic,
                at);
    }

    /**
     * A group.
     *
     * @param description null if the coordinator did not respond or the group was not measured
     * @param isComplete whether the lags include every partition of the group
     * @param paces the progress rates of each partition
     * @param emptySince when its last member left; null if it has members, or this gateway has
     *     never seen any
     * @param rebalances null if its coordinator has recorded none
     * @param mirroredTopics those of its topics that are mirrored
     * @param records the sum of the lags
     * @param seconds the highest lag in seconds: 0 without a lag, null when unknown
     * @param isTimed whether the log could be read at each committed offset
     */
    record GroupEntry(
            Listed listed,
            @Nullable Description description,
            List<Lag> lags,
            boolean isComplete,
            Map<TopicPartition, PartitionRates> paces,
            @Nullable Moment emptySince,
            @Nullable GroupRebalances rebalances,
            Set<String> mirroredTopics,
            Moment at,
            long records,
            @Nullable Double seconds,
            boolean isTimed) {

        /** A group without members for this long counts as abandoned. */
        private static final long ABANDONED_S = 3_600;

        private GroupEntry(
                Listed listed,
                @Nullable Description description,
                List<Lag> lags,
                boolean isComplete,
                Map<TopicPartition, PartitionRates> paces,
                @Nullable Moment emptySince,
                @Nullable GroupRebalances rebalances,
                Set<String> mirroredTopics,
                Moment at) {
            this(
                    listed,
                    description,
                    lags,
                    isComplete,
                    paces,
                    emptySince,
                    rebalances,
                    mirroredTopics,
                    at,
                    lags.stream().mapToLong(Lag::records).sum(),
                    Lag.longest(lags, isComplete, at.wallMs()),
                    lags.stream().noneMatch(Lag::isUnmeasured));
        }

        static GroupEntry of(
                Listed listed,
                @Nullable Description description,
                List<Lag> lags,
                boolean isComplete,
                @Nullable GroupEntry before,
                @Nullable GroupRebalances rebalances,
                Predicate<String> isMirrored,
                Moment now) {
            Map<TopicPartition, PartitionRates> paces = new HashMap<>();
            for (Lag lag : lags) {
                PartitionRates known = before == null ? null : before.paces.get(lag.partition());
                boolean isAssigned =
                        description != null && description.owner(lag.partition()) != null;
                paces.put(lag.partition(), PartitionRates.of(known, lag, isAssigned, now));
            }
            return new GroupEntry(
                    listed,
                    description,
                    lags,
                    isComplete,
                    paces,
                    emptySince(description, before, now),
                    rebalances,
                    lags.stream()
                            .map(lag -> lag.partition().topic())
                            .distinct()
                            .filter(isMirrored)
                            .collect(Collectors.toUnmodifiableSet()),
                    now);
        }

        private static @Nullable Moment emptySince(
                @Nullable Description description, @Nullable GroupEntry before, Moment now) {
            boolean isEmpty = description != null && description.members().isEmpty();
            if (!isEmpty || before == null) {
                return null;
            }
            return before.members() > 0 ? now : before.emptySince;
        }

        GroupEntry withTopics(Predicate<String> isKept) {
            List<Lag> kept =
                    lags.stream().filter(lag -> isKept.test(lag.partition().topic())).toList();
            return new GroupEntry(
                    listed,
                    description,
                    kept,
                    isComplete,
                    paces,
                    emptySince,
                    rebalances,
                    mirroredTopics,
                    at);
        }

        /** Whether a mirror maintains offsets of the group, whose consumers run in the source. */
        boolean isMirrored() {
            return !mirroredTopics.isEmpty() && description != null && !description.hasHadMembers();
        }

        /** Without the lags that only the source's consumers can reduce. */
        GroupEntry local() {
            return isMirrored() ? withTopics(topic -> !mirroredTopics.contains(topic)) : this;
        }

        @Nullable Long emptySinceMs() {
            return emptySince == null ? null : emptySince.wallMs();
        }

        String name() {
            return listed.group();
        }

        int members() {
            return description == null ? 0 : description.members().size();
        }

        /** Whether records have waited without members for so long that the group seems unused. */
        boolean isAbandoned() {
            if (members() > 0) {
                return false;
            }
            return (seconds == null || seconds >= ABANDONED_S)
                    && (emptySince == null || at.msSince(emptySince) >= ABANDONED_S * 1_000);
        }

        /**
         * Whether the partition's member has committed nothing there for a minute, and is not
         * working through a backlog.
         */
        boolean isStuck(Lag lag) {
            PartitionRates pace = paces.get(lag.partition());
            return pace != null && pace.isStuck() && waitsForIdleMember(lag, pace);
        }

        /** Also true until the partition has been observed for long enough to decide. */
        boolean mayBeStuck(Lag lag) {
            PartitionRates pace = paces.get(lag.partition());
            return pace != null && pace.readPerS() == 0 && waitsForIdleMember(lag, pace);
        }

        /** A partition with unread records in which several commits were due, or null. */
        @Nullable Lag stillPartition() {
            return lags.stream()
                    .filter(lag ->
                            paces.get(lag.partition()) instanceof PartitionRates pace
                                    && pace.isStill())
                    .findFirst()
                    .orElse(null);
        }

        private boolean waitsForIdleMember(Lag lag, PartitionRates pace) {
            Member owner =
                    description == null || !pace.hasUnread()
                            ? null
                            : description.owner(lag.partition());
            return owner != null
                    && owner.assigned().stream()
                            .map(paces::get)
                            .noneMatch(each -> each != null && each.isBusy());
        }

        long stalledSinceMs(Lag lag) {
            PartitionRates pace = paces.get(lag.partition());
            return (pace == null ? at : pace.stillSince()).wallMs();
        }

        /** The records consumed per second in all partitions; null if not measured yet. */
        @Nullable Double readPerS() {
            return sum(PartitionRates::readPerS);
        }

        /** The records produced to its partitions per second; null if not measured yet. */
        @Nullable Double writtenPerS() {
            return sum(PartitionRates::writtenPerS);
        }

        private @Nullable Double sum(ToDoubleFunction<PartitionRates> rate) {
            return paces.values().stream().anyMatch(PartitionRates::isMeasured)
                    ? Double.valueOf(paces.values().stream().mapToDouble(rate).sum())
                    : null;
        }

        boolean isMeasured() {
            return description != null;
        }
    }

    private record GroupLag(
            GroupEntry group, boolean isAbandoned, Lag lag, @Nullable Double seconds) {}

    /**
     * @param before the previous snapshot, for rates and durations; null for the first
     */
    static GroupSnapshot of(
            @Nullable GroupSnapshot before,
            List<Listed> listed,
            Map<String, GroupStatus> statuses,
            Map<String, List<Lag>> lags,
            Set<String> partlyMeasured,
            List<GroupRebalances> rebalances,
            Predicate<String> isMirrored,
            Moment now) {
        Map<String, GroupRebalances> rebalancesOf = new HashMap<>();
        rebalances.forEach(each -> rebalancesOf.put(each.group(), each));
        Map<String, GroupEntry> groups = new TreeMap<>();
        for (Listed each : listed) {
            GroupStatus status = statuses.get(each.group());
            groups.put(
                    each.group(),
                    GroupEntry.of(
                            each,
                            status == null ? null : status.description(),
                            lags.getOrDefault(each.group(), List.of()),
                            status != null && !partlyMeasured.contains(each.group()),
                            before == null ? null : before.groups.get(each.group()),
                            rebalancesOf.get(each.group()),
                            isMirrored,
                            now));
        }
        // Sorted by descending lag in seconds, or in records if the time is unknown. Abandoned
        // groups come last.
        List<GroupLag> lagging =
                groups.values().stream()
                        .flatMap(GroupSnapshot::lagging)
                        .sorted(
                                Comparator.comparing(GroupLag::isAbandoned)
                                        .thenComparing(
                                                GroupLag::seconds,
                                                Comparator.nullsLast(Comparator.reverseOrder()))
                                        .thenComparingLong(one -> -one.lag().records()))
                        .toList();
        Map<String, TopicLag> ofTopic = new HashMap<>();
        for (GroupLag one : lagging) {
            ofTopic.computeIfAbsent(
                    one.lag().partition().topic(),
                    _ ->
                            new TopicLag(
                                    one.group().name(),
                                    Long.toString(one.lag().records()),
                                    Rounding.tenths(one.seconds())));
        }
        List<WorstLag> worst = lagging.stream().limit(WORST_MAX).map(GroupSnapshot::worst).toList();
        return new GroupSnapshot(groups, worst, ofTopic, now);
    }

    private static Stream<GroupLag> lagging(GroupEntry group) {
        boolean isAbandoned = group.isAbandoned();
        return group.lags().stream()
                .filter(lag -> lag.records() > 0)
                .map(lag ->
                        new GroupLag(group, isAbandoned, lag, lag.seconds(group.at().wallMs())));
    }

    private static WorstLag worst(GroupLag lagging) {
        return new WorstLag(
                lagging.group().name(),
                lagging.lag().partition().topic(),
                lagging.lag().partition().partition(),
                Long.toString(lagging.lag().records()),
                Rounding.tenths(lagging.seconds()),
                lagging.group().members(),
                lagging.group().isMirrored());
    }

    /** Whether every group was measured. A snapshot with time 0 is a placeholder for none. */
    boolean isComplete() {
        return at.wallMs() != 0 && groups.values().stream().allMatch(GroupEntry::isMeasured);
    }

    /** The groups with a lag or an offset in a topic, with their lags in that topic only. */
    Map<String, List<Lag>> readersOf(String topic) {
        Map<String, List<Lag>> readers = new TreeMap<>();
        groups.forEach((name, entry) -> {
            List<Lag> inTopic =
                    entry.lags().stream()
                            .filter(lag -> lag.partition().topic().equals(topic))
                            .collect(Collectors.toList());
            if (!inTopic.isEmpty()) {
                readers.put(name, inTopic);
            }
        });
        return readers;
    }
}
