package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.dashboard.ClusterViews.Counts;
import io.taffrail.gateway.dashboard.ClusterViews.Disk;
import io.taffrail.gateway.dashboard.ClusterViews.Health;
import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.Finding.Page;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HealthSentencesTest {

    private static final Counts FINE = counts(3, 3, 0, 0, 0);

    @Test
    void aHealthyClusterHasNoProblems() {
        assertThat(health(FINE, List.of(), List.of()))
                .isEqualTo(
                        new Health(
                                "ok",
                                0,
                                List.of(
                                        "3 brokers up",
                                        "0 under-replicated partitions",
                                        "no consumer lag above 10 s"),
                                List.of()));
    }

    @Test
    void aLagThatIsUnknownOrBelowItsThresholdIsNotCalledLow() {
        Health health =
                HealthSentences.of(
                        FINE,
                        List.of(),
                        List.of(),
                        true,
                        Map.of(),
                        _ -> List.of(),
                        false,
                        List.of());

        assertThat(health.sentences()).noneMatch(each -> each.contains("lag"));
    }

    @Test
    void severeProblemsComeFirst() {
        Health health =
                health(
                        counts(3, 2, 1, 12, 2),
                        List.of(2),
                        List.of(
                                finding(Impact.WRITES_REFUSED, "broker 3 is rejecting writes"),
                                finding(Impact.GROUP_BEHIND, "group billing: lag 42 s"),
                                finding(Impact.GROUP_BEHIND, "group slow: lag 2 h")));
        assertThat(health.level()).isEqualTo("bad");
        assertThat(health.problems()).isEqualTo(7);
        assertThat(health.sentences())
                .containsExactly(
                        "1 partition is offline (no leader)",
                        "2 partitions are below min.insync.replicas: writes with acks=all fail",
                        "broker 3 is rejecting writes",
                        "broker 2 is down",
                        "12 under-replicated partitions",
                        "group billing: lag 42 s",
                        "group slow: lag 2 h",
                        "2 brokers up");
    }

    @Test
    void anOfflineDiskIsCriticalAndAFullOneIsAWarning() {
        Health health =
                HealthSentences.of(
                        FINE,
                        List.of(),
                        List.of(3),
                        true,
                        Map.of(
                                1,
                                Map.of("/a", new Disk(-1, -1, 0, true)),
                                2,
                                Map.of("/b", new Disk(1_000, 42, 0, false))),
                        _ -> List.of("logs", "orders"),
                        true,
                        List.of());
        assertThat(health.level()).isEqualTo("bad");
        assertThat(health.sentences())
                .startsWith("broker 1: log directory /a is offline")
                .contains(
                        "broker 2: 4 % disk space left in /b (largest topics: logs, orders)",
                        "broker 3 does not respond to this gateway");
    }

    @Test
    void aMissingActiveControllerIsCritical() {
        Health health =
                HealthSentences.of(
                        FINE,
                        List.of(),
                        List.of(),
                        false,
                        Map.of(),
                        _ -> List.of(),
                        true,
                        List.of());
        assertThat(health.level()).isEqualTo("bad");
        assertThat(health.sentences().getFirst())
                .isEqualTo(
                        "no active controller is responding: topics and settings cannot be changed");
        assertThat(health.sentences())
                .noneMatch(
                        each -> each.contains("brokers up") || each.contains("under-replicated"));
    }

    @Test
    void abandonedGroupsDoNotMakeTheClusterUnhealthy() {
        Health health =
                health(
                        FINE,
                        List.of(),
                        List.of(finding(Impact.GROUP_IDLE, "group old: no consumers")));
        assertThat(health.level()).isEqualTo("ok");
        assertThat(health.sentences()).last().isEqualTo("1 group without consumers");
    }

    private static Health health(Counts counts, List<Integer> down, List<Finding> others) {
        return HealthSentences.of(
                counts, down, List.of(), true, Map.of(), _ -> List.of(), true, others);
    }

    private static Finding finding(Impact harm, String brief) {
        return Finding.of(harm, brief, brief, brief, null, "", "", Page.of("groups"));
    }

    private static Counts counts(
            int brokers, int up, int offline, int underReplicated, int underMinIsr) {
        return new Counts(brokers, up, 3, 3, 2, 5, 50, offline, underReplicated, underMinIsr, 4, 0);
    }
}
