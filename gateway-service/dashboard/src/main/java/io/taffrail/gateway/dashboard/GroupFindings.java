package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.alerts.Durations;
import io.taffrail.gateway.clusterclient.GroupAdmin.Description;
import io.taffrail.gateway.clusterclient.GroupAdmin.Member;
import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.Finding.Page;
import io.taffrail.gateway.dashboard.GroupSnapshot.GroupEntry;
import io.taffrail.gateway.lag.Lag;
import io.taffrail.protocol.wire.GroupRebalances;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Diagnoses why a group is lagging, and its other problems. Deterministic, without I/O. */
final class GroupFindings {

    /** A smaller lag is not reported. */
    static final double LAG_S_MIN = 10;

    private static final int TIMEOUTS_MIN = 3;

    /** A deployment restarts every consumer once, which is not a problem. */
    private static final int REBALANCES_MIN = 10;

    /** A group without a rebalance for this long counts as stable. */
    private static final long RECENT_REBALANCE_MS = 6 * 60_000;

    /**
     * The tolerance for comparing rates. Consumers commit only every few seconds, so their rate is
     * approximate.
     */
    private static final double RATE_TOLERANCE = 0.05;

    private GroupFindings() {}

    /** Returns the findings, unordered. */
    static List<Finding> of(Collection<GroupEntry> groups) {
        return groups.stream().map(GroupFindings::of).filter(Objects::nonNull).toList();
    }

    /** Null for a group that keeps up, and for one that was not measured. */
    static @Nullable Finding of(GroupEntry group) {
        Description description = group.description();
        if (description == null) {
            return null;
        }
        GroupRebalances rebalances = group.rebalances();
        boolean isUnstable =
                rebalances != null
                        && group.at().wallMs() - rebalances.lastMs() <= RECENT_REBALANCE_MS
                        && (rebalances.timeouts() >= TIMEOUTS_MIN
                                || rebalances.count() >= REBALANCES_MIN);
        if (rebalances != null && isUnstable) {
            return rebalances(group, description, rebalances);
        }
        if (group.members() == 0) {
            GroupEntry local = group.local();
            return local.records() == 0 ? null : withoutMembers(local);
        }
        List<Lag> stuck = group.lags().stream().filter(group::isStuck).toList();
        if (!stuck.isEmpty()) {
            return stuck(group, description, stuck);
        }
        Double seconds = group.seconds();
        return seconds == null || seconds < LAG_S_MIN ? null : behind(group, seconds);
    }

    private static Finding rebalances(
            GroupEntry group, Description description, GroupRebalances rebalances) {
        String name = group.name();
        String client = rebalances.client().isEmpty() ? "a consumer" : rebalances.client();
        String time = Durations.ofMs(rebalances.timeoutMs());
        boolean isClassic = description.type().equalsIgnoreCase("classic");
        String advice =
                switch (rebalances.cause()) {
                    case SESSION_TIMEOUT ->
                            ("Last cause: %s sent no heartbeat for %s. Check whether it is crashing, hanging or losing"
                                            + " its connection, or increase %s.")
                                    .formatted(
                                            client,
                                            time,
                                            isClassic
                                                    ? "session.timeout.ms"
                                                    : "group."
                                                            + description
                                                                    .type()
                                                                    .toLowerCase(Locale.ROOT)
                                                            + ".session.timeout.ms");
                    case POLL_TIMEOUT ->
                            ("Last cause: %s took longer than %s between polls. Reduce max.poll.records, or increase"
                                            + " max.poll.interval.ms.")
                                    .formatted(client, time);
                    case REBALANCE_TIMEOUT ->
                            ("Last cause: %s did not rejoin within %s. Reduce max.poll.records, or increase"
                                            + " max.poll.interval.ms.")
                                    .formatted(client, time);
                    case LEFT ->
                            ("Last cause: %s left. Check whether consumers are restarting or exceeding"
                                            + " max.poll.interval.ms between polls.")
                                    .formatted(client);
                    case JOINED ->
                            "Last cause: %s joined. Check whether consumers are constantly restarting or being scaled."
                                    .formatted(client);
                    case OTHER ->
                            "See the log of gateway %d for the causes."
                                    .formatted(description.coordinator());
                };
        String count = times(rebalances.count());
        return finding(
                Impact.GROUP_REBALANCES,
                group,
                "group " + name + ": " + count + " rebalances",
                "Group " + name + " is rebalancing repeatedly: " + count + " times",
                rebalances.sinceMs(),
                "Its consumers pause at each rebalance" + lagSuffix(group) + ".",
                advice);
    }

    /** A coordinator retains at most 50 rebalances. */
    private static String times(int count) {
        return count >= 50 ? "more than 50" : Integer.toString(count);
    }

    private static Finding withoutMembers(GroupEntry group) {
        String name = group.name();
        Double seconds = group.seconds();
        boolean isIdle = group.isAbandoned() || seconds == null || seconds < LAG_S_MIN;
        return finding(
                isIdle ? Impact.GROUP_IDLE : Impact.GROUP_WITHOUT_MEMBERS,
                group,
                "group " + name + ": no consumers",
                "Group " + name + " has no consumers",
                group.emptySinceMs(),
                records(group.records()) + " unconsumed" + lagSuffix(group) + ".",
                adviceWithoutMembers(group, isIdle));
    }

    private static String adviceWithoutMembers(GroupEntry group, boolean isIdle) {
        if (!group.isMirrored() && !group.mirroredTopics().isEmpty()) {
            return "It reads a mirrored topic. Start its consumers only if they do not run in the source.";
        }
        return isIdle
                ? "Start its consumers, or delete the group if it is no longer needed."
                : "Start its consumers.";
    }

    private static Finding stuck(GroupEntry group, Description description, List<Lag> stuck) {
        String name = group.name();
        Lag first =
                stuck.stream().min(Comparator.comparingLong(group::stalledSinceMs)).orElseThrow();
        Member owner = description.owner(first.partition());
        String client = owner == null ? "its consumer" : owner.clientId();
        String partition =
                first.partition().topic()
                        + "-"
                        + first.partition().partition()
                        + (stuck.size() > 1 ? " and " + (stuck.size() - 1) + " more" : "");
        return finding(
                Impact.GROUP_STUCK,
                group,
                "group " + name + " may be stuck on " + partition,
                "Group " + name + " may be stuck on " + partition,
                group.stalledSinceMs(first),
                records(stuck.stream().mapToLong(Lag::records).sum())
                        + " unconsumed there"
                        + lagSuffix(group)
                        + ".",
                ("Consumer %s has stopped committing there. If one poll takes it that long, reduce max.poll.records."
                                + " Otherwise check its log for the failing record, which is at offset %d or later.")
                        .formatted(client, first.nextOffset()));
    }

    private static Finding behind(GroupEntry group, double seconds) {
        String name = group.name();
        String lag = Durations.ofSeconds((long) seconds);
        String brief = "group " + name + ": lag " + lag;
        Double read = group.readPerS();
        Double written = group.writtenPerS();
        String what = "Group " + name + " is " + lag + " behind";
        if (read == null || written == null) {
            return finding(
                    Impact.GROUP_BEHIND,
                    group,
                    brief,
                    what,
                    null,
                    records(group.records()) + " unconsumed.",
                    "Its consumption rate is being measured: check again in 30 seconds.");
        }
        String rates =
                "It consumes %s records/s, and producers write %s records/s."
                        .formatted(rate(read), rate(written));
        boolean catchesUp = read > written * (1 + RATE_TOLERANCE);
        Lag still = catchesUp ? group.stillPartition() : null;
        if (still != null) {
            return finding(
                    Impact.GROUP_BEHIND,
                    group,
                    brief,
                    what,
                    null,
                    rates,
                    "It has not committed in %s-%d recently, so that partition is not catching up. Check again in a minute."
                            .formatted(still.partition().topic(), still.partition().partition()));
        }
        boolean isSlower = read < written * (1 - RATE_TOLERANCE);
        return finding(
                Impact.GROUP_BEHIND,
                group,
                brief,
                what
                        + (catchesUp
                                ? " and catching up"
                                : isSlower
                                        ? " and slower than its producers"
                                        : " and not catching up"),
                null,
                rates,
                catchesUp
                        ? "No action is needed while the lag is decreasing."
                        : "Add consumers, up to one per partition, or make them faster.");
    }

    private static Finding finding(
            Impact impact,
            GroupEntry group,
            String brief,
            String what,
            @Nullable Long sinceMs,
            String effect,
            String advice) {
        return Finding.of(
                impact,
                "group/" + impact + "/" + group.name(),
                brief,
                what,
                sinceMs,
                effect,
                advice,
                Page.of("group", group.name()));
    }

    private static String lagSuffix(GroupEntry group) {
        Double seconds = group.seconds();
        return seconds == null || seconds < 1
                ? ""
                : "; the oldest unread record is "
                        + Durations.ofSeconds(seconds.longValue())
                        + " old";
    }

    private static String records(long count) {
        return count == 1 ? "1 record" : count + " records";
    }

    private static String rate(double perSecond) {
        return perSecond >= 10
                ? Long.toString(Math.round(perSecond))
                : Double.toString(Rounding.tenths(perSecond));
    }
}
