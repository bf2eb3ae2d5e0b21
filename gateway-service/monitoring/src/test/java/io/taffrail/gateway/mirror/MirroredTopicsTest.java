package io.taffrail.gateway.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.taffrail.gateway.alerts.Alert;
import io.taffrail.gateway.alerts.Observation;
import io.taffrail.kernel.mirror.MirrorCoverage;
import io.taffrail.kernel.mirror.MirrorReport;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Partition;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The alerts and metrics of mirrored topics whose state takes time to arise. */
class MirroredTopicsTest {

    private static final long NOW_MS = 1_000_000;
    private static final Partition CURRENT = new Partition(9, 7, NOW_MS - 500, 0, 0, null);

    private static MirroredTopic topic(String name, Partition partition, long unknownForMs) {
        MirrorStatus status =
                partition == null ? null : new MirrorStatus(NOW_MS, List.of(partition));
        return new MirroredTopic(name, 1, status, NOW_MS - unknownForMs, NOW_MS);
    }

    @Test
    void aMirrorThatNeverReportsHasStoppedAfterHalfAMinute() {
        Observation late = alerts(List.of(topic("a", null, 61_000), topic("b", null, 31_000)));
        Observation early = alerts(List.of(topic("a", null, 29_000)));

        assertThat(late.present())
                .extracting(Alert::summary)
                .containsExactly("The mirror of a and 1 more has stopped");
        assertThat(late.present().getFirst().effect()).contains("never reported");
        assertThat(early.present()).isEmpty();
        assertThat(early.isMeasured())
                .as("after a gateway's restart")
                .rejects(late.present().getFirst());
    }

    @Test
    void aFirstCopyIsBehindAfterAMinuteUntilItHasCaughtUp() {
        var copying = new Partition(9, 7, MirrorStatus.UNKNOWN, 0, 0, null);
        Observation early = alerts(List.of(topic("a", copying, 59_000)));
        List<Alert> late = alerts(List.of(topic("a", copying, 61_000))).present();
        Observation done = alerts(List.of(topic("a", CURRENT, 62_000)));

        assertThat(late)
                .extracting(Alert::summary)
                .containsExactly("The mirror of a has not caught up yet");
        assertThat(early.present()).isEmpty();
        assertThat(early.isMeasured()).rejects(late.getFirst());
        assertThat(done.present()).isEmpty();
        assertThat(done.isMeasured()).accepts(late.getFirst());
    }

    @Test
    void aPartitionThatTheStatusLacksMakesTheLagUnknown() {
        var grown =
                new MirroredTopic(
                        "a", 2, new MirrorStatus(NOW_MS, List.of(CURRENT)), NOW_MS, NOW_MS);

        assertThat(grown.lagRecords()).isEmpty();
        assertThat(grown.lagMs()).isEmpty();
    }

    @Test
    void manyTopicsShareOneSeriesAndAnUnknownLagHasNone() {
        var registry = new SimpleMeterRegistry();
        var series = new MirrorSeries(registry, 1);

        series.publish(
                List.of(topic("a", CURRENT, 0), topic("b", CURRENT, 0)), MirrorCoverage.NONE);
        assertThat(registry.get("taffrail.mirror.lag.records").tag("topic", "all").gauge().value())
                .isEqualTo(4);
        assertThat(registry.get("taffrail.mirror.lag.seconds").gauge().value()).isEqualTo(0.5);

        series.publish(List.of(topic("a", null, 31_000)), MirrorCoverage.NONE);
        assertThat(registry.getMeters())
                .extracting(meter -> meter.getId().getName())
                .containsOnly("taffrail.mirror.stopped", "taffrail.mirror.problems");
        assertThat(registry.get("taffrail.mirror.stopped").gauge().value()).isEqualTo(1);
    }

    @Test
    void whatIsNotInATopicHasItsOwnAlertAndSeries() {
        String problem = "The offsets of group billing are not copied.";
        var coverage =
                new MirrorCoverage(
                        List.of(),
                        List.of(
                                row(MirrorReport.Kind.RECORDS, MirrorCoverage.State.BEHIND),
                                row(
                                        MirrorReport.Kind.GROUPS,
                                        MirrorCoverage.State.PROBLEM,
                                        problem),
                                row(MirrorReport.Kind.QUEUES, MirrorCoverage.State.BEHIND),
                                row(MirrorReport.Kind.ACCESS, MirrorCoverage.State.UNKNOWN)));
        var registry = new SimpleMeterRegistry();

        new MirrorSeries(registry, 1).publish(List.of(), coverage);

        assertThat(MirrorAlerts.of(List.of(topic("a", CURRENT, 0)), coverage).present())
                .extracting(Alert::effect)
                .containsExactly(problem, "The copy is more than a minute behind.");
        assertThat(registry.get("taffrail.mirror.incomplete").gauges())
                .extracting(gauge -> gauge.getId().getTag("kind") + " " + gauge.value())
                .containsExactlyInAnyOrder("records 0.0", "groups 1.0", "queues 1.0");
    }

    private static MirrorCoverage.Row row(
            MirrorReport.Kind kind, MirrorCoverage.State state, String... problems) {
        return new MirrorCoverage.Row(
                kind,
                state,
                MirrorStatus.UNKNOWN,
                List.of(problems),
                !kind.isInTopics() && state != MirrorCoverage.State.UNKNOWN);
    }

    private static Observation alerts(List<MirroredTopic> topics) {
        return MirrorAlerts.of(topics, MirrorCoverage.NONE);
    }
}
