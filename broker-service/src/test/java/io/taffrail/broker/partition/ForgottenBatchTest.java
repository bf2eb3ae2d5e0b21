package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.kernel.fault.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With acks=all, a producer repeats a sequence. The leader remembers only five batches. */
class ForgottenBatchTest {

    private static final long PRODUCER = 7;
    private static final int MORE_THAN_ARE_REMEMBERED = 6;

    @TempDir Path root;

    private LoneBroker broker;

    @BeforeEach
    void lead() throws IOException {
        broker = new LoneBroker(root);
    }

    @Test
    void aForgottenBatchIsRejected() {
        sendAll();
        broker.otherHasAll();

        assertThat(send(0))
                .singleElement()
                .isInstanceOfSatisfying(
                        AppendResult.Rejected.class,
                        response ->
                                assertThat(response.rejected().reason())
                                        .isEqualTo(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER));
    }

    @Test
    void aRememberedBatchIsAcknowledgedOnceTheOriginalBatchIsReplicated() {
        sendAll();

        List<AppendResult> again = send(1);
        assertThat(again).as("nothing is on the other replica yet").isEmpty();

        broker.otherHasAll();
        assertThat(again)
                .singleElement()
                .isInstanceOfSatisfying(
                        Appended.class,
                        response -> {
                            assertThat(response.isDuplicate()).isTrue();
                            assertThat(response.firstOffset()).isEqualTo(1);
                        });
        assertThat(broker.partition().view().log().endOffset())
                .as("it is there once")
                .isEqualTo(MORE_THAN_ARE_REMEMBERED);
    }

    @Test
    void aRememberedBatchIsNotAcknowledgedByALeaderThatIsDeposedMeanwhile() {
        sendAll();
        List<AppendResult> again = send(1);

        broker.elect(LoneBroker.OTHER);

        assertThat(again).singleElement().isInstanceOf(AppendResult.Rejected.class);
    }

    private void sendAll() {
        for (int sequence = 0; sequence < MORE_THAN_ARE_REMEMBERED; sequence++) {
            send(sequence);
        }
    }

    private List<AppendResult> send(int sequence) {
        var responses = new ArrayList<AppendResult>();
        ByteBuffer batch = TestLog.idempotentBatch(PRODUCER, sequence);
        broker.partition()
                .append(
                        new PendingAppend(
                                new AppendRequest(batch, AppendOrigin.CLIENT),
                                Acks.ALL,
                                Long.MAX_VALUE,
                                () -> {},
                                responses::add));
        return responses;
    }
}
