package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.ClusterFindings.Facts;
import io.taffrail.gateway.dashboard.ClusterViews.Counts;
import io.taffrail.gateway.dashboard.ClusterViews.Health;
import io.taffrail.gateway.dashboard.ClusterViews.Problem;
import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.Finding.Page;
import io.taffrail.gateway.dashboard.GroupSnapshot.GroupEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The health of the cluster, as summary sentences and as individual problems. Deterministic,
 * without I/O.
 */
final class HealthReport {

    /** The maximum number of groups whose problems are listed individually. */
    private static final int GROUPS_MAX = 5;

    private HealthReport() {}

    /** All problems, the most severe first. */
    static List<Finding> findings(Facts facts, List<Finding> ofGroups, List<Finding> others) {
        return bySeverity(
                Stream.of(ClusterFindings.of(facts), ofGroups, others).flatMap(List::stream));
    }

    static List<Finding> bySeverity(Stream<Finding> findings) {
        return findings.sorted(
                        Comparator.comparing(Finding::impact)
                                .thenComparing(finding -> finding.problem().what()))
                .toList();
    }

    /**
     * @param findings sorted by severity
     * @param times the start time of each problem
     */
    static Health of(
            Facts facts,
            Counts counts,
            Collection<GroupEntry> groups,
            List<Finding> findings,
            ProblemTimes times) {
        Health inSentences =
                HealthSentences.of(
                        counts,
                        List.copyOf(facts.down()),
                        List.copyOf(facts.unresponsive()),
                        facts.quorum() != null && facts.quorum().hasLeader(),
                        facts.disks(),
                        facts.largestTopics(),
                        groups.stream()
                                .map(GroupEntry::seconds)
                                .allMatch(seconds ->
                                        seconds != null && seconds < GroupFindings.LAG_S_MIN),
                        findings.stream().filter(finding -> !finding.brief().isEmpty()).toList());
        return new Health(
                inSentences.level(),
                inSentences.problems(),
                inSentences.sentences(),
                details(findings, times));
    }

    private static List<Problem> details(List<Finding> findings, ProblemTimes times) {
        List<Problem> details = new ArrayList<>();
        int groups = 0;
        for (Finding finding : findings) {
            boolean isGroupProblem = finding.impact().compareTo(Impact.QUEUE_PROBLEM) >= 0;
            groups += isGroupProblem && finding.needsAttention() ? 1 : 0;
            if (finding.needsAttention() && groups <= GROUPS_MAX) {
                details.add(finding.since(times.sinceMs(finding.key())));
            }
        }
        int more = groups - GROUPS_MAX;
        if (more > 0) {
            details.add(
                    Finding.of(
                                    Impact.GROUP_BEHIND,
                                    "groups",
                                    "",
                                    more
                                            + (more == 1
                                                    ? " more group needs"
                                                    : " more groups need")
                                            + " attention",
                                    null,
                                    "They are lagging, stuck or have no consumers.",
                                    "The Groups page lists them by lag.",
                                    Page.of("groups"))
                            .problem());
        }
        return details;
    }
}
