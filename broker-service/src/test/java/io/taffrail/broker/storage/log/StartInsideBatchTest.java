package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.KeyedLogs.fetch;
import static io.taffrail.broker.storage.log.KeyedLogs.put;
import static io.taffrail.broker.storage.log.KeyedLogs.records;
import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.WatchedDisk;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DeleteRecords has left the start of the leader's log inside its second batch. */
class StartInsideBatchTest {

    private static final long START = 4;

    @TempDir Path directory;

    private final WatchedDisk disk = new WatchedDisk();
    private PartitionLog leader;
    private LogFixture follower;

    @BeforeEach
    void restartTheFollowerThere() throws IOException {
        leader = new LogFixture(directory.resolve("leader")).open();
        put(leader, "a=0", "b=1");
        put(leader, "c=2", "d=3", "e=4", "f=5");
        put(leader, "g=6");
        follower = new LogFixture(directory.resolve("follower"));
        follower.openOn(disk, false);
        leader.deleteRecordsBefore(START);
        follower.log.truncateFullyAndStartAt(START, NOW_MS);
    }

    private AppendResult replicate() throws IOException {
        return follower.log.appendAsFollower(
                fetch(leader, follower.log.view().endOffset()), NOW_MS);
    }

    @Test
    void aFollowerCopiesTheBatchAndHidesItsDeletedRecordsAcrossACrash() throws IOException {
        assertThat(replicate()).isInstanceOf(Appended.class);
        assertThat(records(follower.log)).containsExactly("e=4", "f=5", "g=6");
        assertThat(fetch(follower.log, START)).isEqualTo(fetch(leader, START));

        follower.sync();
        follower.log.closeFiles();

        assertThat(records(follower.open())).containsExactly("e=4", "f=5", "g=6");
    }

    @Test
    void aFullDiskDoesNotMoveTheStartBack() throws IOException {
        disk.fillUp();
        assertThat(replicate()).isInstanceOf(Rejected.class);
        assertThat(follower.log.view().logStartOffset()).isEqualTo(START);

        disk.makeRoom();
        replicate();

        assertThat(records(follower.log)).containsExactly("e=4", "f=5", "g=6");
    }

    @Test
    void aTruncationInsideThatBatchLeavesAnEmptyLogAtItsStart() throws IOException {
        replicate();

        follower.log.truncateTo(START + 1, NOW_MS);

        assertThat(follower.log.view().logStartOffset()).isEqualTo(START);
        assertThat(follower.log.view().endOffset()).isEqualTo(START);
    }
}
