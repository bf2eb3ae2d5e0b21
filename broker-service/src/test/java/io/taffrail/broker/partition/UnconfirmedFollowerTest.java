package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.log.LogFixture;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.kernel.metadata.TierImage;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower has offsets 0 to 9 from epoch 1, and its leader's local log begins at 10. */
class UnconfirmedFollowerTest {
    @TempDir Path directory;
    private LogFixture follower;

    @BeforeEach
    void open() throws IOException {
        follower = new LogFixture(directory);
        follower.open();
        follower.append(LogFixture.batch(9), 1);
    }

    @AfterEach
    void close() throws IOException {
        follower.log.close();
    }

    private boolean restartsWith(long tierEndOffset, int lastEpoch) {
        return PartitionTier.isUnconfirmed(
                follower.log,
                new TierImage(
                        1, 0, tierEndOffset, lastEpoch, new TierImage.Index(2, 0, 0), 0, 0, 0));
    }

    @Test
    void itRestartsUnlessTheTierEndsWithItsLastRecord() {
        follower.append(LogFixture.batch(1), 1);

        assertThat(restartsWith(10, 1)).isFalse();
        assertThat(restartsWith(10, 2)).isTrue();
        assertThat(restartsWith(15, 1)).isTrue();
    }

    @Test
    void itNeedsNoStoreWhileItsMetadataLacksTheLastUpload() {
        follower.append(LogFixture.batch(1), 1);

        assertThat(restartsWith(5, 1)).isFalse();
        assertThat(restartsWith(0, -1)).isFalse();
    }

    @Test
    void itRestartsIfAnUploadedTransactionIsOpenInItsLog() {
        var batch =
                new BatchWriter(Compression.NONE, 1 << 10)
                        .producer(7, (short) 0, 0)
                        .transactional();
        batch.append(LogFixture.NOW_MS, null, new byte[1], List.of());
        follower.log.append(
                new AppendRequest(batch.build(), AppendOrigin.CONFIRMED_CLIENT),
                1,
                LogFixture.NOW_MS);

        assertThat(restartsWith(10, 1)).isTrue();
        follower.log.deleteRecordsBefore(10);
        assertThat(restartsWith(15, 2)).isTrue();
    }
}
