package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records whose timestamp differs from their arrival time, or that have none. */
class RecordTimeTest {

    private static final long DAY_MS = 24L * 3600 * 1000;
    private static final long LONG_AGO_MS = NOW_MS - 2000 * DAY_MS;
    private static final long TIMELESS = -1;

    @TempDir Path root;

    private LogFixture at;

    @BeforeEach
    void openLog() throws IOException {
        at = new LogFixture(root.resolve("orders-0"));
        at.open();
    }

    @Test
    void oldRecordsShareASegmentAsNewOnesDo() throws IOException {
        at.log.configure(LogConfig.DEFAULT.withRetention(-1, -1));
        for (int i = 0; i < 3; i++) {
            append(LONG_AGO_MS + i, NOW_MS + i * DAY_MS);
            at.log.maintain(i + 1, Long.MAX_VALUE, NOW_MS + i * DAY_MS);
        }
        assertThat(at.log.view().segmentCount()).isEqualTo(1);
        append(LONG_AGO_MS + 8 * DAY_MS, NOW_MS);
        assertThat(at.log.view().segmentCount()).as("by the records' time").isEqualTo(2);
    }

    @Test
    void oldRecordsBehindARecentOneAreNotRolledAtEachRetentionCheck() throws IOException {
        at.log.configure(LogConfig.DEFAULT.withSegmentBytes(200));
        append(NOW_MS, NOW_MS);
        append(LONG_AGO_MS, NOW_MS);
        assertThat(at.log.view().segmentCount()).isEqualTo(2);
        at.log.maintain(2, Long.MAX_VALUE, NOW_MS);
        assertThat(at.log.view().segmentCount()).isEqualTo(2);
        assertThat(at.log.view().logStartOffset()).isZero();
    }

    @Test
    void withoutTimestampsASegmentRollsByTheClock() {
        append(TIMELESS, NOW_MS);
        append(TIMELESS, NOW_MS + 6 * DAY_MS);
        assertThat(at.log.view().segmentCount()).isEqualTo(1);
        append(TIMELESS, NOW_MS + 8 * DAY_MS);
        assertThat(at.log.view().segmentCount()).isEqualTo(2);
    }

    @Test
    void withoutTimestampsRecordsAgeFromTheModificationTimeOfTheirFile() throws IOException {
        append(TIMELESS, NOW_MS);
        Files.setLastModifiedTime(at.file("00000000000000000000.log"), FileTime.fromMillis(NOW_MS));
        at.log.maintain(1, Long.MAX_VALUE, NOW_MS + 6 * DAY_MS);
        assertThat(at.log.view().logStartOffset()).isZero();
        at.log.maintain(1, Long.MAX_VALUE, NOW_MS + 8 * DAY_MS);
        assertThat(at.log.view().logStartOffset()).isEqualTo(1);
    }

    @Test
    void aRetryOfOldRecordsIsRecognizedEvenAfterARestart() throws IOException {
        Appended first = retry();
        at.log.tidy(DAY_MS, NOW_MS + DAY_MS - 1);
        assertThat(retry().isDuplicate()).isTrue();

        at.sync();
        at.log.close();
        at.open(true);
        at.log.tidy(DAY_MS, NOW_MS + DAY_MS - 1);
        assertThat(retry().isDuplicate()).as("after a clean stop").isTrue();

        at.log.closeFiles();
        Files.delete(at.file("00000000000000000001.snapshot"));
        at.open(false);
        at.log.tidy(
                DAY_MS, Files.getLastModifiedTime(at.file("00000000000000000000.log")).toMillis());
        assertThat(retry().firstOffset()).as("after a crash").isEqualTo(first.firstOffset());
        assertThat(at.log.view().endOffset()).isEqualTo(1);
    }

    @Test
    void anIdleProducerExpires() throws IOException {
        retry();
        at.log.tidy(DAY_MS, NOW_MS + DAY_MS);
        assertThat(at.log.activeProducers()).isEmpty();
    }

    private Appended retry() {
        var writer = new BatchWriter(Compression.NONE, 1 << 20).producer(7, (short) 0, 0);
        return append(writer, LONG_AGO_MS, NOW_MS);
    }

    private void append(long timestamp, long nowMs) {
        append(new BatchWriter(Compression.NONE, 1 << 20), timestamp, nowMs);
    }

    private Appended append(BatchWriter writer, long timestamp, long nowMs) {
        writer.append(timestamp, new byte[] {1}, new byte[100], List.of());
        ByteBuffer batch = writer.build();
        var request = new AppendRequest(batch, AppendOrigin.CLIENT);
        return (Appended) at.log.append(request, 0, nowMs);
    }
}
