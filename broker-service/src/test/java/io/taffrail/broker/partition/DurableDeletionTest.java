package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.replication.Divergence.EpochEnd;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.fault.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DeleteRecords on a partition with two replicas and batches at 0, 6 and 12, which ends at 18. */
class DurableDeletionTest {

    @TempDir Path root;
    @TempDir Path copy;

    private LoneBroker broker;

    @BeforeEach
    void write() throws IOException {
        broker = new LoneBroker(root);
        broker.set("flush.messages", "1000000");
        for (int i = 0; i < 3; i++) {
            broker.append(6);
        }
        broker.otherHasAll();
    }

    @ParameterizedTest
    @CsvSource({"6, 6", "8, 8", "18, 18", "-1, 18"})
    void theResponseWaitsForTheFollowerAndSurvivesACrash(long offset, long start)
            throws IOException {
        var deleted = broker.partition().deleteRecordsBefore(offset);
        assertThat(deleted).isNotDone();

        broker.otherHasAll();

        assertThat(deleted).isCompletedWithValue(new RecordsDeleted.Done(start));
        assertThat(broker.partition().view().log().syncedOffset()).isEqualTo(18);
        assertThat(startAfterACrash()).isEqualTo(start);
    }

    @Test
    void anEmptyLogKeepsItsStartWhenItLosesItsLastEpoch() throws IOException {
        var unused = broker.partition().deleteRecordsBefore(18);
        broker.elect(LoneBroker.OTHER);
        var diverges = new LeaderResponse.Diverges(new EpochEnd(0, 18));
        broker.partition().replicate(broker.leaderEpoch(), diverges).join();
        assertThat(broker.partition().view().log().leaderEpochs().size()).isZero();

        broker.partition().close();

        assertThat(startAfterACrash()).isEqualTo(18);
    }

    @Test
    void itTimesOutWithoutTheFollower() {
        var deleted = broker.partition().deleteRecordsBefore(3, 250);
        broker.fireTimers();
        assertThat(reason(deleted)).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
    }

    @Test
    void itFailsWhenTheLeaderChanges() {
        var deleted = broker.partition().deleteRecordsBefore(3);
        broker.elect(LoneBroker.OTHER);
        assertThat(reason(deleted)).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void nothingIsDeletedBelowMinInsyncReplicas() {
        broker.set("min.insync.replicas", "2");
        broker.leadAlone();
        var deleted = broker.partition().deleteRecordsBefore(3);
        assertThat(reason(deleted)).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        assertThat(broker.partition().view().log().logStartOffset()).isZero();
    }

    private static ErrorCode reason(CompletableFuture<RecordsDeleted> deleted) {
        return ((RecordsDeleted.Failed) deleted.resultNow()).rejected().reason();
    }

    /** Opens a copy of the files, in which no checkpoint of the directory was written. */
    private long startAfterACrash() throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, copy.resolve(root.relativize(file)));
            }
        }
        var directory =
                LogDirectory.open(Disk.real(), copy, LoneBroker.ID, "c", UUID::randomUUID, _ -> {});
        var name = new PartitionName(LoneBroker.TOPIC, 0);
        return directory
                .openLog(name, directory.topicId(name), LogConfig.DEFAULT, new BatchValidator())
                .view()
                .logStartOffset();
    }
}
