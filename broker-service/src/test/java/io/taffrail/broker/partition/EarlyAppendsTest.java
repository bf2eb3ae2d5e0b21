package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** According to its metadata, broker 1 follows broker 2, but producers treat it as the leader. */
class EarlyAppendsTest {

    @TempDir Path root;

    private final ArrayDeque<CompletableFuture<Boolean>> questions = new ArrayDeque<>();
    private final List<AppendResult> responses = new ArrayList<>();
    private final List<String> released = new ArrayList<>();
    private LoneBroker broker;

    @BeforeEach
    void follow() throws IOException {
        broker = new LoneBroker(root, this::ask);
        broker.elect(LoneBroker.OTHER);
    }

    @Test
    void anAppendThatArrivesBeforeTheMetadataIsAcceptedAfterTheRefresh() {
        append();
        assertThat(responses).isEmpty();

        broker.elect(LoneBroker.ID);
        questions.remove().complete(true);

        assertThat(responses).containsExactly(appendedAt(0));
    }

    @Test
    void laterAppendsWaitBehindIt() {
        append();
        broker.elect(LoneBroker.ID);
        append();
        assertThat(responses).isEmpty();

        questions.remove().complete(true);

        assertThat(responses).containsExactly(appendedAt(0), appendedAt(1));
        append();
        assertThat(responses).as("no append waits any more").endsWith(appendedAt(2));
        assertThat(questions).as("asked once for all").isEmpty();
    }

    @Test
    void aNonLeaderRejectsAfterOneRefresh() {
        append();
        append();
        assertThat(questions).hasSize(1);

        questions.remove().complete(true);

        assertAllRejected(2);
    }

    @Test
    void withoutAResponseTheAppendIsRejectedSoonAndALateResponseChangesNothing() {
        append();

        broker.fireTimers();

        assertAllRejected(1);
        questions.remove().complete(false);
        assertAllRejected(1);
    }

    private void assertAllRejected(int count) {
        assertThat(responses)
                .hasSize(count)
                .allSatisfy(response ->
                        assertThat(((Rejected) response).rejected().reason())
                                .isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER));
        assertThat(released).as("the bytes of each are given back").hasSize(count);
    }

    private void append() {
        broker.partition()
                .append(
                        new PendingAppend(
                                new AppendRequest(TestLog.batch(1), AppendOrigin.CLIENT),
                                Acks.LEADER,
                                Long.MAX_VALUE,
                                () -> released.add("bytes"),
                                responses::add));
    }

    private static AppendResult appendedAt(long offset) {
        return new Appended(offset, offset, -1, 0, false);
    }

    private CompletableFuture<Boolean> ask() {
        var question = new CompletableFuture<Boolean>();
        questions.add(question);
        return question;
    }
}
