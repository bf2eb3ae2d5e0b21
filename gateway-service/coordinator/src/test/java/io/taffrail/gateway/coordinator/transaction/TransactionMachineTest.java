package io.taffrail.gateway.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.Rehearsal;
import io.taffrail.gateway.coordinator.Rehearsal.Requested;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Add;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Begin;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Describe;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Done;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.End;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Identified;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Marked;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Verify;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.protocol.wire.AbortTarget;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionMachineTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition BILLS = new TopicPartition("bills", 3);
    private static final String ID = "payments";
    private static final int TIMEOUT_MS = 60_000;

    private final Rehearsal<TransactionRequest<?>, TransactionWritten> shard =
            new Rehearsal<>(() -> new TransactionMachine(() -> TransactionSettings.DEFAULT));
    private long nextProducerId = 70;

    @Test
    void aProducerGetsAnIdentityAndTheNextOneFencesIt() {
        assertThat(ask(new Begin(ID, TIMEOUT_MS, null, null)).value().producer()).isNull();

        ProducerIdentity first = begin();
        ProducerIdentity second = begin();

        assertThat(first).isEqualTo(new ProducerIdentity(70, (short) 0));
        assertThat(second).isEqualTo(new ProducerIdentity(70, (short) 1));
        assertThat(ask(new Begin(ID, TIMEOUT_MS, first, null)).rejection())
                .as("its recovery does not get the successor's epoch")
                .isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(add(first, ORDERS).rejection()).isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(add(second, ORDERS).value()).isEqualTo(Done.DONE);
    }

    @Test
    void aProducerThatLosesTheResponseGetsTheSameIdentityAgain() {
        ProducerIdentity first = begin();

        ProducerIdentity next = begin(first);

        assertThat(next.epoch()).isEqualTo((short) 1);
        assertThat(begin(first)).isEqualTo(next);
        assertThat(begin(next).epoch()).isEqualTo((short) 2);
        assertThat(ask(new Begin(ID, TIMEOUT_MS, first, null)).rejection())
                .isEqualTo(ErrorCode.PRODUCER_FENCED);
    }

    @Test
    void aCommitCompletesAfterEveryPartitionHasItsMarker() {
        ProducerIdentity producer = begin();
        add(producer, ORDERS);
        add(producer, BILLS);
        assertThat(shard.takeSent()).isEmpty();

        ProducerIdentity next = end(producer, true).value().producer();

        assertThat(next).isEqualTo(new ProducerIdentity(70, (short) 1));
        MarkersDue due = due();
        assertThat(due.isCommitted()).isTrue();
        assertThat(due.producer()).isEqualTo(next);
        assertThat(due.partitions()).containsExactly(ORDERS, BILLS);
        assertThat(status()).isEqualTo(TransactionStatus.PREPARE_COMMIT);
        marked(due);
        assertThat(status()).isEqualTo(TransactionStatus.COMPLETE_COMMIT);
    }

    @Test
    void requestsOfTheNextTransactionWaitForThePreviousMarkers() {
        ProducerIdentity producer = begin();
        add(producer, ORDERS);
        ProducerIdentity next = end(producer, true).value().producer();

        Requested<Done> added = add(next, BILLS);
        assertThat(added.isOpen()).isTrue();
        marked(due());

        assertThat(added.value()).isEqualTo(Done.DONE);
        assertThat(describe().partitions()).containsExactly(BILLS);
    }

    @Test
    void requestsStopWaitingForSlowMarkersAfterATimeout() {
        ProducerIdentity producer = begin();
        add(producer, ORDERS);
        Requested<Identified> ended = ask(new End(ID, producer, true, true, true, null));
        ProducerIdentity next = new ProducerIdentity(70, (short) 1);
        Requested<Done> added = add(next, BILLS);

        shard.advance(TransactionMachine.MARKERS_MS);

        assertThat(ended.value().producer()).isEqualTo(next);
        assertThat(added.rejection()).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS);
        assertThat(add(next, BILLS).rejection()).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS);
        marked(due());
        assertThat(add(next, BILLS).value()).isEqualTo(Done.DONE);
    }

    @Test
    void aReadYourWritesCommitCompletesAfterTheMarkers() {
        ProducerIdentity producer = begin();
        add(producer, ORDERS);

        Requested<Identified> ended = ask(new End(ID, producer, true, true, true, null));

        assertThat(ended.isOpen()).isTrue();
        marked(due());
        assertThat(ended.value().producer().epoch()).isEqualTo((short) 1);
    }

    @Test
    void anEndThatIsSentTwiceCountsOnce() {
        ProducerIdentity producer = begin();
        add(producer, ORDERS);
        ProducerIdentity next = end(producer, true).value().producer();
        MarkersDue due = due();

        assertThat(end(producer, true).value().producer()).isEqualTo(next);
        assertThat(end(producer, false).rejection()).isEqualTo(ErrorCode.INVALID_TXN_STATE);
        marked(due);
        assertThat(end(producer, true).value().producer()).isEqualTo(next);
        assertThat(shard.takeSent()).isEmpty();
    }

    @Test
    void afterAReloadOnlyNewMarkersCompleteATransaction() {
        ProducerIdentity producer = begin();
        add(producer, ORDERS);
        end(producer, true);
        MarkersDue earlier = due();
        shard.reload();
        MarkersDue ofNow = due();

        marked(earlier);

        assertThat(status()).isEqualTo(TransactionStatus.PREPARE_COMMIT);
        marked(ofNow);
        assertThat(status()).isEqualTo(TransactionStatus.COMPLETE_COMMIT);
    }

    @Test
    void aTransactionIsAbortedAtItsTimeoutAndItsProducerCanContinue() {
        ProducerIdentity producer = begin();
        add(producer, ORDERS);

        shard.advance(TIMEOUT_MS - 1);
        assertThat(status()).isEqualTo(TransactionStatus.ONGOING);
        shard.advance(1);

        MarkersDue due = due();
        assertThat(due.isCommitted()).isFalse();
        assertThat(due.isEpochBumped()).isTrue();
        marked(due);
        assertThat(end(producer, true).rejection()).isEqualTo(ErrorCode.TRANSACTION_ABORTABLE);
        ProducerIdentity next = end(producer, false).value().producer();
        assertThat(add(next, BILLS).value()).isEqualTo(Done.DONE);
    }

    @Test
    void aNewProducerAbortsItsPredecessorsOpenTransaction() {
        ProducerIdentity first = begin();
        add(first, ORDERS);

        Requested<Identified> taken = ask(new Begin(ID, TIMEOUT_MS, null, null));

        assertThat(taken.isOpen()).isTrue();
        MarkersDue due = due();
        assertThat(due.isCommitted()).isFalse();
        assertThat(end(first, true).rejection()).isEqualTo(ErrorCode.TRANSACTION_ABORTABLE);
        marked(due);
        assertThat(taken.value().producer()).isEqualTo(new ProducerIdentity(70, (short) 2));
        assertThat(end(first, true).rejection()).isEqualTo(ErrorCode.PRODUCER_FENCED);
    }

    @Test
    void aProducerMayAbortWithoutAnOpenTransaction() {
        ProducerIdentity producer = begin();

        ProducerIdentity next = end(producer, false).value().producer();

        assertThat(next.epoch()).isEqualTo((short) 1);
        assertThat(end(producer, false).value().producer()).isEqualTo(next);
        assertThat(end(next, true).rejection()).isEqualTo(ErrorCode.INVALID_TXN_STATE);
        assertThat(shard.takeSent()).isEmpty();
    }

    @Test
    void aVersion1ProducerKeepsItsEpoch() {
        ProducerIdentity producer = begin();
        add(producer, ORDERS);

        assertThat(endAsBefore(producer, true).value().producer()).isEqualTo(producer);

        MarkersDue due = due();
        assertThat(due.isEpochBumped()).isFalse();
        assertThat(endAsBefore(producer, true).value().producer()).isEqualTo(producer);
        assertThat(endAsBefore(producer, false).rejection()).isEqualTo(ErrorCode.INVALID_TXN_STATE);
        marked(due);
        assertThat(add(producer, BILLS).value()).isEqualTo(Done.DONE);
        shard.advance(TIMEOUT_MS);
        assertThat(endAsBefore(producer, true).rejection()).isEqualTo(ErrorCode.PRODUCER_FENCED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVersion1ProducerAbortsAfterItsTimeoutAndContinuesInANewEpoch(boolean isLastEpoch) {
        ProducerIdentity producer = isLastEpoch ? beginLastEpoch() : begin();
        add(producer, ORDERS);
        shard.advance(TIMEOUT_MS);

        Requested<Identified> aborted = endAsBefore(producer, false);
        marked(due());
        assertThat(aborted.value().producer()).isNotNull();
        shard.reload();
        assertThat(endAsBefore(producer, false).value().producer()).as("a retry").isNotNull();
        assertThat(endAsBefore(producer, true).rejection()).isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(add(producer, BILLS).rejection())
                .isEqualTo(ErrorCode.INVALID_PRODUCER_ID_MAPPING);

        ProducerIdentity next = begin(producer);
        assertThat(begin(producer)).isEqualTo(next).isNotEqualTo(producer);
        assertThat(add(next, BILLS).value()).isEqualTo(Done.DONE);
        assertThat(endAsBefore(producer, false).rejection()).isNotNull();
        assertThat(status()).isEqualTo(TransactionStatus.ONGOING);
    }

    @Test
    void aVersion1ProducerThatIsBeingReplacedCannotAbort() {
        ProducerIdentity replaced = begin();
        add(replaced, ORDERS);
        ask(new Begin(ID, TIMEOUT_MS, null, null));

        Requested<Identified> aborted = endAsBefore(replaced, false);
        marked(due());

        assertThat(aborted.rejection()).isEqualTo(ErrorCode.PRODUCER_FENCED);
    }

    @Test
    void aVersion1ProducerThatIsReplacedAfterItsTimeoutStaysFenced() {
        ProducerIdentity replaced = begin();
        add(replaced, ORDERS);
        shard.advance(TIMEOUT_MS);
        marked(due());
        endAsBefore(replaced, false);

        begin();

        assertThat(endAsBefore(replaced, false).rejection()).isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(add(replaced, ORDERS).rejection()).isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(ask(new Begin(ID, TIMEOUT_MS, replaced, null)).rejection())
                .isEqualTo(ErrorCode.PRODUCER_FENCED);
    }

    @Test
    void onlyPartitionsOfTheOpenTransactionAreConfirmed() {
        ProducerIdentity producer = begin();
        assertThat(verify(producer)).isEmpty();
        add(producer, ORDERS);
        assertThat(verify(producer)).containsExactly(ORDERS);

        endAsBefore(producer, true);
        marked(due());

        assertThat(verify(producer)).isEmpty();
    }

    @Test
    void theNextCoordinatorResumesWhereThePreviousOneStopped() {
        ProducerIdentity producer = begin();
        add(producer, ORDERS);
        shard.advance(TIMEOUT_MS / 2);

        shard.reload();
        shard.advance(TIMEOUT_MS / 2);
        MarkersDue due = due();
        shard.reload();

        MarkersDue again = due();
        assertThat(again).isEqualTo(due);
        marked(again);
        marked(again);
        assertThat(status()).isEqualTo(TransactionStatus.COMPLETE_ABORT);
    }

    @Test
    void exhaustedEpochsYieldANewProducerId() {
        ProducerIdentity producer = beginLastEpoch();
        add(producer, ORDERS);
        assertThat(end(producer, true).value().producer()).isNull();

        ProducerIdentity next =
                ask(new End(ID, producer, true, true, false, 99L)).value().producer();

        assertThat(next).isEqualTo(new ProducerIdentity(99, (short) 0));
        MarkersDue due = due();
        assertThat(due.producer()).isEqualTo(new ProducerIdentity(70, Short.MAX_VALUE));
        marked(due);
        assertThat(end(producer, true).value().producer()).isEqualTo(next);
        assertThat(add(next, BILLS).value()).isEqualTo(Done.DONE);
    }

    @Test
    void anAbortAfterATimeoutInTheLastEpochReturnsANewProducerId() {
        ProducerIdentity producer = beginLastEpoch();
        add(producer, ORDERS);
        shard.advance(TIMEOUT_MS);
        assertThat(end(producer, true).rejection()).isEqualTo(ErrorCode.TRANSACTION_ABORTABLE);

        Requested<Identified> aborted = ask(new End(ID, producer, false, true, false, 99L));
        assertThat(aborted.isOpen()).isTrue();
        marked(due());

        var next = new ProducerIdentity(99, (short) 0);
        assertThat(aborted.value().producer()).isEqualTo(next);
        shard.reload();
        assertThat(end(producer, false).value().producer()).as("a retry").isEqualTo(next);
        assertThat(add(next, BILLS).value()).isEqualTo(Done.DONE);
    }

    @Test
    void aProducerThatIsReplacedInItsLastEpochIsFenced() {
        ProducerIdentity replaced = beginLastEpoch();
        ProducerIdentity successor = begin();

        assertThat(successor).isEqualTo(new ProducerIdentity(71, (short) 0));
        assertThat(ask(new Begin(ID, TIMEOUT_MS, replaced, 80L)).rejection())
                .isEqualTo(ErrorCode.PRODUCER_FENCED);
        shard.reload();
        assertThat(ask(new Begin(ID, TIMEOUT_MS, replaced, 80L)).rejection())
                .isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(add(successor, BILLS).value()).isEqualTo(Done.DONE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProducerInItsLastEpochGetsOneNewIdHoweverOftenItRetries(boolean isTimedOut) {
        ProducerIdentity producer = beginLastEpoch();
        if (isTimedOut) {
            add(producer, BILLS);
            shard.advance(TIMEOUT_MS);
            marked(due());
            assertThat(add(new ProducerIdentity(70, Short.MAX_VALUE), BILLS).rejection())
                    .isEqualTo(ErrorCode.PRODUCER_FENCED);
        }

        assertThat(begin(producer)).isEqualTo(new ProducerIdentity(71, (short) 0));
        assertThat(begin(producer)).isEqualTo(new ProducerIdentity(71, (short) 0));
        assertThat(begin()).isEqualTo(new ProducerIdentity(71, (short) 1));
    }

    @ParameterizedTest
    @ValueSource(shorts = {Short.MAX_VALUE, Short.MIN_VALUE, -5})
    void aStoredEpochOutOfRangeIsReplacedByANewId(short epoch) {
        shard.machine()
                .replay(
                        TransactionWritten.of(
                                new Transaction(
                                        ID,
                                        9,
                                        epoch,
                                        -1,
                                        -1,
                                        Transaction.NONE,
                                        TIMEOUT_MS,
                                        TransactionStatus.ONGOING,
                                        Set.of(BILLS),
                                        0,
                                        0,
                                        false)));

        Requested<Identified> successor = ask(new Begin(ID, TIMEOUT_MS, null, 80L));
        MarkersDue due = due();
        marked(due);

        assertThat(due.producer().epoch()).isGreaterThanOrEqualTo(epoch);
        assertThat(successor.value().producer()).isEqualTo(new ProducerIdentity(80, (short) 0));
    }

    @Test
    void aStoredTransactionThatIncludesTheStateTopicCompletes() {
        ProducerIdentity producer = begin();
        add(producer, new TopicPartition(CoordinatedTopics.TRANSACTION_STATE, 2));
        add(producer, BILLS);
        end(producer, false);
        shard.takeSent();

        shard.reload();
        MarkersDue due = due();
        marked(due);

        assertThat(due.partitions()).containsExactly(BILLS);
        assertThat(status()).isEqualTo(TransactionStatus.COMPLETE_ABORT);
    }

    @Test
    void anUnusedTransactionalIdExpires() {
        ProducerIdentity producer = begin();
        shard.advance(TransactionSettings.DEFAULT.idExpirationMs() - 1);
        assertThat(status()).isEqualTo(TransactionStatus.EMPTY);

        shard.advance(TransactionSettings.DEFAULT.idCheckIntervalMs());

        assertThat(ask(new Describe(ID)).rejection())
                .isEqualTo(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND);
        assertThat(add(producer, ORDERS).rejection())
                .isEqualTo(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
    }

    @Test
    void anAdministratorAbortsOnlyTheTransactionThatWasShown() {
        ProducerIdentity first = begin();
        add(first, ORDERS);
        var shown =
                new Begin(
                        ID,
                        TIMEOUT_MS,
                        null,
                        null,
                        new AbortTarget(first.id(), first.epoch(), describe().startMs()));
        ProducerIdentity second = end(first, true).value().producer();
        marked(due());
        assertThat(ask(shown).rejection()).isEqualTo(ErrorCode.INVALID_TXN_STATE);

        add(second, ORDERS);
        assertThat(ask(shown).rejection()).isEqualTo(ErrorCode.INVALID_TXN_STATE);
        assertThat(status()).isEqualTo(TransactionStatus.ONGOING);

        Requested<Identified> abort =
                ask(
                        new Begin(
                                ID,
                                TIMEOUT_MS,
                                null,
                                null,
                                new AbortTarget(
                                        second.id(), second.epoch(), describe().startMs())));
        assertThat(status()).isEqualTo(TransactionStatus.PREPARE_ABORT);
        marked(due());
        assertThat(abort.value().producer().epoch()).isGreaterThan(second.epoch());
    }

    @Test
    void aTimeoutAboveTheLimitIsRejected() {
        int tooLong = TransactionSettings.DEFAULT.timeoutMsMax() + 1;

        assertThat(ask(new Begin(ID, tooLong, null, 70L)).rejection())
                .isEqualTo(ErrorCode.INVALID_TRANSACTION_TIMEOUT);
        assertThat(ask(new Begin(ID, 0, null, 70L)).rejection())
                .isEqualTo(ErrorCode.INVALID_TRANSACTION_TIMEOUT);
    }

    private <R> Requested<R> ask(TransactionRequest<R> request) {
        return shard.ask(request);
    }

    private ProducerIdentity beginLastEpoch() {
        ProducerIdentity producer = begin();
        while (producer.epoch() < Transaction.EPOCH_MAX) {
            producer = begin();
        }
        return producer;
    }

    private ProducerIdentity begin() {
        return begin(null);
    }

    private ProducerIdentity begin(ProducerIdentity expected) {
        ProducerIdentity known = ask(new Begin(ID, TIMEOUT_MS, expected, null)).value().producer();
        return known != null
                ? known
                : ask(new Begin(ID, TIMEOUT_MS, expected, nextProducerId++)).value().producer();
    }

    private Requested<Done> add(ProducerIdentity producer, TopicPartition partition) {
        return ask(new Add(ID, producer, List.of(partition)));
    }

    private List<TopicPartition> verify(ProducerIdentity producer) {
        return ask(new Verify(ID, producer, List.of(ORDERS, BILLS))).value().partitions();
    }

    private Requested<Identified> end(ProducerIdentity producer, boolean isCommitted) {
        return ask(new End(ID, producer, isCommitted, true, false, null));
    }

    private Requested<Identified> endAsBefore(ProducerIdentity producer, boolean isCommitted) {
        return ask(new End(ID, producer, isCommitted, false, false, null));
    }

    private MarkersDue due() {
        List<Object> sent = shard.takeSent();
        assertThat(sent).hasSize(1);
        return (MarkersDue) sent.getFirst();
    }

    private void marked(MarkersDue due) {
        assertThat(ask(new Marked(ID, due)).value()).isEqualTo(Done.DONE);
    }

    private Transaction describe() {
        return ask(new Describe(ID)).value();
    }

    private TransactionStatus status() {
        return describe().status();
    }
}
