package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.KeyedLogs.fetch;
import static io.taffrail.broker.storage.log.KeyedLogs.put;
import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static io.taffrail.broker.storage.log.LogFixture.batch;
import static io.taffrail.broker.storage.log.LogFixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.read.Compacted;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Unrepaired damage loses no other record, and exposes no aborted one. */
class DamagedLogTest {
    private static final TransactionMarker ABORT = new TransactionMarker(false, 0);

    /** The distance from the end of a marker to the low byte of its type. */
    private static final int MARKER_TYPE_FROM_END = 9;

    @TempDir Path root;
    private LogFixture at;
    private LogFixture peer;

    @BeforeEach
    void openLogs() throws IOException {
        at = new LogFixture(root.resolve("own"));
        at.config = LogConfig.DEFAULT.withSegmentBytes(1_000);
        at.open();
        peer = new LogFixture(root.resolve("peer"));
        peer.config = KeyedLogs.CONFIG;
        peer.open();
    }

    @AfterEach
    void closeLogs() throws IOException {
        at.log.closeFiles();
        peer.log.closeFiles();
    }

    private Path firstSegment() {
        return LogFiles.path(at.directory, 0, LogFiles.LOG);
    }

    private void stop() throws IOException {
        at.log.close();
        at.recoveryPoint = at.log.view().endOffset();
    }

    private void flip(long position) throws IOException {
        byte[] bytes = Files.readAllBytes(firstSegment());
        bytes[(int) position] ^= 1;
        Files.write(firstSegment(), bytes);
    }

    private void truncate(int sizeBytes) throws IOException {
        Files.write(firstSegment(), Arrays.copyOf(Files.readAllBytes(firstSegment()), sizeBytes));
    }

    private Inspection repair(ByteBuffer batches) throws IOException {
        Inspection damage = at.log.inspect(Inspection.of(0), 1 << 20, Long.MAX_VALUE);
        assertThat(damage.finding()).isEqualTo(Inspection.Finding.DAMAGE);
        return at.log.repair(damage, batches);
    }

    private void fillUntilRolled() {
        for (int segments = at.log.view().segmentCount();
                at.log.view().segmentCount() == segments; ) {
            at.append(batch(1));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBatchThatOneReplicaHasCompactedIsNotRepairedInPlace(boolean isOwnCompacted)
            throws IOException {
        put(peer.log, "a=1", "b=1");
        put(peer.log, "a=2");
        put(peer.log, "c=1");
        ByteBuffer original = fetch(peer.log, 0);
        KeyedLogs.compact(peer.log);
        ByteBuffer compacted = fetch(peer.log, 0);
        at.log.appendAsFollower(isOwnCompacted ? compacted : original, NOW_MS);
        put(at.log, "d=1");
        at.log.closeFiles();
        at.recoveryPoint = at.log.view().endOffset();
        flip(65);
        at.open();

        assertThat(repair(isOwnCompacted ? original : compacted)).isNull();
    }

    @Test
    void aRepairCancelsACompactionThatSkippedTheDamage() throws IOException {
        at.config = at.config.toBuilder().isCompacted(true).build();
        fillUntilRolled();
        ByteBuffer intact = fetch(at.log, 1);
        stop();
        flip(batch(1).remaining() + 70);
        at.open(true);

        try (LogCompaction compaction = KeyedLogs.begin(at.log, KeyedLogs.LIMITS, NOW_MS)) {
            repair(intact);

            assertThat(compaction.isCancelled()).isTrue();
        }
    }

    @Test
    void aCompactionThatResumesInAnEmptiedSegmentReportsDamage() throws IOException {
        at.config = at.config.toBuilder().isCompacted(true).build();
        fillUntilRolled();
        stop();
        truncate(0);
        at.compacted = new Compacted(2, NOW_MS, 0);
        at.config = at.config.toBuilder().compaction(KeyedLogs.CONFIG.compaction()).build();
        at.open(true);
        fillUntilRolled();
        at.sync();

        assertThatThrownBy(() -> KeyedLogs.compact(at.log)).isInstanceOf(DamagedLogException.class);
    }

    @Test
    void aDamagedMarkerDoesNotCommitItsTransaction() throws IOException {
        at.appendConfirmed(transactional(1, 0, 0, 2));
        at.mark(1, 0, ABORT);
        ByteBuffer marker = fetch(at.log, 2);
        stop();
        flip(Files.size(firstSegment()) - MARKER_TYPE_FROM_END);
        at.open(false);

        assertThatThrownBy(() -> CommittedRecords.from(at.log.view(), 0, 1))
                .isInstanceOf(DamagedLogException.class);
        repair(marker);
        assertThat(CommittedRecords.from(at.log.view(), 0, 1)).isEmpty();
        assertThat(at.log.view().firstOpenTransactionOffset()).isEqualTo(-1);
    }

    @Test
    void aPartlyCompactedLogKeepsTheAbortOfItsFirstBatch() throws IOException {
        at.appendConfirmed(transactional(1, 0, 0, 2));
        at.mark(1, 0, ABORT);
        at.log.closeFiles();
        at.compacted = Compacted.IN_PART;

        assertThat(CommittedRecords.from(at.open().view(), 0, 1)).isEmpty();
    }

    @ParameterizedTest(name = "{0} bytes of a batch, clean: {1}")
    @CsvSource({"0, true", "5, true", "70, true", "0, false", "5, false", "70, false"})
    void aTruncatedClosedSegmentWithoutIndexesKeepsTheLaterSegments(int bytes, boolean isClean)
            throws IOException {
        at.append(batch(1));
        at.appendConfirmed(transactional(1, 0, 0, 2));
        fillUntilRolled();
        long rolledAt = at.log.view().endOffset() - 1;
        at.mark(1, 0, ABORT);
        long last = ((Appended) at.append(batch(1))).firstOffset();
        stop();
        truncate(batch(1).remaining() + bytes);
        for (String name : Disk.real().list(at.directory)) {
            if (name.endsWith("index")) {
                Files.delete(at.file(name));
            }
        }
        at.recoveryPoint = isClean ? at.recoveryPoint : rolledAt;

        at.open(isClean);

        assertThat(CommittedRecords.from(at.log.view(), rolledAt, 1))
                .containsExactly(rolledAt, last);
        assertThat(at.log.activeProducers()).hasSize(1);
        assertThatThrownBy(() -> fetch(at.log, 1)).isInstanceOf(DamagedLogException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5})
    void aTransactionInATruncatedSegmentStaysOpen(int sizeBytes) throws IOException {
        at.config = at.config.toBuilder().isCompacted(true).build();
        at.appendConfirmed(transactional(1, 0, 0, 2));
        fillUntilRolled();
        stop();
        truncate(sizeBytes);

        assertThat(at.open(true).view().firstOpenTransactionOffset()).isZero();
    }

    @Test
    void aCrashAfterATruncationDoesNotMistakeEarlierDamageForATornWrite() throws IOException {
        for (int i = 0; i < 4; i++) {
            at.append(batch(1));
        }
        stop();
        flip(70);
        at.open(true).truncateTo(3, NOW_MS);
        at.log.closeFiles();

        assertThat(at.open(false).view().endOffset()).isEqualTo(3);
    }

    /** The replica leaves the ISR on this prediction, before it loses committed records. */
    @ParameterizedTest(name = "damaged: {0}, snapshot: {1}")
    @CsvSource({
        "true, missing, true",
        "true, damaged, true",
        "true, intact, false",
        "false, missing, false",
        "false, intact, false"
    })
    void aTruncationIsKnownInAdvanceToDropAnEarlierSegment(
            boolean isDamaged, String snapshot, boolean isDropped) throws IOException {
        fillUntilRolled();
        long offset = at.log.view().endOffset();
        at.append(batch(1));
        stop();
        if (isDamaged) {
            truncate(batch(1).remaining() + 5);
        }
        at.open(true);
        Path atRoll = LogFiles.path(at.directory, offset - 1, LogFiles.SNAPSHOT);
        if (snapshot.equals("missing")) {
            Files.delete(atRoll);
        } else if (snapshot.equals("damaged")) {
            Files.write(atRoll, new byte[20]);
        }

        boolean isPredicted = at.log.isDamagedBefore(offset);
        at.log.truncateTo(offset, NOW_MS);

        assertThat(at.log.view().endOffset() < offset).isEqualTo(isDropped);
        assertThat(isPredicted).isEqualTo(isDropped);
    }
}
