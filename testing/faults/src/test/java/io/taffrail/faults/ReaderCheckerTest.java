package io.taffrail.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.faults.CheckResult.Finding;
import io.taffrail.faults.CheckResult.Violation;
import io.taffrail.faults.ClientHistory.Disconnect;
import io.taffrail.faults.ClientHistory.Purge;
import io.taffrail.faults.ClientHistory.Reader;
import io.taffrail.faults.WriteOperation.Outcome;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The log has committed records at 0, 1, 4 and 5, an aborted one at 2, and its marker at 3. */
class ReaderCheckerTest {

    private static final String READER = "reader";
    private static final long ABORTED = 2;

    private final ClientHistory history = new ClientHistory();
    private long nowNs;

    @BeforeEach
    void writeTheLog() {
        history.addAtomicClient("transaction");
        for (long offset : new long[] {0, 1, ABORTED, 4, 5}) {
            history.begin(client(offset), offset);
            history.add(
                    new WriteOperation(
                            client(offset),
                            offset,
                            0,
                            0,
                            0,
                            offset == ABORTED ? Outcome.ABORTED : Outcome.OK,
                            offset,
                            false));
        }
        history.replaceLog(ClientHistory.FINAL, records(ClientHistory.FINAL, 0, 1, 4, 5));
        history.replaceLog(
                ClientHistory.STORED, records(ClientHistory.STORED, 0, 1, ABORTED, 4, 5));
    }

    @ParameterizedTest
    @EnumSource(names = "UNCOMMITTED", mode = EnumSource.Mode.EXCLUDE)
    void markersAndAbortedRecordsAreNotGaps(DeliveryGuarantee delivery) {
        start(delivery, false);
        receive(0, 1, 4, 5);

        assertThat(violations()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = "UNCOMMITTED", mode = EnumSource.Mode.EXCLUDE)
    void noCommittedReaderMayReceiveAnAbortedRecord(DeliveryGuarantee delivery) {
        start(delivery, false);
        receive(0, 1, ABORTED, 4, 5);

        assertThat(violations()).containsExactly(Violation.ABORTED_READ);
    }

    @ParameterizedTest
    @EnumSource
    void aReaderThatReceivesNothingIsReported(DeliveryGuarantee delivery) {
        start(delivery, true);

        assertThat(violations()).containsOnly(Violation.UNSEEN);
    }

    @Test
    void anAbortedRecordInTheCommittedLogIsReported() {
        history.replaceLog(ClientHistory.FINAL, records(ClientHistory.FINAL, 0, 1, ABORTED, 4, 5));

        assertThat(violations()).containsExactly(Violation.PARTIAL, Violation.ABORTED_READ);
    }

    @Test
    void anUncommittedReaderMustReceiveAbortedRecords() {
        start(DeliveryGuarantee.UNCOMMITTED, false);
        receive(0, 1, 4, 5);

        assertThat(violations()).containsExactly(Violation.SKIPPED);
    }

    @Test
    void aGroupMayRepeatRecords() {
        start(DeliveryGuarantee.AT_LEAST_ONCE, false);
        receive(0, 1, 4, 1, 4, 5);

        assertThat(violations()).isEmpty();
    }

    @Test
    void aGroupWithManualCommitsMayNotSkipAtADisconnect() {
        start(DeliveryGuarantee.AT_LEAST_ONCE, false);
        receive(0);
        disconnect();
        receive(4, 5);

        assertThat(violations()).containsExactly(Violation.SKIPPED);
    }

    @Test
    void automaticCommitsMayLoseRecordsAtADisconnect() {
        start(DeliveryGuarantee.AUTO_COMMIT, false);
        receive(0);
        disconnect();
        receive(4, 5);

        assertThat(violations()).isEmpty();
    }

    @Test
    void automaticCommitsMayNotLoseRecordsWithinAConnection() {
        start(DeliveryGuarantee.AUTO_COMMIT, false);
        disconnect();
        receive(0, 4, 5);
        disconnect();

        assertThat(violations()).containsExactly(Violation.SKIPPED);
    }

    @Test
    void aQueueMayReorderAndRepeatJobs() {
        start(DeliveryGuarantee.ANY_ORDER, false);
        receive(5, 4, 0, 1, 4);

        assertThat(violations()).isEmpty();
    }

    @Test
    void aJobThatNoWorkerReceivedIsUnseen() {
        start(DeliveryGuarantee.ANY_ORDER, false);
        receive(5, 0, 4);

        assertThat(violations()).containsExactly(Violation.UNSEEN);
    }

    @Test
    void aWebhookMayReorderDifferentKeys() {
        start(DeliveryGuarantee.KEY_ORDER, false);
        receive(1, 5, 0, 4);

        assertThat(violations()).isEmpty();
    }

    @Test
    void aWebhookMayNotReorderOneKey() {
        start(DeliveryGuarantee.KEY_ORDER, false);
        receive(4, 0, 1, 5);

        assertThat(violations()).containsExactly(Violation.REORDERED);
    }

    @Test
    void aPurgeMayOvertakeASlowReader() {
        start(DeliveryGuarantee.EXACTLY_ONCE, true);
        receive(0);
        purge(4);
        receive(4, 5);

        assertThat(violations()).isEmpty();
    }

    @Test
    void aPurgeDoesNotExcuseRecordsThatItKept() {
        start(DeliveryGuarantee.EXACTLY_ONCE, true);
        purge(4);
        receive(5);

        assertThat(violations()).containsExactly(Violation.SKIPPED);
    }

    @Test
    void aPurgeDoesNotExcuseAnEarlierGap() {
        start(DeliveryGuarantee.EXACTLY_ONCE, true);
        receive(0, 4, 5);
        purge(4);

        assertThat(violations()).containsExactly(Violation.SKIPPED);
    }

    @Test
    void aPurgeDoesNotExcuseAReaderThatItWaitedFor() {
        start(DeliveryGuarantee.EXACTLY_ONCE, false);
        purge(4);
        receive(4, 5);

        assertThat(violations()).containsExactly(Violation.SKIPPED);
    }

    @Test
    void aReaderThatStartsAfterAPurgeBeginsAtTheLogStart() {
        purge(4);
        start(DeliveryGuarantee.EXACTLY_ONCE, false);
        receive(4, 5);

        assertThat(violations()).isEmpty();
    }

    @Test
    void aReaderThatStartsAfterAPurgeMayNotReceivePurgedRecords() {
        purge(4);
        start(DeliveryGuarantee.EXACTLY_ONCE, false);
        receive(1, 4, 5);

        assertThat(violations()).containsExactly(Violation.PURGED_READ);
    }

    @Test
    void purgedRecordsAreNotLostButLaterOnesAre() {
        purge(4);
        history.replaceLog(ClientHistory.FINAL, records(ClientHistory.FINAL, 5));

        assertThat(violations()).containsExactly(Violation.LOST);
    }

    @Test
    void purgedRecordsMayNotReappearInTheLog() {
        purge(4);
        history.replaceLog(ClientHistory.STORED, records(ClientHistory.STORED, 1, 4, 5));

        assertThat(violations()).containsExactly(Violation.WENT_BACK);
    }

    @Test
    void aReadDuringAFaultMustReturnEveryAcknowledgedRecordThatWasNotPurged() {
        purge(1);
        var result = new CheckResult();

        Checker.checkReadable(history, nowNs, records(READER, 1, 5), result);

        assertThat(result.findings()).singleElement().asString().contains("LOST", "offset=4");
    }

    private void start(DeliveryGuarantee delivery, boolean isSlow) {
        history.add(new Reader(READER, delivery, isSlow, ++nowNs));
    }

    private void receive(long... offsets) {
        records(READER, offsets).forEach(history::add);
    }

    private void disconnect() {
        history.add(new Disconnect(READER, new Interval(0, ++nowNs), false, "reset"));
    }

    private void purge(long offset) {
        history.add(new Purge(0, offset, new Interval(++nowNs, ++nowNs)));
    }

    private List<ReadRecord> records(String reader, long... offsets) {
        return Arrays.stream(offsets)
                .mapToObj(offset ->
                        new ReadRecord(
                                reader,
                                0,
                                offset,
                                "key-0-" + offset % 2,
                                client(offset) + ":" + offset,
                                ++nowNs))
                .toList();
    }

    private static String client(long offset) {
        return offset == ABORTED ? "transaction" : "plain";
    }

    private List<Violation> violations() {
        return Checker.check(history).findings().stream().map(Finding::violation).toList();
    }
}
