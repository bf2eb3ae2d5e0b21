package io.taffrail.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.backup.Manifest.Partition;
import io.taffrail.backup.api.Logs;
import io.taffrail.backup.api.PartitionRef;
import io.taffrail.backup.run.Limits;
import io.taffrail.backup.run.Run;
import io.taffrail.backup.store.DirectoryStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A copy has one history, also if the cluster loses records while it is made. A log is written with
 * one letter for each offset's key, and a dot for a record that compaction has removed.
 */
class LogScanTest {

    private static final PartitionRef PARTITION = new PartitionRef(new UUID(0, 1), "table", 0);

    private final Run run = Run.inRealTime(Limits.of(1, 0, 0));
    private final List<Partition> progress = new ArrayList<>();
    private int fetches;

    @TempDir Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "other records in the same epoch, abcd, axyz, 0, true",
        "the replacing record is lost in a rollback, .bca, abcd, 0, true",
        "the replacing record is lost in an election, .bca, abcd, 1, false",
        "the log is shorter, .bca, abc, 1, false",
        "nothing is lost, abcd, abcd, 1, true",
    })
    void aCopyHasTheLastHistory(
            String what, String before, String after, int epoch, boolean isRetried) {
        Partition copy =
                copy(
                        Partition.EMPTY,
                        before.length(),
                        (_, offset, _, _) ->
                                ++fetches <= 2
                                        ? fetch(before, offset, 0, false)
                                        : fetch(after, offset, epoch, isRetried && fetches == 3));

        assertThat(keys(copy)).isEqualTo(after);
    }

    @Test
    void aRetryDoesNotRestartACopyThatTheLogContinues() {
        Partition copy =
                copy(
                        Partition.EMPTY,
                        4,
                        (_, offset, _, _) -> fetch("abcd", offset, 0, ++fetches == 4));

        assertThat(keys(copy)).isEqualTo("abcd");
        assertThat(progress).extracting(Partition::endOffset).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void anInterruptedCopyOfCompactedBatchesIsNotContinued() {
        Partition whole =
                copy(Partition.EMPTY, 5, (_, offset, _, _) -> fetch("z.bca", offset, 0, false));

        assertThat(keys(whole)).isEqualTo("zbca");
        for (Partition interrupted : List.copyOf(progress)) {
            Partition continued =
                    copy(interrupted, 5, (_, offset, _, _) -> fetch("zabcd", offset, 0, false));
            assertThat(keys(continued)).isEqualTo("zabcd");
        }
    }

    private Partition copy(Partition earlier, long endOffset, LogScan.Source log) {
        var writer = new RangeWriter(repository(), "id", PARTITION, 1, earlier, progress::add);
        var result = new LogScan(log, run, PARTITION, earlier, writer).readTo(endOffset);
        return new Partition(0, result.endOffset(), 0, 0, writer.finish(0));
    }

    private Repository repository() {
        return new Repository(new DirectoryStore(root), run);
    }

    /** Returns one batch. */
    private static Logs.Fetched fetch(String log, long offset, int epoch, boolean isRetried) {
        int at = (int) offset;
        while (at < log.length() && log.charAt(at) == '.') {
            at++;
        }
        ByteBuffer batch = ByteBuffer.allocate(0);
        if (at < log.length()) {
            var record = new SimpleRecord(0, new byte[] {(byte) log.charAt(at)}, new byte[1]);
            batch = MemoryRecords.withRecords(at, Compression.NONE, 0, record).buffer();
        }
        int end = log.length();
        return new Logs.Fetched(epoch, isRetried, offset > end, 0, end, end, batch, List.of());
    }

    private String keys(Partition copy) {
        var keys = new StringBuilder();
        for (var range : copy.ranges()) {
            MemoryRecords.readableRecords(repository().read(range))
                    .records()
                    .forEach(record -> keys.append(StandardCharsets.UTF_8.decode(record.key())));
        }
        return keys.toString();
    }
}
