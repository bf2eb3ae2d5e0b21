package io.taffrail.controller.decide;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.controller.command.CommandReply.ProducerIds;
import io.taffrail.controller.command.CommandReply.ReportsApplied;
import io.taffrail.controller.command.ControllerCommand.AllocateProducerIds;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.controller.command.ControllerCommand.ElectLeaders;
import io.taffrail.controller.command.ControllerCommand.FenceNode;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.command.ControllerCommand.ReportReplicas;
import io.taffrail.controller.command.ControllerCommand.UnfenceNode;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.LogReport.Condition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.ReplicaReport;
import io.taffrail.kernel.metadata.Rollback;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaReportRulesTest {

    private final Given given = Given.brokers(3);

    /** Broker 3 stops first and broker 1 last; then all start, broker 1 first. */
    private void restartAll(String... settings) {
        var configs = new HashMap<String, String>();
        for (int i = 0; i < settings.length; i += 2) {
            configs.put(settings[i], settings[i + 1]);
        }
        given.when(new CreateTopic("t", -1, -1, List.of(List.of(1, 2, 3)), configs));
        List.of(3, 2, 1).forEach(this::stop);
        start(1);
    }

    private void stop(int broker) {
        given.when(new FenceNode(broker, given.epoch(broker)));
    }

    private void start(int broker) {
        given.when(new UnfenceNode(broker, given.epoch(broker)));
    }

    private PartitionImage partition() {
        return given.partition("t", 0);
    }

    private ReportReplicas reportOf(
            int broker, Condition condition, int epoch, long end, long committed) {
        return reportOf(broker, new LogReport(condition, epoch, 0, end, committed));
    }

    private ReportReplicas reportOf(int broker, LogReport log) {
        return new ReportReplicas(
                broker,
                given.epoch(broker),
                List.of(
                        new ReplicaReport(
                                given.image.topic("t").id(),
                                0,
                                partition().partitionEpoch(),
                                log)));
    }

    private void report(int broker, Condition condition, long end, long committed) {
        given.when(reportOf(broker, condition, 0, end, committed));
    }

    @Test
    void anIncompleteLeaderGivesWayToTheEligibleReplica() {
        restartAll("min.insync.replicas", "2");
        report(1, Condition.INCOMPLETE, 0, 70);
        start(3);
        report(3, Condition.INTACT, 70, 70);
        assertThat(partition().hasLeader()).isFalse();

        start(2);
        assertThat(partition().leader()).isEqualTo(2);
        assertThat(partition().isEligible(1)).isFalse();
        assertThat(given.image.recovery().reported()).isEmpty();
    }

    @Test
    void withoutAnEligibleReplicaTheLongestLogLeadsOnceAllHaveReported() {
        restartAll();
        report(1, Condition.INCOMPLETE, 20, 20);
        start(2);
        report(2, Condition.INTACT, 40, 40);
        given.image = ImageCodec.decodeImage(ByteBuffer.wrap(ImageCodec.encode(given.image)));
        assertThat(partition().hasLeader()).isFalse();

        report(3, Condition.INTACT, 70, 60);
        assertThat(partition().hasLeader()).as("it is still fenced").isFalse();
        start(3);
        assertThat(partition().isr()).containsExactly(3);
    }

    @Test
    void ifEveryReplicaLacksCommittedRecordsOnlyAnUncleanElectionElectsTheLongest() {
        restartAll();
        report(1, Condition.INCOMPLETE, 0, 70);
        List.of(2, 3).forEach(this::start);
        report(2, Condition.INTACT, 40, 40);
        report(3, Condition.INTACT, 50, 50);
        assertThat(partition().hasLeader()).isFalse();

        given.when(new ElectLeaders(true, null));
        assertThat(partition().leader()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({
        "11, 188, 0, 2",
        "11, 200, 0, 2",
        "11, 188, 9223372036854775807, 2",
        "11, 201, 0, 3",
        "10, 188, 0, 3"
    })
    void anEmptyLogIsElectedOverThoseWithOnlyDeletedRecords(
            short level, long otherEnd, long committed, int elected) {
        given.when(new UpdateFeature(FeatureRules.RULES, level, level < 11));
        restartAll();

        electAmongEmptyLogAnd(otherEnd, committed);

        assertThat(partition().leader()).isEqualTo(elected);
    }

    @Test
    void afterAnUncleanElectionAnEmptyLogMayHaveOlderOffsets() {
        restartAll();
        stop(1);
        start(2);
        given.when(new ElectLeaders(true, null));
        start(1);
        report(2, Condition.INCOMPLETE, 0, 0);

        electAmongEmptyLogAnd(188, 0);

        assertThat(partition().leader()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"INTACT, 200", "DAMAGED, 200", "DAMAGED, 0"})
    void anEmptyLogDoesNotTakeTheEpochOfOneThatCannotLead(Condition outdated, long committed) {
        restartAll();
        List.of(2, 3).forEach(this::start);
        given.when(reportOf(3, new LogReport(Condition.AHEAD_OF_LEADER, 0, 200, 300, 151)));
        given.when(reportOf(1, new LogReport(outdated, 2, 0, 150, 150)));
        given.when(reportOf(2, new LogReport(Condition.INTACT, -1, 200, 200, committed)));

        assertThat(partition().leader()).isEqualTo(3);
    }

    /** Broker 1 has lost its log, and broker 2 has restarted its own at offset 200. */
    private void electAmongEmptyLogAnd(long otherEnd, long committed) {
        given.when(reportOf(1, new LogReport(Condition.INCOMPLETE, -1, 0, 0, committed)));
        List.of(2, 3).forEach(this::start);
        given.when(reportOf(2, new LogReport(Condition.INCOMPLETE, -1, 200, 200, 0)));
        given.when(reportOf(3, new LogReport(Condition.INTACT, 0, 118, otherEnd, 0)));
        assertThat(partition().hasLeader()).isEqualTo(committed == 0);
        given.when(new ElectLeaders(true, null));
    }

    @Test
    void afterACrashOfAllTheLongerOfTheEligibleLogsLeadsWithoutTheStaleOne() {
        restartAll("min.insync.replicas", "2");
        report(1, Condition.UNSYNCED, 90, 0);
        start(2);
        report(2, Condition.UNSYNCED, 60, 0);
        assertThat(partition().hasLeader()).as("broker 1 is alive, and reports again").isFalse();
        report(1, Condition.INTACT, 90, 0);

        assertThat(partition().leader()).isEqualTo(1);
    }

    @Test
    void aLogWithoutItsStartIsNotElectedOverShorterOnesThatHaveIt() {
        restartAll();
        List.of(2, 3).forEach(this::start);
        report(1, Condition.DAMAGED, 80, 80);
        report(2, Condition.INTACT, 70, 70);
        report(3, Condition.INTACT, 60, 60);

        assertThat(partition().hasLeader()).isFalse();
    }

    @Test
    void aTopicThatAllowsUncleanElectionsDoesNotWait() {
        restartAll("unclean.leader.election.enable", "true");
        report(1, Condition.INCOMPLETE, 0, 70);

        assertThat(partition().leader()).isEqualTo(1);
    }

    @Test
    void theNewEpochIsAboveThoseInTheLogs() {
        given.topic("t", List.of(List.of(1)));
        given.when(reportOf(1, Condition.INCOMPLETE, 41, 70, 70));

        assertThat(partition().leader()).isEqualTo(1);
        assertThat(partition().leaderEpoch()).isEqualTo(42);
    }

    @Test
    void anyFollowerWithCommittedRecordsReplacesAnOutdatedLeader() {
        restartAll();
        List.of(2, 3).forEach(this::start);

        report(3, Condition.AHEAD_OF_LEADER, 100, 51);
        assertThat(partition().hasLeader()).isFalse();
        given.when(reportOf(1, Condition.INTACT, 2, 50, 50));
        report(2, Condition.INTACT, 40, 40);

        assertThat(partition().isr()).containsExactly(3);
        assertThat(uncleanEpoch()).isEqualTo(-1);
    }

    @ParameterizedTest
    @CsvSource({"51, 3", "150, 1"})
    void divergedLogsWaitForAnUncleanElectionOfTheLongest(int outdatedEnd, int elected) {
        restartAll();
        List.of(2, 3).forEach(this::start);
        report(3, Condition.AHEAD_OF_LEADER, 100, 51);
        given.when(reportOf(1, Condition.INTACT, 2, outdatedEnd, 50));
        report(2, Condition.INTACT, 40, 40);
        assertThat(partition().hasLeader()).isFalse();

        given.when(new ElectLeaders(true, null));

        assertThat(partition().leader()).isEqualTo(elected);
        assertThat(uncleanEpoch()).isEqualTo(partition().leaderEpoch());
    }

    @ParameterizedTest
    @CsvSource({"INTACT, 60", "INTACT, 150", "UNSYNCED, 60"})
    void divergedLogsStayOfflineWhenTheFollowerRestarts(Condition afterRestart, int outdatedEnd) {
        restartAll();
        List.of(2, 3).forEach(this::start);
        report(3, Condition.AHEAD_OF_LEADER, 100, 51);
        given.when(reportOf(1, Condition.INTACT, 2, outdatedEnd, outdatedEnd));
        report(2, Condition.INTACT, 40, 40);

        long oldEpoch = given.epoch(3);
        stop(3);
        given.when(Given.registration(3, 50, null));
        assertThat(given.epoch(3)).isGreaterThan(oldEpoch);
        start(3);
        report(3, afterRestart, 100, 100);

        assertThat(partition().hasLeader()).isFalse();
    }

    @Test
    void anUncleanElectionAtLevelSixStillCountsAfterAnUpgrade() {
        given.when(new UpdateFeature(FeatureRules.RULES, (short) 6, true));
        restartAll();
        stop(1);
        start(2);
        given.when(new ElectLeaders(true, null));
        assertThat(uncleanEpoch()).as("level 6 cannot store it").isEqualTo(-1);

        given.when(new UpdateFeature(FeatureRules.RULES, (short) 7, false));

        assertThat(uncleanEpoch()).isEqualTo(partition().leaderEpoch());
    }

    /** Reads it through a snapshot. */
    private int uncleanEpoch() {
        given.image = ImageCodec.decodeImage(ByteBuffer.wrap(ImageCodec.encode(given.image)));
        return given.image.recovery().uncleanEpoch(given.image.topic("t").id(), 0);
    }

    @Test
    void atLevelSixOnlyAnEligibleFollowerDeposesALeader() {
        given.when(new UpdateFeature(FeatureRules.RULES, (short) 6, true));
        restartAll("min.insync.replicas", "2");
        List.of(2, 3).forEach(this::start);
        report(3, Condition.AHEAD_OF_LEADER, 0, 0);
        assertThat(partition().leader()).isEqualTo(1);

        report(2, Condition.AHEAD_OF_LEADER, 0, 0);
        assertThat(partition().leader()).isEqualTo(2);
        assertThat(partition().isEligible(1)).isFalse();
    }

    @Test
    void aReplicaOnAFailedDiskStaysEligibleUntilAnotherCanLead() {
        restartAll("min.insync.replicas", "2");
        report(1, Condition.UNAVAILABLE, 0, 0);
        assertThat(partition().isEligible(1)).isTrue();

        start(2);
        report(1, Condition.UNAVAILABLE, 0, 0);
        assertThat(partition().leader()).isEqualTo(2);
    }

    @Test
    void aDelayedReportIsRejected() {
        given.topic("t", List.of(List.of(1, 2, 3)));
        ReportReplicas delayed = reportOf(2, Condition.INCOMPLETE, 0, 0, 0);
        given.when(delayed);
        given.propose("t", 1, 2, 3);

        assertThat(given.when(delayed))
                .isEqualTo(new ReportsApplied(List.of(ReplicaReport.REJECTED)));
        assertThat(partition().isr()).contains(2);
    }

    @Test
    void reportsAndTheirSnapshotEventsNeedLevelSix() {
        given.topic("t", List.of(List.of(1, 2, 3))).topic("gone", List.of(List.of(1)));
        UUID gone = given.image.topic("gone").id();
        given.when(new DeleteTopic(gone));
        assertThat(
                        ImageCodec.decodeImage(ByteBuffer.wrap(ImageCodec.encode(given.image)))
                                .recovery()
                                .wasDeleted(gone, "gone"))
                .isTrue();
        given.when(new UpdateFeature(FeatureRules.RULES, (short) 5, true));

        assertThat(given.rejection(reportOf(2, Condition.INCOMPLETE, 0, 0, 0)))
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        assertThat(
                        ImageCodec.decodeImage(ByteBuffer.wrap(ImageCodec.encode(given.image)))
                                .recovery()
                                .wasDeleted(gone, "gone"))
                .isFalse();
        assertThat(given.when(new AllocateProducerIds(1, given.epoch(1))))
                .isEqualTo(new ProducerIds(0, 1_000));
    }

    @Test
    void restoredMetadataIsRecognizedAndRepeatsNoProducerId() {
        MetadataImage copy = given.image;
        var first = (ProducerIds) given.when(new AllocateProducerIds(1, given.epoch(1)));
        MetadataImage allocated = given.image;
        given.topic("t", List.of(List.of(1)));
        MetadataImage known = given.image;
        assertThat(Rollback.between(copy, known)).isNull();
        assertThat(Rollback.between(MetadataImage.EMPTY, known)).isNull();
        assertThat(Rollback.between(known.atIndex(known.appliedIndex() + 2), known))
                .as("a restarted controller counts the entries of elections too")
                .isNull();
        assertThat(Rollback.between(known, allocated.atIndex(known.appliedIndex() + 9)))
                .isNotNull();
        given.image = copy;

        var second = (ProducerIds) given.when(new AllocateProducerIds(1, given.epoch(1)));
        assertThat(second.first()).isGreaterThanOrEqualTo(first.first() + first.count());
    }

    @Test
    void aBrokerThatKeepsOneDiskStaysEligible() {
        RegisterNode one = Given.registration(1, 50, null);
        var two = List.of(one.logDirectories().getFirst(), new UUID(9, 9));
        given.when(new RegisterNode(1, "", new UUID(1, 1), one.endpoints(), null, two));
        start(1);
        restartAll();
        stop(1);
        given.when(one);
        start(1);

        assertThat(partition().leader()).isEqualTo(1);
    }
}
