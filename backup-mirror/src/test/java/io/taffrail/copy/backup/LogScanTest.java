package io.taffrail.copy.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.copy.backup.Manifest.Partition;
import io.taffrail.copy.kafka.LogSource;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.objectstore.DirectoryStore;
import io.taffrail.protocol.records.CommittedBatches.Aborted;
import io.taffrail.protocol.records.GapBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A copy has one history, also if the cluster loses records. A log is written with one character
 * for each offset: a letter is a key, a dot was removed by compaction, and T is a record of a
 * transaction that + commits or - aborts.
 */
class LogScanTest {

    private static final PartitionRef PARTITION = new PartitionRef(new UUID(0, 1), "table", 0);
    private static final long PRODUCER = 7;

    private final Run run = Run.inRealTime(Limits.of(1, 0, 0));
    private final Limits tinyObjects = new Limits(1, 1, 2, 0, 0, 0, 0, 0);
    private final List<Partition> progress = new ArrayList<>();

    @TempDir Path root;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "other records in the same epoch, abcd, axyz, 0",
        "the replacing record is lost in a rollback, .bca, abcd, 0",
        "the replacing record is lost in an election, .bca, abcd, 1",
        "the log is shorter, .bca, abc, 1",
        "a commit is lost, Tab+, Tab-, 0",
        "an abort is lost, Tab-, Tab+, 0",
        "nothing is lost, abcd, abcd, 1",
    })
    void aCopyHasOneHistoryWheneverTheLogChanges(
            String what, String before, String after, int epoch) {
        for (int request = 1; ; request++) {
            var log = new Log(before, request, after, epoch);

            Partition copy = copy(Partition.EMPTY, before.length(), log);

            assertThat(keys(copy))
                    .as("a change at request %d", request)
                    .isEqualTo(visible(log.text));
            if (log.requests < request) {
                return;
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"z.bca, 5, zabcd", "Tab+, 3, Tab-", "Tab-, 3, Tab+", "abc, 3, abcd"})
    void aContinuedCopyHasTheLastHistory(String before, long endOffset, String after) {
        progress.add(copy(Partition.EMPTY, endOffset, new Log(before)));

        for (Partition earlier : List.copyOf(progress)) {
            assertThat(keys(copy(earlier, after.length(), new Log(after))))
                    .isEqualTo(visible(after));
        }
    }

    @Test
    void aLaterRoundContinuesACompactedLogOfTheSameLeader() {
        var log = new Log("ab");
        var writer =
                new RangeWriter(
                        repository(), "id", PARTITION, tinyObjects, Partition.EMPTY, progress::add);
        var scan = new LogScan(log, run, PARTITION, Partition.EMPTY, writer);
        writer.finish(scan.read(0, 2));
        log.text = "ab.de";

        assertThat(keys(writer.finish(scan.read(1, 4)))).isEqualTo("bde");
        assertThat(progress).extracting(Partition::endOffset).containsExactly(1L, 2L, 4L, 5L);
    }

    @Test
    void aRetryDoesNotRestartACopyThatTheLogContinues() {
        copy(Partition.EMPTY, 4, new Log("abcd", 5, "abcde", 0));

        assertThat(progress).extracting(Partition::endOffset).containsExactly(1L, 2L, 3L, 4L);
    }

    @ParameterizedTest
    @CsvSource({"ab., ab.de", "ab, ab..e", "a.c, a.c.e"})
    void erasedBatchesDoNotRestartTheCopyOfATopicThatWasNeverCompacted(
            String before, String after) {
        Partition earlier = copy(Partition.EMPTY, before.length(), new Log(before));
        progress.clear();
        var log = new Log(after);
        log.isCompacted = false;

        Partition copy = copy(earlier, after.length(), log);

        assertThat(keys(copy)).isEqualTo(visible(after));
        assertThat(progress).allMatch(each -> each.endOffset() > earlier.endOffset());
    }

    private Partition copy(Partition earlier, long endOffset, Log log) {
        var writer =
                new RangeWriter(repository(), "id", PARTITION, tinyObjects, earlier, progress::add);
        return writer.finish(new LogScan(log, run, PARTITION, earlier, writer).read(0, endOffset));
    }

    private Repository repository() {
        return new Repository(new DirectoryStore(root), run);
    }

    private static String visible(String log) {
        return log.replaceAll(log.contains("-") ? "[T.-]" : "[.+]", "");
    }

    private String keys(Partition copy) {
        var keys = new StringBuilder();
        repository()
                .forEachRange(
                        copy,
                        range -> {
                            MemoryRecords.readableRecords(repository().read(range))
                                    .records()
                                    .forEach(record ->
                                            keys.append(
                                                    StandardCharsets.UTF_8.decode(record.key())));
                        });
        return keys.toString();
    }

    /** Returns one batch for each fetch. Without a new epoch, a change makes a request fail. */
    private static final class Log implements LogSource {
        private final int changedAt;
        private final String changed;
        private final int changedEpoch;
        private String text;
        private int requests;
        private boolean isCompacted = true;

        Log(String text) {
            this(text, Integer.MAX_VALUE, text, 0);
        }

        Log(String text, int changedAt, String changed, int changedEpoch) {
            this.text = text;
            this.changedAt = changedAt;
            this.changed = changed;
            this.changedEpoch = changedEpoch;
        }

        @Override
        public Logs.Fetched fetch(
                PartitionRef partition, long offset, int lastEpoch, int bytesMax) {
            text = ++requests < changedAt ? text : changed;
            int end = text.length();
            return new Logs.Fetched(
                    requests < changedAt ? 0 : changedEpoch,
                    requests == changedAt && changedEpoch == 0,
                    offset > end,
                    -1,
                    0,
                    end,
                    end,
                    batch((int) offset),
                    text.contains("-") ? List.of(new Aborted(PRODUCER, 0)) : List.of());
        }

        private ByteBuffer batch(int at) {
            if (at >= text.length()) {
                return ByteBuffer.allocate(0);
            }
            char key = text.charAt(at);
            var record = new SimpleRecord(0, new byte[] {(byte) key}, new byte[1]);
            var marker =
                    new EndTransactionMarker(
                            key == '+' ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0);
            return switch (key) {
                case '.' -> at + 1 < text.length() ? batch(at + 1) : GapBatch.of(at, at, 0, 0);
                case 'T' ->
                        MemoryRecords.withTransactionalRecords(
                                        at, Compression.NONE, PRODUCER, (short) 0, 0, 0, record)
                                .buffer();
                case '+', '-' ->
                        MemoryRecords.withEndTransactionMarker(
                                        at, 0, 0, PRODUCER, (short) 0, marker)
                                .buffer();
                default -> MemoryRecords.withRecords(at, Compression.NONE, 0, record).buffer();
            };
        }

        @Override
        public Logs.Fetched batchBefore(PartitionRef partition, long offset) {
            return fetch(partition, offset - 1, -1, 1);
        }

        @Override
        public boolean mayHaveBeenCompacted(PartitionRef partition) {
            return isCompacted;
        }

        @Override
        public long highWatermark(PartitionRef partition) {
            return text.length();
        }
    }
}
