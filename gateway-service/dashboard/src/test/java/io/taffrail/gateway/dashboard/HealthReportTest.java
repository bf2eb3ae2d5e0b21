package io.taffrail.gateway.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.dashboard.CachedQuorum.QuorumResponse;
import io.taffrail.gateway.dashboard.ClusterFindings.Facts;
import io.taffrail.gateway.dashboard.ClusterViews.Disk;
import io.taffrail.gateway.dashboard.ClusterViews.Problem;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.wire.RejectedWrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order and wording of problems. */
class HealthReportTest {

    private static final Disk HALF_FULL = new Disk(1_000, 500, 0, false);
    private static final Disk FULL = new Disk(1_000, 0, 0, false);
    private static final RejectedWrites DISK_FULL =
            new RejectedWrites(
                    "orders",
                    "KAFKA_STORAGE_ERROR",
                    12,
                    50_000,
                    "the disk of /data is full: free some space, or reduce retention; writes resume"
                            + " automatically when space is available (no space left to write 0.log)");

    @Test
    void aHealthyClusterHasNoProblem() {
        assertThat(problems(facts(List.of(1, 2, 3), List.of(), Map.of(1, HALF_FULL), Map.of())))
                .isEmpty();
    }

    @Test
    void theMostSevereProblemComesFirst() {
        List<Problem> problems =
                problems(
                        facts(
                                List.of(),
                                List.of(2, 3),
                                Map.of(1, FULL),
                                Map.of(1, List.of(DISK_FULL))));
        assertThat(problems)
                .extracting(Problem::what)
                .containsExactly(
                        "Partition orders-0 is offline",
                        "Broker 1 is rejecting writes: the disk of /data is full",
                        "Broker 2 is down",
                        "Broker 3 is down");
        assertThat(problems)
                .extracting(Problem::level)
                .containsExactly("bad", "bad", "warn", "warn");
        assertThat(problems.getFirst().advice()).isEqualTo("Start brokers 2, 3.");
    }

    @Test
    void rejectedWritesAreReportedWithTheBrokersAdvice() {
        Problem problem =
                problems(
                                facts(
                                        List.of(1, 2, 3),
                                        List.of(),
                                        Map.of(1, FULL),
                                        Map.of(1, List.of(DISK_FULL))))
                        .getFirst();
        assertThat(problem.sinceMs()).isEqualTo(50_000);
        assertThat(problem.effect())
                .isEqualTo("12 writes to orders were rejected. Reads are not affected.");
        assertThat(problem.advice())
                .isEqualTo(
                        "Free some space, or reduce retention; writes resume automatically when space is available.");
        assertThat(problem.page()).isEqualTo("broker");
        assertThat(problem.name()).isEqualTo("1");
    }

    @Test
    void tooFewInSyncReplicasAreReportedWithTheRejectedWrites() {
        var rejected =
                new RejectedWrites("orders", "NOT_ENOUGH_REPLICAS", 7, 50_000, "orders-0 has 1");
        List<Problem> problems =
                problems(
                        facts(
                                List.of(1),
                                List.of(2, 3),
                                Map.of(1, HALF_FULL),
                                Map.of(1, List.of(rejected))));
        assertThat(problems.getFirst().what())
                .isEqualTo("1 partition has too few in-sync replicas");
        assertThat(problems.getFirst().effect())
                .isEqualTo("Writes with acks=all to orders-0 are rejected: 7 so far.");
        assertThat(problems.getFirst().advice()).isEqualTo("Start brokers 2, 3.");
    }

    @Test
    void aLiveBrokerThatLacksRecordsIsReportedAsCatchingUp() {
        assertThat(problems(facts(List.of(1, 2), List.of(), Map.of(), Map.of())))
                .extracting(Problem::what)
                .containsExactly("Broker 3 is out of sync on 1 partition");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1 2 3 | 1 2 3 | ''  | The brokers respond, so records can still be written and read.
                    1 2   | 1 2   | 3   | The brokers respond, so records can still be written and read.
                    1 2 3 | 1 2   | ''  | Whether records can be written and read is unknown.
                    1 2 3 | 1 2   | 3   | Through this gateway, 1 of 1 partitions cannot be written with acks=all, and 0 cannot be read.
                    1     | 1     | 2 3 | Through this gateway, 1 of 1 partitions cannot be written with acks=all, and 0 cannot be read.
                    1 2 3 | 1     | 2 3 | Records cannot be written or read through this gateway.
                    1 2 3 | 2 3   | 1   | Records cannot be written or read through this gateway.
                    """)
    void withoutAControllerTheEffectOnRecordsFollowsFromTheBrokersThatRespond(
            String isr, String responding, String silent, String effect) {
        ImageTally tally = facts(ids(isr), List.of(), Map.of(), Map.of()).tally();
        var facts =
                new Facts(
                        tally,
                        3,
                        List.of(),
                        ids(responding),
                        ids(silent),
                        new QuorumResponse(null),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        _ -> List.of(),
                        _ -> "");

        assertThat(problems(facts))
                .filteredOn(each -> each.what().equals("No active controller is responding"))
                .singleElement()
                .extracting(Problem::effect)
                .asString()
                .startsWith(effect);
    }

    private static List<Integer> ids(String text) {
        return Pattern.compile("\\d")
                .matcher(text)
                .results()
                .map(each -> Integer.valueOf(each.group()))
                .toList();
    }

    @Test
    void aProblemIsReportedWithItsStartTime() {
        var times = new ProblemTimes();
        times.update(List.of("old"), at(1_000));
        times.update(List.of("old"), at(60_000));
        times.update(List.of("old", "new"), at(61_000));
        times.update(List.of("old", "new"), at(90_000));
        assertThat(times.sinceMs("new")).isEqualTo(61_000);
        assertThat(times.sinceMs("old")).as("it is older than the gateway").isNull();
        times.update(List.of(), at(91_000));
        times.update(List.of("new"), at(92_000));
        assertThat(times.sinceMs("new")).isEqualTo(92_000);
    }

    private static List<Problem> problems(Facts facts) {
        return HealthReport.findings(facts, List.of(), List.of()).stream()
                .map(Finding::problem)
                .toList();
    }

    /** One topic with a partition on three brokers, of which two must be in sync. */
    private static Facts facts(
            List<Integer> isr,
            List<Integer> down,
            Map<Integer, Disk> disks,
            Map<Integer, List<RejectedWrites>> rejected) {
        var partition = PartitionImage.created(0, List.of(1, 2, 3), isr);
        var topic = new TopicImage(new UUID(0, 1), "orders", false, List.of(partition));
        var minimum =
                new ConfigChanged(
                        new ConfigResource(ConfigResource.Type.TOPIC, "orders"),
                        TopicConfigs.MIN_INSYNC_REPLICAS,
                        "2");
        MetadataImage image =
                MetadataImage.EMPTY.evolve(new TopicCreated(topic), 1).evolve(minimum, 2);

        return new Facts(
                ImageTally.of(image),
                3 - down.size(),
                new ArrayList<>(down),
                List.of(),
                List.of(),
                null,
                disks.entrySet().stream()
                        .collect(
                                Collectors.toMap(
                                        Map.Entry::getKey,
                                        each -> Map.of("/data", each.getValue()))),
                rejected,
                Map.of(),
                Map.of(),
                _ -> List.of(),
                _ -> "");
    }

    private static Moment at(long ms) {
        return new Moment(ms, ms);
    }
}
