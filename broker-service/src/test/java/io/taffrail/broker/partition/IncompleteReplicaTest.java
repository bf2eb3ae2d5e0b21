package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.broker.replication.Divergence.EpochEnd;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.LogReport.Condition;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A replica that has lost records reports that before it serves, and a complete replica keeps its
 * records.
 */
class IncompleteReplicaTest {

    @TempDir Path root;

    private Path data;
    private RestartedBroker broker;

    @BeforeEach
    void start() throws IOException {
        data = root.resolve("data");
        broker = new RestartedBroker(data);
        broker.start();
    }

    private void sixtyRecords(Integer... replicas) {
        broker.create("ledger", replicas);
        broker.append("ledger", 6);
    }

    private Path segment() {
        return LogFiles.path(data.resolve("ledger-0"), 0, LogFiles.LOG);
    }

    private void truncate(long sizeBytes) throws IOException {
        try (var file = FileChannel.open(segment(), StandardOpenOption.WRITE)) {
            file.truncate(sizeBytes);
        }
    }

    private void assertReported(Condition condition, long endOffset, long committedEnd) {
        assertThatThrownBy(() -> broker.end("ledger"))
                .hasCauseInstanceOf(LogInDoubtException.class);
        assertThat(broker.reports.getLast().log())
                .extracting(LogReport::condition, LogReport::endOffset, LogReport::committedEnd)
                .containsExactly(condition, endOffset, committedEnd);
    }

    @Test
    void anUntouchedReplicaServesWithoutAReportAfterAStopAndAfterACrash() throws IOException {
        sixtyRecords(1, 2);
        broker.stop();
        broker.start();
        broker.append("ledger", 1);
        broker.crash(root.resolve("scratch"));
        broker.start();

        assertThat(broker.end("ledger")).isEqualTo(70);
        assertThat(broker.reports).isEmpty();
    }

    @Test
    void aMissingLogIsReportedAgainAfterEachRestartUntilItIsElected() throws IOException {
        sixtyRecords(1);
        broker.stop();
        RestartedBroker.remove(data.resolve("ledger-0"));
        broker.start();
        broker.stop();
        broker.start();

        assertReported(Condition.INCOMPLETE, 0, 60);
        broker.respondAndElect("ledger", 1);
        assertThat(broker.end("ledger")).isZero();
    }

    @Test
    void aReplicaWithADamagedJournalIsReportedAndKeepsTheJournal() throws IOException {
        sixtyRecords(1, 2);
        broker.stop();
        String journal = "journal." + UUID.randomUUID();
        Files.createFile(Files.createDirectory(data.resolve(journal + "-damaged")).resolve("0"));
        broker.start();
        broker.stop();
        broker.start();

        assertReported(Condition.INCOMPLETE, 60, 60);
        assertThat(data.resolve(journal + "-stray")).isNotEmptyDirectory();
    }

    @Test
    void aMissingLogThatIsRestoredServesAgain() throws IOException {
        sixtyRecords(1);
        broker.stop();
        Files.move(data.resolve("ledger-0"), root.resolve("away"));
        broker.start();
        broker.stop();
        Files.move(root.resolve("away"), data.resolve("ledger-0"));
        broker.start();

        assertThat(broker.end("ledger")).isEqualTo(60);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 13})
    void aTruncatedLogIsReportedWhetherOrNotItEndsWithABatch(int bytesOfNextBatch)
            throws IOException {
        sixtyRecords(1, 2);
        broker.stop();
        long size = Files.size(segment()) / 6 * 4 + bytesOfNextBatch;
        truncate(size);
        broker.start();

        assertReported(Condition.INCOMPLETE, 40, 60);
        assertThat(broker.store.strays())
                .as("a copy of what recovery truncates")
                .hasSize(bytesOfNextBatch == 0 ? 0 : 1);
        broker.respondAndElect("ledger", 2);
        assertThat(broker.end("ledger")).isEqualTo(40);
    }

    @Test
    void aTruncatedLogIsNotSalvagedUntilItsDoubtIsDurable() throws IOException {
        sixtyRecords(1, 2);
        broker.stop();
        truncate(Files.size(segment()) / 6 * 4 + 13);
        broker.start();
        Path obstacle = Files.createDirectories(data.resolve("broker-checkpoint.tmp/obstacle"));
        assertThatThrownBy(() -> broker.end("ledger")).hasCauseInstanceOf(IOException.class);
        broker.crash(root.resolve("scratch"));
        RestartedBroker.remove(obstacle.getParent());

        broker.start();

        assertReported(Condition.INCOMPLETE, 40, 60);
    }

    @Test
    void anIsrThatShrinksBelowANewMinimumCommitsNothingThatTheElrLacks() {
        sixtyRecords(1, 2);
        broker.change("ledger", now -> now.withIsr(List.of(1, 2), List.of()));
        broker.append("ledger", 1);

        // The broker gets both changes in one image.
        Partitions partitions = broker.partitions;
        broker.partitions = null;
        broker.set("ledger", "min.insync.replicas", "2");
        broker.partitions = partitions;
        broker.change("ledger", now -> now.withIsr(List.of(1), List.of(2)));

        assertThat(broker.partition("ledger").view().highWatermark()).isEqualTo(60);
    }

    @Test
    void neitherAFailedStartNorAnUnusedPartitionRaisesADoubt() throws IOException {
        sixtyRecords(1, 2);
        broker.create("unused", 1, 2);
        broker.stop();
        Files.delete(data.resolve(".clean-shutdown"));
        broker.start();

        assertThat(List.of(broker.end("ledger"), broker.end("unused"))).containsExactly(60L, 0L);
        assertThat(broker.reports).isEmpty();
    }

    @Test
    void aRestoredCopyRespectsTheStartOffsetOfTheMissingLog() throws IOException {
        sixtyRecords(1);
        RestartedBroker.copy(data.resolve("ledger-0"), root.resolve("copy"));
        broker.partition("ledger").deleteRecordsBefore(35);
        broker.stop();
        RestartedBroker.remove(data.resolve("ledger-0"));
        broker.start();
        broker.stop();
        Files.move(root.resolve("copy"), data.resolve("ledger-0"));
        broker.start();

        assertThat(broker.partition("ledger").open().join().log().logStartOffset()).isEqualTo(35);
    }

    @Test
    void aWrongStartOffsetInTheCheckpointIsReported() throws IOException {
        sixtyRecords(1, 2);
        broker.stop();
        Files.writeString(data.resolve("log-start-offset-checkpoint"), "0\n1\nledger 0 40\n");
        broker.start();

        assertReported(Condition.DAMAGED, 60, 60);
    }

    @Test
    void aFirstSegmentThatIsMissingAfterACrashIsReported() throws IOException {
        broker.create("ledger", 1, 2);
        broker.set("ledger", "segment.bytes", "1048576");
        broker.set("ledger", "flush.messages", "10000");
        broker.append("ledger", 5_000);
        broker.crash(root.resolve("scratch"));
        Files.delete(segment());
        broker.start();

        assertThat(broker.reports.getLast().log().condition()).isEqualTo(Condition.DAMAGED);
    }

    @Test
    void anOlderCopyOfTheDirectoryIsReported() throws IOException {
        sixtyRecords(1, 2);
        broker.stop();
        RestartedBroker.copy(data, root.resolve("copy"));
        broker.start();
        broker.append("ledger", 2);
        broker.stop();
        RestartedBroker.replace(data, root.resolve("copy"));
        broker.start();

        assertReported(Condition.INCOMPLETE, 60, 60);
    }

    @Test
    void aCopyOfARunningBrokerIsReportedAfterItsShutdown() throws IOException {
        sixtyRecords(1, 2);
        RestartedBroker.copy(data, root.resolve("copy"));
        broker.append("ledger", 2);
        broker.stop();
        RestartedBroker.replace(data, root.resolve("copy"));
        broker.start();

        assertReported(Condition.INCOMPLETE, 60, 0);
    }

    @Test
    void aCrashAfterUnsyncedAcknowledgementsIsReportedEvenIfTheSettingIsGone() throws IOException {
        sixtyRecords(1, 2);
        broker.set("ledger", "flush.messages", "500");
        broker.append("ledger", 1);
        broker.crash(root.resolve("scratch"));
        broker.set("ledger", "flush.messages", null);
        broker.start();

        assertReported(Condition.UNSYNCED, 70, 0);
    }

    @Test
    void anEligibleFollowerKeepsCommittedRecordsAndReportsItsLeader() {
        sixtyRecords(1, 2);
        broker.change("ledger", now -> now.withLeader(2, List.of(2), List.of(1)));

        broker.partition("ledger").replicate(1, new LeaderResponse.Diverges(new EpochEnd(0, 20)));

        assertThat(broker.end("ledger")).isEqualTo(60);
        assertThat(broker.reports.getLast().log().condition()).isEqualTo(Condition.AHEAD_OF_LEADER);
    }

    @Test
    void afterAnUncleanElectionAFollowerSetsCommittedRecordsAside() throws IOException {
        sixtyRecords(1, 2);
        byte[] all = Files.readAllBytes(segment());
        broker.apply(
                new PartitionChanged(
                        broker.image.topic("ledger").id(),
                        broker.image.partition("ledger", 0).withLeader(2, List.of(2), List.of()),
                        ChangeReason.UNCLEAN_LEADER_ELECTED));

        broker.partition("ledger").replicate(1, new LeaderResponse.Diverges(new EpochEnd(0, 20)));

        assertThat(broker.end("ledger")).isEqualTo(20);
        assertThat(LogFiles.path(broker.store.strays().getFirst().path(), 20, LogFiles.LOG))
                .hasBinaryContent(java.util.Arrays.copyOfRange(all, all.length / 3, all.length));
    }

    @Test
    void aReplicaOnAFailedDiskGivesWayWhileAnotherIsEligible() {
        sixtyRecords(1, 2);
        broker.change("ledger", now -> now.withIsr(List.of(1, 2), List.of()));

        broker.partitions.goOffline(List.of(broker.partition("ledger").id()), "the disk failed");

        assertThat(broker.reports.getLast().log().condition()).isEqualTo(Condition.UNAVAILABLE);
    }
}
