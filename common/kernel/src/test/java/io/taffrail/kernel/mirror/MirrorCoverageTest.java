package io.taffrail.kernel.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.mirror.MirrorReport.Kind;
import io.taffrail.kernel.mirror.MirrorReport.Part;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What follows from the reports of mirrors. */
class MirrorCoverageTest {

    private static final long NOW_MS = 1_000_000;
    private static final TopicImage ORDERS = topic(1, "orders");
    private static final TopicImage SCHEMAS = topic(2, "_schemas");
    private static final MirrorStatus COPIED =
            new MirrorStatus(
                    NOW_MS, List.of(new MirrorStatus.Partition(1, 1, 999_000, 0, 0, null)));

    private static TopicImage topic(int id, String name) {
        return new TopicImage(
                new UUID(0, id),
                name,
                false,
                List.of(PartitionImage.created(0, List.of(1), List.of(1))));
    }

    private static MirrorReport report(long reportedMs, TopicImage topic, Part... parts) {
        return new MirrorReport(reportedMs, 0, "kafka:9092", List.of(topic.id()), List.of(parts));
    }

    private static List<String> rows(List<TopicImage> mirrored, MirrorReport... reports) {
        return MirrorCoverage.of(mirrored, _ -> COPIED, List.of(reports), NOW_MS).rows().stream()
                .map(row -> row.kind().id() + " " + row.state().id() + " " + row.copiedUpToMs())
                .toList();
    }

    @Test
    void eachKindHasItsOwnTimeAndState() {
        var report =
                report(
                        NOW_MS,
                        ORDERS,
                        new Part(Kind.GROUPS, 990_000, List.of("Group g is not copied.")),
                        new Part(Kind.QUEUES, 900_000, List.of()),
                        new Part(Kind.ACCESS, MirrorStatus.UNKNOWN, List.of()));

        assertThat(rows(List.of(ORDERS), report))
                .containsExactly(
                        "records current 999000",
                        "groups problem 990000",
                        "queues behind 900000",
                        "schemas not_copied -1",
                        "access behind -1",
                        "idempotency_keys not_copied -1",
                        "erasures not_copied -1");
    }

    @Test
    void positionsThatWaitForTheirRecordsAreNoSecondCause() {
        List<MirrorReport> reports =
                List.of(report(NOW_MS, ORDERS, new Part(Kind.GROUPS, 0, List.of())));

        assertThat(MirrorCoverage.of(List.of(ORDERS), _ -> COPIED, reports, NOW_MS).rows())
                .anyMatch(MirrorCoverage.Row::hasOwnCause);
        assertThat(MirrorCoverage.of(List.of(ORDERS), _ -> null, reports, NOW_MS).rows())
                .noneMatch(MirrorCoverage.Row::hasOwnCause);
    }

    @Test
    void theStatusOfAnEarlierReleaseLeavesTheOtherKindsUnknown() {
        var ofOne = report(NOW_MS, ORDERS, new Part(Kind.GROUPS, NOW_MS, List.of()));

        assertThat(rows(List.of(ORDERS))).contains("records current 999000", "groups unknown -1");
        assertThat(rows(List.of(ORDERS, SCHEMAS), ofOne))
                .contains("schemas current 999000", "groups unknown -1");
    }

    @Test
    void onlyTheLatestReportAboutAMirroredTopicApplies() {
        var problem = new Part(Kind.GROUPS, 0, List.of("Group g is not copied."));

        assertThat(
                        rows(
                                List.of(ORDERS),
                                report(NOW_MS - 1, ORDERS, problem),
                                report(NOW_MS, ORDERS, new Part(Kind.GROUPS, NOW_MS, List.of())),
                                report(NOW_MS + 1, SCHEMAS, problem)))
                .contains("groups current 1000000");
    }

    @Test
    void aReportIsLimitedAndHasAKeyThatEarlierReleasesSkip() {
        var part = new Part(Kind.ACCESS, 5, Collections.nCopies(100, "x".repeat(1_000)));
        MirrorReport report = report(7, ORDERS, part);
        ByteBuffer key = ByteBuffer.wrap(MirrorReport.key(ORDERS.id()));

        assertThat(MirrorReport.decode(ByteBuffer.wrap(report.encode()))).isEqualTo(report);
        assertThat(part.problems()).hasSize(20).last().asString().contains("81 more");
        assertThat(MirrorReport.mirrorId(key)).isEqualTo(ORDERS.id());
        assertThat(MirrorStatus.topicId(key)).isNull();
        assertThat(MirrorReport.mirrorId(ByteBuffer.wrap(MirrorStatus.key(ORDERS.id())))).isNull();
    }
}
