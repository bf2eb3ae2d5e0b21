package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first batches of transactions, which wait for the coordinator's confirmation. */
class TransactionStartsTest {

    private static final PartitionId ID = new PartitionId("orders", new UUID(0, 1), 0);
    private static final long PRODUCER = 7;
    private static final long FOR_EVER = Long.MAX_VALUE;

    @TempDir Path root;

    private final HandLoop loop = new HandLoop();
    private final List<String> heard = new ArrayList<>();
    private final List<CompletableFuture<Optional<Rejection>>> questions = new ArrayList<>();
    private AppendOrigin clientOrigin = AppendOrigin.CLIENT;
    private Partition partition;

    @BeforeEach
    void lead() throws IOException {
        var image = PartitionImage.created(0, List.of(1), List.of(1));
        var ports = QuietPorts.of(1, new SyncedAtOnce(root, 1), () -> 5);
        partition = new Partition(ID, ports, loop, image, true, LogConfig.DEFAULT, 1);
        partition.open().join();
    }

    @Test
    void aBatchIsWrittenWhenTheCoordinatorHasConfirmedIt() {
        send("a", 0, 0, FOR_EVER);
        assertThat(heard).isEmpty();

        respond(null);
        send("b", 0, 1, FOR_EVER);
        assertThat(heard).containsExactly("a at 0", "b at 1");
        assertThat(questions).as("one question for a transaction").hasSize(1);
    }

    @Test
    void laterBatchesOfItsProducerWaitBehindIt() {
        loop.beBusy();
        send("a", 0, 0, FOR_EVER);
        send("b", 0, 1, FOR_EVER);
        loop.rest();
        send("c", 0, 2, FOR_EVER);
        sendPlain("other");
        assertThat(heard).containsExactly("other at 0");

        respond(null);
        assertThat(heard).containsExactly("other at 0", "a at 1", "b at 2", "c at 3");
        assertThat(questions).hasSize(1);
    }

    @Test
    void retriableErrorsAreRetriedWithIncreasingBackoff() {
        send("a", 0, 0, FOR_EVER);
        for (long pauseMs : List.of(2, 4, 8, 16, 32, 50, 50)) {
            respond(ErrorCode.CONCURRENT_TRANSACTIONS);
            assertThat(loop.delaysMs()).contains(pauseMs);
            loop.fireTimers();
        }
        respond(null);
        assertThat(heard).containsExactly("a at 0");
        assertThat(questions).hasSize(8);
    }

    @Test
    void aRejectionAppliesToAllWaitingBatches() {
        send("a", 0, 0, FOR_EVER);
        send("b", 0, 1, FOR_EVER);
        respond(ErrorCode.TRANSACTION_ABORTABLE);

        assertThat(heard)
                .containsExactly(
                        "a TRANSACTION_ABORTABLE to the client",
                        "b TRANSACTION_ABORTABLE to the client");
        assertThat(partition.view().log().endOffset()).isZero();
    }

    @Test
    void aNewerProducerEpochIsVerifiedSeparately() {
        send("old", 0, 0, FOR_EVER);
        send("new", 1, 0, FOR_EVER);
        questions
                .getFirst()
                .complete(Optional.of(new Rejection(ErrorCode.INVALID_PRODUCER_EPOCH, "")));
        assertThat(heard).containsExactly("old INVALID_PRODUCER_EPOCH to the client");
        respond(null);
        assertThat(heard).contains("new at 0");
    }

    @Test
    void anOlderEpochThatIsConfirmedLateIsFenced() {
        send("old", 0, 0, FOR_EVER);
        send("new", 1, 0, FOR_EVER);
        respond(null);
        questions.getFirst().complete(Optional.empty());

        assertThat(heard).containsExactly("new at 0", "old INVALID_PRODUCER_EPOCH");
    }

    @Test
    void aMissingFirstBatchIsNoticedBehindAnOlderEpoch() {
        clientOrigin = AppendOrigin.NEXT_EPOCH_CLIENT;
        loop.beBusy();
        send("old", 0, 0, FOR_EVER);
        send("second", 1, 5, FOR_EVER);
        loop.rest();

        assertThat(heard).containsExactly("second OUT_OF_ORDER_SEQUENCE_NUMBER");
    }

    @Test
    void anAbortDoesNotAffectTheNextProducer() {
        send("aborted", 0, 0, FOR_EVER);
        abort(0, AppendOrigin.MARKER);
        send("new", 1, 0, FOR_EVER);
        respond(null);

        assertThat(heard).containsExactly("marker at 0", "new at 1");
    }

    @Test
    void aResponseFromBeforeAMarkerIsIgnored() {
        send("a", 0, 0, FOR_EVER);
        abort(1, AppendOrigin.NEXT_EPOCH_MARKER);
        respond(null);
        assertThat(heard).containsExactly("marker at 0");

        loop.fireTimers();
        respond(ErrorCode.INVALID_TXN_STATE);
        assertThat(heard).endsWith("a INVALID_TXN_STATE to the client");
    }

    @Test
    void theNextTransactionOfTheEpochDoesNotConfirmAnAbortedBatch() {
        send("aborted", 0, 0, FOR_EVER);
        respond(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        abort(0, AppendOrigin.MARKER);
        send("next", 0, 0, FOR_EVER);
        loop.fireTimers();
        respond(null);

        send("next", 0, 0, FOR_EVER);
        respond(null);

        assertThat(heard)
                .containsExactly(
                        "marker at 0",
                        "aborted CONCURRENT_TRANSACTIONS to the client",
                        "next CONCURRENT_TRANSACTIONS to the client",
                        "next at 1");
    }

    @Test
    void aBatchMustBeResentIfAMarkerFollowsItInTheSameWrite() {
        loop.beBusy();
        send("aborted", 0, 0, FOR_EVER);
        abort(0, AppendOrigin.MARKER);
        loop.rest();
        respond(null);

        assertThat(heard)
                .containsExactly("marker at 0", "aborted CONCURRENT_TRANSACTIONS to the client");
    }

    @Test
    void aFinalRejectionAppliesOnlyToTheBatchesBeforeAMarker() {
        send("aborted", 0, 0, FOR_EVER);
        abort(0, AppendOrigin.MARKER);
        send("next", 0, 0, FOR_EVER);
        respond(ErrorCode.INVALID_TXN_STATE);

        assertThat(heard)
                .containsExactly(
                        "marker at 0",
                        "aborted INVALID_TXN_STATE to the client",
                        "next CONCURRENT_TRANSACTIONS to the client");
    }

    @Test
    void anAbortedBatchThatWaitsBesideAnOlderEpochIsNotConfirmed() {
        send("old", 0, 0, FOR_EVER);
        send("aborted", 1, 0, FOR_EVER);
        abort(1, AppendOrigin.MARKER);
        send("next", 1, 0, FOR_EVER);
        respond(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        send("next", 1, 0, FOR_EVER);
        respond(null);

        assertThat(heard)
                .endsWith(
                        "aborted CONCURRENT_TRANSACTIONS to the client",
                        "next CONCURRENT_TRANSACTIONS to the client",
                        "next at 1");
    }

    @Test
    void noProducerWaitsLongerThanItsTimeout() {
        send("a", 0, 0, System.nanoTime() - 1);
        loop.fireTimers();
        assertThat(heard).containsExactly("a CONCURRENT_TRANSACTIONS to the client");

        respond(null);
        assertThat(partition.view().log().endOffset()).as("it came too late").isZero();
    }

    @Test
    void aLeaderChangeFailsAllWaitingBatches() {
        send("a", 0, 0, FOR_EVER);
        var elsewhere =
                PartitionImage.created(0, List.of(1, 2), List.of(1, 2))
                        .withLeader(2, List.of(1, 2), List.of());
        partition.become(elsewhere, LogConfig.DEFAULT, 1);
        assertThat(heard).containsExactly("a NOT_LEADER_OR_FOLLOWER");
    }

    /**
     * @param rejection null to confirm
     */
    private void respond(ErrorCode rejection) {
        questions
                .getLast()
                .complete(Optional.ofNullable(rejection).map(reason -> new Rejection(reason, "")));
    }

    private void send(String name, int epoch, int sequence, long deadlineNs) {
        var writer =
                new BatchWriter(Compression.NONE, 1 << 20)
                        .producer(PRODUCER, (short) epoch, sequence)
                        .transactional();
        writer.append(TestLog.NOW_MS, new byte[1], new byte[10], List.of());
        ByteBuffer batch = writer.build();
        append(
                name,
                new AppendRequest(batch, clientOrigin),
                deadlineNs,
                new Requested((short) epoch));
    }

    private void abort(int epoch, AppendOrigin origin) {
        var marker = new TransactionMarker(false, 0).batch(PRODUCER, (short) epoch, TestLog.NOW_MS);
        append("marker", new AppendRequest(marker, origin), FOR_EVER, null);
    }

    private void sendPlain(String name) {
        append(name, new AppendRequest(TestLog.batch(1), AppendOrigin.CLIENT), FOR_EVER, null);
    }

    private void append(
            String name, AppendRequest request, long deadlineNs, ProducerTransaction transaction) {
        partition.append(
                new PendingAppend(
                        request,
                        Acks.ALL,
                        deadlineNs,
                        () -> {},
                        result -> heard.add(name + " " + describe(result)),
                        null,
                        transaction));
    }

    private static String describe(AppendResult result) {
        return switch (result) {
            case Appended appended -> "at " + appended.firstOffset();
            case Rejected(Rejection rejection, _, _) ->
                    rejection.message().equals("to the client")
                            ? rejection.reason() + " to the client"
                            : rejection.reason().name();
        };
    }

    private final class Requested implements ProducerTransaction {

        private final short epoch;

        Requested(short epoch) {
            this.epoch = epoch;
        }

        @Override
        public long producerId() {
            return PRODUCER;
        }

        @Override
        public short producerEpoch() {
            return epoch;
        }

        @Override
        public CompletableFuture<Optional<Rejection>> confirm() {
            var question = new CompletableFuture<Optional<Rejection>>();
            questions.add(question);
            return question;
        }

        @Override
        public Rejection toClient(Rejection rejection) {
            return new Rejection(rejection.reason(), "to the client");
        }
    }
}
