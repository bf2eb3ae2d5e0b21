package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static io.taffrail.broker.storage.log.LogFixture.batch;
import static io.taffrail.broker.storage.log.LogFixture.idempotent;
import static io.taffrail.broker.storage.log.LogFixture.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.WatchedDisk;
import io.taffrail.broker.storage.producer.ActiveProducer;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a log handles transactional batches and markers. */
class TransactionTest {

    private static final TransactionMarker COMMIT = new TransactionMarker(true, 3);
    private static final TransactionMarker ABORT = new TransactionMarker(false, 3);
    private static final int P = 7;

    @TempDir Path directory;
    private LogFixture at;

    @BeforeEach
    void openLog() throws IOException {
        at = new LogFixture(directory.resolve("orders-0"));
        at.open();
    }

    private static ErrorCode reasonOf(AppendResult result) {
        return ((Rejected) result).rejected().reason();
    }

    private static boolean isUnconfirmed(AppendResult result) {
        return result instanceof Rejected rejected && rejected.isUnconfirmed();
    }

    private long openSince() {
        return at.log.view().firstOpenTransactionOffset();
    }

    private ActiveProducer producer() {
        return at.log.activeProducers().getFirst();
    }

    @Test
    void onlyTheFirstBatchOfATransactionNeedsConfirmation() {
        at.append(batch(2));

        assertThat(isUnconfirmed(at.append(transactional(P, 0, 0, 1)))).isTrue();
        assertThat(at.log.view().endOffset()).isEqualTo(2);
        assertThat(at.appendConfirmed(transactional(P, 0, 0, 1)))
                .isEqualTo(new Appended(2, 2, -1, 0, false));
        assertThat(at.append(transactional(P, 0, 1, 2)))
                .isEqualTo(new Appended(3, 4, -1, 0, false));
        assertThat(openSince()).isEqualTo(2);
        assertThat(at.log.view().openTransactionSinceMs()).isEqualTo(NOW_MS);
    }

    @Test
    void laterBatchesOfTheSameIterationWaitBehindTheUnconfirmedBatch() {
        at.appendConfirmed(transactional(P, 0, 0, 1));
        at.markWithNextEpoch(P, 1, COMMIT);

        AppendResult[] results =
                at.log.appendAll(
                        List.of(
                                new AppendRequest(transactional(P, 1, 0, 1), AppendOrigin.CLIENT),
                                new AppendRequest(batch(1), AppendOrigin.CLIENT),
                                new AppendRequest(transactional(P, 1, 1, 1), AppendOrigin.CLIENT)),
                        0,
                        NOW_MS);

        assertThat(isUnconfirmed(results[0])).isTrue();
        assertThat(results[1]).isEqualTo(new Appended(2, 2, -1, 0, false));
        assertThat(isUnconfirmed(results[2])).isTrue();
    }

    @Test
    void aBatchThatAwaitsConfirmationIsNotModified() {
        at.log.configure(at.config.toBuilder().isLogAppendTime(true).build());
        ByteBuffer first = transactional(P, 0, 0, 1);

        assertThat(isUnconfirmed(at.append(first))).isTrue();
        assertThat(at.appendConfirmed(first)).isEqualTo(new Appended(0, 0, NOW_MS, 0, false));
    }

    @Test
    void aSequenceOfAnEndedTransactionIsNotAcknowledgedForOtherRecords() throws IOException {
        at.appendConfirmed(transactional(P, 0, 0, 2));
        assertThat(at.append(transactional(P, 0, 0, 2))).isEqualTo(new Appended(0, 1, -1, 0, true));
        at.mark(P, 0, ABORT);
        at.log.close();
        at.open(true);

        for (int records = 1; records <= 3; records++) {
            assertThat(reasonOf(at.append(transactional(P, 0, 0, records))))
                    .isEqualTo(ErrorCode.UNKNOWN_PRODUCER_ID);
        }
        assertThat(reasonOf(at.append(transactional(P, 0, 3, 1))))
                .isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(isUnconfirmed(at.append(transactional(P, 0, 2, 1)))).isTrue();
        assertThat(at.appendConfirmed(transactional(P, 1, 0, 1)))
                .isEqualTo(new Appended(3, 3, -1, 0, false));
    }

    @Test
    void aBatchDoesNotOvertakeARejectedOneThatReusesASequence() {
        at.appendConfirmed(transactional(P, 0, 0, 1));
        at.mark(P, 0, ABORT);

        at.rejectedBatches
                .of(at, "orders", 0, transactional(P, 0, 0, 1))
                .onRejected(new Rejection(ErrorCode.NOT_ENOUGH_REPLICAS, ""));

        assertThat(at.produce(transactional(P, 0, 1, 1), transactional(P, 0, 0, 1)))
                .map(TransactionTest::reasonOf)
                .containsExactly(ErrorCode.NOT_ENOUGH_REPLICAS, ErrorCode.UNKNOWN_PRODUCER_ID);
    }

    @Test
    void onlyTheBatchesOfTheOpenTransactionAreDuplicates() {
        at.appendConfirmed(transactional(P, 0, Integer.MAX_VALUE, 1));
        at.mark(P, 0, ABORT);

        for (int sequence = 0; sequence < 4; sequence++) {
            at.appendConfirmed(transactional(P, 0, sequence, 1));

            assertThat(reasonOf(at.append(transactional(P, 0, Integer.MAX_VALUE, 1))))
                    .isEqualTo(ErrorCode.UNKNOWN_PRODUCER_ID);
            assertThat(at.append(transactional(P, 0, 0, 1)))
                    .isEqualTo(new Appended(2, 2, -1, 0, true));
        }
    }

    @Test
    void aBatchOutsideTheOpenTransactionIsRejected() {
        at.appendConfirmed(transactional(P, 0, 0, 1));

        assertThat(reasonOf(at.append(idempotent(P, 0, 1, 1))))
                .isEqualTo(ErrorCode.INVALID_TXN_STATE);
        at.mark(P, 0, COMMIT);
        assertThat(at.append(idempotent(P, 0, 1, 1))).isInstanceOf(Appended.class);
    }

    @Test
    void readersWaitUntilTheMarkerOfATransactionIsReplicated() {
        at.appendConfirmed(transactional(P, 0, 0, 1));
        at.appendConfirmed(transactional(8, 0, 0, 1));
        at.mark(P, 0, COMMIT);
        at.log.replicatedUpTo(2);
        assertThat(openSince()).isZero();
        at.log.replicatedUpTo(3);
        assertThat(openSince()).isEqualTo(1);
        at.mark(8, 0, ABORT);
        at.log.replicatedUpTo(4);
        assertThat(openSince()).isEqualTo(-1);
    }

    @Test
    void aMarkerWithAnOlderProducerOrCoordinatorEpochIsRejected() {
        at.appendConfirmed(transactional(P, 4, 0, 1));
        assertThat(reasonOf(at.mark(P, 3, ABORT))).isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
        assertThat(reasonOf(at.markWithNextEpoch(P, 3, ABORT)))
                .isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
        assertThat(at.mark(P, 4, COMMIT)).isEqualTo(new Appended(1, 1, -1, 0, false));
        assertThat(producer().coordinatorEpoch()).isEqualTo(3);

        assertThat(reasonOf(at.mark(P, 4, new TransactionMarker(true, 2))))
                .isEqualTo(ErrorCode.TRANSACTION_COORDINATOR_FENCED);
    }

    @Test
    void aLateDuplicateOfAMarkerDoesNotEndTheNextTransaction() {
        at.appendConfirmed(transactional(P, 0, 0, 1));
        at.markWithNextEpoch(P, 1, ABORT);

        var duplicate = new Appended(Appended.UNKNOWN_OFFSET, 1, -1, 0, true);
        assertThat(at.markWithNextEpoch(P, 1, ABORT)).isEqualTo(duplicate);
        assertThat(at.markWithNextEpoch(P, 0, ABORT)).isEqualTo(duplicate);
        at.appendConfirmed(transactional(P, 1, 0, 1));
        assertThat(at.markWithNextEpoch(P, 1, ABORT))
                .as("replicated when all before it is")
                .isEqualTo(new Appended(Appended.UNKNOWN_OFFSET, 2, -1, 0, true));
        assertThat(producer().txnFirstOffset()).isEqualTo(2);
        at.markWithNextEpoch(P, 2, COMMIT);
        assertThat(producer().txnFirstOffset()).isEqualTo(-1);
    }

    @Test
    void anEpochStartedByAMarkerBeginsAtSequenceZero() {
        at.appendConfirmed(transactional(P, 0, 0, 1));
        at.markWithNextEpoch(P, 1, COMMIT);

        assertThat(reasonOf(at.appendConfirmed(transactional(P, 1, 5, 1))))
                .isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(reasonOf(at.appendConfirmed(transactional(P, 0, 1, 1))))
                .isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
    }

    @Test
    void aProducerThatBumpsItsEpochPerTransactionMustStartAtSequenceZero() {
        var request = new AppendRequest(transactional(P, 0, 3, 1), AppendOrigin.NEXT_EPOCH_CLIENT);
        assertThat(reasonOf(at.log.append(request, 0, NOW_MS)))
                .isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(isUnconfirmed(at.append(transactional(P, 0, 3, 1))))
                .as("its state may have expired")
                .isTrue();
    }

    @Test
    void aMarkerIsAcceptedRegardlessOfTheBatchSizeLimit() {
        at.log.configure(at.config.toBuilder().maxMessageBytes(10).build());
        assertThat(at.mark(P, 0, COMMIT)).isEqualTo(new Appended(0, 0, -1, 0, false));
    }

    @Test
    void openTransactionsSurviveACleanShutdownAndACrash() throws IOException {
        at.appendConfirmed(transactional(P, 0, 0, 1));
        at.mark(P, 0, COMMIT);
        at.appendConfirmed(transactional(P, 0, 1, 1));
        at.sync();

        at.log.closeFiles();
        at.open();
        assertThat(openSince()).isEqualTo(2);
        assertThat(producer().coordinatorEpoch()).isEqualTo(3);

        at.log.close();
        at.recoveryPoint = at.log.view().endOffset();
        at.open(true);
        assertThat(openSince()).isEqualTo(2);
        assertThat(producer().coordinatorEpoch()).isEqualTo(3);
    }

    @Test
    void onlyASnapshotWithMarkersIsUnreadableForOlderVersions() throws IOException {
        at.append(idempotent(P, 0, 0, 1));
        at.log.close();
        assertThat(versionOf("00000000000000000001.snapshot")).isEqualTo(1);
        at.open(true);
        at.appendConfirmed(transactional(P, 0, 1, 1));
        at.mark(P, 0, COMMIT);
        at.log.close();
        assertThat(versionOf("00000000000000000003.snapshot")).isEqualTo(2);
    }

    private int versionOf(String snapshot) throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(at.file(snapshot))).getShort();
    }

    @Test
    void retentionMayDeleteTheStartOfAnOpenTransaction() throws IOException {
        at.log.configure(at.config.toBuilder().segmentBytes(300).retentionBytes(300).build());
        at.appendConfirmed(transactional(P, 0, 0, 1));
        for (int i = 0; i < 10; i++) {
            at.append(batch(1));
        }
        at.sync();
        at.log.maintain(11, Long.MAX_VALUE, NOW_MS);
        long start = at.log.view().logStartOffset();
        assertThat(start).isPositive();
        assertThat(openSince()).isZero();

        at.log.closeFiles();
        at.logStartOffset = start;
        at.open();
        assertThat(openSince()).isZero();
        at.appendConfirmed(transactional(P, 0, 1, 1));
        at.mark(P, 0, ABORT);
        at.log.replicatedUpTo(Long.MAX_VALUE);
        assertThat(CommittedRecords.from(at.log.view(), start, 1 << 20))
                .startsWith(start)
                .doesNotContain(11L);
    }

    @Test
    void aTransactionIsNotAbortedWhileTheDiskIsFull() throws IOException {
        var disk = new WatchedDisk();
        at.openOn(disk, false);
        at.appendConfirmed(transactional(P, 0, 0, 1));
        disk.fillUp();
        assertThat(reasonOf(at.mark(P, 0, ABORT))).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        disk.makeRoom();
        at.mark(P, 0, ABORT);

        // The index has space at this point, and the log has none.
        at.appendConfirmed(transactional(P, 0, 1, 1));
        disk.fillUp();
        assertThat(reasonOf(at.mark(P, 0, ABORT))).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(openSince()).isZero();
        disk.makeRoom();
        at.mark(P, 0, COMMIT);
        at.log.replicatedUpTo(Long.MAX_VALUE);
        assertThat(CommittedRecords.from(at.log.view(), 0, 1 << 20)).containsExactly(2L);
    }

    @Test
    void truncatingTheMarkerReopensTheTransaction() throws IOException {
        at.appendConfirmed(transactional(P, 0, 0, 1));
        at.append(batch(1));
        at.mark(P, 0, ABORT);
        at.log.replicatedUpTo(3);

        at.log.truncateTo(2, NOW_MS);
        assertThat(openSince()).isZero();
        at.log.truncateTo(0, NOW_MS);
        assertThat(openSince()).isEqualTo(-1);
    }
}
