package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.LoneBroker;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.TransactionMarker;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendIfRequest;
import io.taffrail.protocol.wire.AppendIfResponse;
import io.taffrail.protocol.wire.AppendOutcome;
import io.taffrail.protocol.wire.AppendOutcome.Appended;
import io.taffrail.protocol.wire.AppendOutcome.Changed;
import io.taffrail.protocol.wire.AppendOutcome.ReadAgain;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Conditional appends, which a leader accepts only if there is no newer conflicting record. */
class AppendIfTest {

    private static final long NONE = -1;

    @TempDir Path root;

    private LoneBroker broker;
    private OneHandler handler;

    @BeforeEach
    void start() throws Exception {
        broker = new LoneBroker(root);
        broker.leadAlone();
        handler = new OneHandler(new AppendIfHandler(broker.partitions()));
    }

    @AfterEach
    void close() {
        handler.close();
    }

    @Test
    void aRecordIsAppendedIfItsKeyIsUnchanged() throws Exception {
        assertThat(write("a", NONE, 0)).isEqualTo(new Appended(0, -1));
        assertThat(write("b", NONE, 1)).isEqualTo(new Appended(1, -1));
        assertThat(write("a", 0, 2)).isEqualTo(new Appended(2, -1));
        assertThat(write("a", 2, 0)).isEqualTo(new Appended(3, -1));
    }

    @Test
    void aWriterThatHasNotSeenTheLastRecordGetsItsOffset() throws Exception {
        write("a", NONE, 0);
        write("b", NONE, 1);

        assertThat(write("a", NONE, 0)).isEqualTo(new Changed(0));
        write("a", 0, 2);
        assertThat(write("a", 0, 2)).isEqualTo(new Changed(2));
        assertThat(endOffset()).isEqualTo(3);
    }

    @Test
    void aRetryAfterALostResponseIsNotWrittenTwice() throws Exception {
        var first = new AppendCondition(utf8("a"), NONE, 0, false);
        var writer = new BatchWriter(Compression.NONE, 1 << 20).producer(7, (short) 0, 0);
        byte[] batch = batch(writer, "a", utf8("1"));
        assertThat(outcome(ask(first, batch))).isEqualTo(new Appended(0, -1));

        assertThat(outcome(ask(first.repeated(), batch))).isEqualTo(new Appended(0, -1));
        assertThat(endOffset()).isEqualTo(1);
    }

    @Test
    void aConditionForADeletedTopicOfTheSameNameIsRejected() throws Exception {
        var condition = new AppendCondition(utf8("a"), NONE, 0, false);

        assertThat(ask(condition.inTopic(new UUID(7, 7)), batch("a", utf8("1"))).errorCode())
                .isEqualTo(Errors.UNKNOWN_TOPIC_ID.code());
        UUID topicId = broker.partition().id().topicId();
        assertThat(outcome(ask(condition.inTopic(topicId), batch("a", utf8("1")))))
                .isEqualTo(new Appended(0, -1));
    }

    @Test
    void aWriterWithAnOutdatedSearchMustSearchAgain() throws Exception {
        byte[] large = new byte[600_000];
        ask(new AppendCondition(utf8("x"), NONE, 0, false), batch("x", large));
        ask(new AppendCondition(utf8("y"), NONE, 1, false), batch("y", large));

        assertThat(write("a", NONE, 0)).isEqualTo(new ReadAgain());
        assertThat(write("a", NONE, 1)).isEqualTo(new Appended(2, -1));
        // The log may have lost records that the writer has seen.
        assertThat(write("b", NONE, 9)).isEqualTo(new ReadAgain());
    }

    @Test
    void aBatchIsAppendedIfTheLogEndsAtTheExpectedOffset() throws Exception {
        assertThat(writeThree(AppendCondition.nothingSince(0))).isEqualTo(new Appended(0, -1));
        assertThat(writeThree(AppendCondition.nothingSince(3))).isEqualTo(new Appended(3, -1));

        assertThat(writeThree(AppendCondition.nothingSince(3)))
                .as("the log has grown")
                .isEqualTo(new Changed(6));
        assertThat(writeThree(AppendCondition.nothingSince(7)))
                .as("the log has lost something")
                .isEqualTo(new ReadAgain());
        assertThat(endOffset()).isEqualTo(6);
    }

    @Test
    void aRetriedBatchDoesNotConflictWithItself() throws Exception {
        var condition = AppendCondition.nothingSince(0);
        var writer = new BatchWriter(Compression.NONE, 1 << 20).producer(7, (short) 0, 0);
        byte[] batch = three(writer);
        assertThat(outcome(ask(condition, batch))).isEqualTo(new Appended(0, -1));
        write("x", NONE, 3);

        assertThat(outcome(ask(condition.repeated(), batch))).isEqualTo(new Appended(0, -1));
        assertThat(endOffset()).isEqualTo(4);
    }

    private AppendOutcome writeThree(AppendCondition condition) throws Exception {
        return outcome(ask(condition, three(new BatchWriter(Compression.NONE, 1 << 20))));
    }

    private static byte[] three(BatchWriter writer) {
        writer.append(1_000, utf8("a"), utf8("1"), List.of());
        writer.append(1_000, utf8("b"), utf8("2"), List.of());
        return batch(writer, "c", utf8("3"));
    }

    @Test
    void aTransactionalRecordCountsUnlessItWasAborted() throws Exception {
        var writer =
                new BatchWriter(Compression.NONE, 1 << 20)
                        .producer(7, (short) 0, 0)
                        .transactional();
        append(ByteBuffer.wrap(batch(writer, "a", utf8("1"))), AppendOrigin.CONFIRMED_CLIENT);
        assertThat(write("a", NONE, 0)).as("it may be committed").isEqualTo(new Changed(0));

        append(new TransactionMarker(false, 0).batch(7, (short) 0, 1_000), AppendOrigin.MARKER);
        assertThat(write("a", NONE, 0)).isEqualTo(new Appended(2, -1));
    }

    private void append(ByteBuffer batch, AppendOrigin origin) {
        broker.partition()
                .append(
                        new PendingAppend(
                                new AppendRequest(batch, origin),
                                Acks.ALL,
                                Long.MAX_VALUE,
                                () -> {},
                                response -> {}));
    }

    @Test
    void aClientCannotFenceAProducer() throws Exception {
        ByteBuffer fence = TransactionMarker.FENCE.batch(7, (short) 1, 1_000);
        byte[] batch = new byte[fence.remaining()];
        fence.get(batch);

        assertThat(ask(AppendCondition.nothingSince(0), batch).errorCode())
                .isEqualTo(Errors.INVALID_TXN_STATE.code());
        assertThat(write("a", NONE, 0)).isEqualTo(new Appended(0, -1));
    }

    @Test
    void aNonLeaderRejectsTheAppend() throws Exception {
        broker.elect(LoneBroker.OTHER);
        var condition = new AppendCondition(utf8("a"), NONE, 0, false);
        assertThat(ask(condition, batch("a", utf8("1"))).errorCode())
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(ask(condition, new byte[0]).errorCode()).isEqualTo(Errors.INVALID_RECORD.code());
    }

    private long endOffset() {
        return broker.partition().view().log().endOffset();
    }

    private AppendOutcome write(String key, long lastOffset, long searchedTo) throws Exception {
        var condition = new AppendCondition(utf8(key), lastOffset, searchedTo, false);
        return outcome(ask(condition, batch(key, utf8("v"))));
    }

    private static AppendOutcome outcome(AppendIfResponse response) {
        assertThat(response.errorCode()).as(response.message()).isZero();
        return response.outcome();
    }

    private AppendIfResponse ask(AppendCondition condition, byte[] batch) throws Exception {
        return handler.ask(
                new AppendIfRequest(LoneBroker.TOPIC, 0, 5_000, condition, batch),
                AppendIfResponse.class);
    }

    private static byte[] batch(String key, byte[] value) {
        return batch(new BatchWriter(Compression.NONE, 1 << 20), key, value);
    }

    private static byte[] batch(BatchWriter writer, String key, byte[] value) {
        writer.append(1_000, utf8(key), value, List.of());
        return writer.build().array();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
