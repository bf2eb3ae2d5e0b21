package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static io.taffrail.broker.storage.log.LogFixture.batch;
import static io.taffrail.broker.storage.log.LogFixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.read.TimestampOffset;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Any file other than the segments can be lost, truncated or damaged while the broker is down. */
class IndexRebuildTest {

    private static final TransactionMarker ABORT = new TransactionMarker(false, 0);
    private static final TransactionMarker COMMIT = new TransactionMarker(true, 0);
    private static final int ROUNDS = 24;

    @TempDir Path directory;

    private LogFixture at;
    private final List<Long> committed = new ArrayList<>();

    @BeforeEach
    void writeAndClose() throws IOException {
        at = new LogFixture(directory.resolve("ledger-1"));
        at.config = LogConfig.DEFAULT.withSegmentBytes(2_500).withIndexIntervalBytes(200);
        at.open();
        // This transaction spans all segments.
        at.appendConfirmed(transactional(9, 0, 0, 3));
        for (int i = 0; i < ROUNDS; i++) {
            var records = (Appended) at.appendConfirmed(transactional(1, 0, 2 * i, 2));
            if (i % 3 == 0) {
                committed.add(records.firstOffset());
            }
            committed.add(
                    ((Appended) at.append(batch(1, NOW_MS + 1_000L * (i + 1)))).firstOffset());
            at.mark(1, 0, i % 3 == 0 ? COMMIT : ABORT);
        }
        at.mark(9, 0, ABORT);
        at.log.close();
        at.recoveryPoint = at.log.view().endOffset();
    }

    @ParameterizedTest(name = "{1} {0}, clean: {2}")
    @CsvSource({
        "index, delete, true",
        "index, delete, false",
        "index, noise, true",
        ".txnindex, delete, true",
        ".txnindex, delete, false",
        ".txnindex, keep 34, true",
        ".txnindex, keep 34, false",
        ".txnindex, keep 40, true",
        ".txnindex, noise, true",
        ".txnindex, flip 9, true",
        ".txnindex, flip 16, true",
        ".timeindex, keep 12, true",
        ".timeindex, keep 12, false",
        ".timeindex, noise, true",
        ".index, keep 8, true",
        ".index, noise, true",
        ".snapshot, delete, true",
        ".snapshot, keep 20, false",
    })
    void readersSeeTheSameRecordsAndTheFilesAreRebuilt(String suffix, String fault, boolean isClean)
            throws IOException {
        Map<String, String> before = abortedIndexes();
        for (String name : Disk.real().list(at.directory)) {
            if (name.endsWith(suffix)) {
                damage(at.file(name), fault);
            }
        }

        at.open(isClean);

        assertThat(CommittedRecords.from(at.log.view(), 0, 300)).isEqualTo(committed);
        for (int i = 1; i <= ROUNDS; i++) {
            assertThat(at.log.view().lookupByTimestamp(NOW_MS + 1_000L * i))
                    .extracting(TimestampOffset::offset)
                    .isEqualTo(4L * i + 1);
        }
        var retry = (Rejected) at.appendConfirmed(transactional(1, 0, 2 * ROUNDS - 2, 2));
        assertThat(retry.rejected().message()).contains("belongs to a transaction that has ended");
        at.log.close();
        assertThat(abortedIndexes()).isEqualTo(before);
    }

    @Test
    void intactIndexesAreNotRebuilt() throws IOException {
        at.open(true);

        assertThat(CommittedRecords.from(at.log.view(), 0, 300)).isEqualTo(committed);
        assertThat(at.log.recoveryReport().indexesRebuilt()).isZero();
    }

    @Test
    void aRepairedSegmentKeepsItsAborts() throws IOException {
        Compactions compactions = at.open(true).compactions();
        assertThat(CommittedRecords.from(at.log.view(), 0, 300)).isEqualTo(committed);
        var beyondTheFile = new Inspection(0, 1 << 20, 0, Inspection.Finding.DAMAGE);
        RewritePlan plan = compactions.planRewrite(beyondTheFile, false);
        assertThat(plan.search(1_000)).isTrue();
        SegmentRewrite rewrite = compactions.rewrite(compactions.toRewrite(plan).getFirst());
        rewrite.add(KeyedLogs.fetch(at.log, 0));
        rewrite.finish();

        assertThat(compactions.swapIn(plan, List.of(rewrite), NOW_MS)).isTrue();

        assertThat(CommittedRecords.from(at.log.view(), 0, 300)).isEqualTo(committed);
    }

    @Test
    void compactionRemovesAbortedRecordsWithoutTheirIndex() throws IOException {
        for (String name : abortedIndexes().keySet()) {
            Files.delete(at.file(name));
        }
        at.config = at.config.toBuilder().isCompacted(true).build();
        at.open(true);

        KeyedLogs.compact(at.log);

        assertThat(CommittedRecords.from(at.log.view(), 0, 300)).isSubsetOf(committed);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 8})
    void aCrashKeepsTheAbortOfABatchThatHoldsTheLogStart(long startOffset) throws IOException {
        at.recoveryPoint = 0;
        at.logStartOffset = startOffset;

        at.open(false);

        assertThat(CommittedRecords.from(at.log.view(), startOffset, 300))
                .isEqualTo(committed.stream().filter(each -> each >= startOffset).toList());
    }

    private static void damage(Path file, String fault) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        String[] words = fault.split(" ", -1);
        switch (words[0]) {
            case "keep" ->
                    bytes =
                            Arrays.copyOf(
                                    bytes, Math.min(bytes.length, Integer.parseInt(words[1])));
            case "flip" -> bytes[Integer.parseInt(words[1])] ^= 4;
            case "noise" -> new Random(bytes.length).nextBytes(bytes);
            default -> {
                Files.delete(file);
                return;
            }
        }
        Files.write(file, bytes);
    }

    private Map<String, String> abortedIndexes() throws IOException {
        var indexes = new TreeMap<String, String>();
        for (String name : Disk.real().list(at.directory)) {
            if (name.endsWith(".txnindex")) {
                indexes.put(name, Arrays.toString(Files.readAllBytes(at.file(name))));
            }
        }
        return indexes;
    }
}
