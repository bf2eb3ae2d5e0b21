package io.taffrail.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingAcksTest {

    private final PendingAcks acks = new PendingAcks();
    private final List<AppendResult> responses = new ArrayList<>();

    @Test
    void anAppendIsAcknowledgedWhenTheOffsetIsPastItsLastRecord() {
        add(0, 9, 100);
        acks.onReached(9);
        assertThat(responses).isEmpty();
        acks.onReached(10);
        assertThat(responses).containsExactly(appended(0, 9));
        assertThat(acks.isEmpty()).isTrue();
    }

    @Test
    void oneAdvanceAcknowledgesAllAppendsBelowIt() {
        add(0, 4, 100);
        add(5, 9, 100);
        add(10, 14, 100);
        acks.onReached(10);
        assertThat(responses).containsExactly(appended(0, 4), appended(5, 9));
    }

    @Test
    void expiredAppendsTimeOutAndTheOthersKeepWaiting() {
        add(0, 4, 50);
        add(5, 9, 100);
        acks.expire(60, new Rejection(ErrorCode.REQUEST_TIMED_OUT, "too slow"));
        assertThat(responses).hasSize(1).allMatch(response -> response instanceof Rejected);
        acks.onReached(10);
        assertThat(responses).last().isEqualTo(appended(5, 9));
    }

    @Test
    void losingLeadershipFailsAllPendingAppends() {
        add(0, 4, 100);
        add(5, 9, 100);
        var reason = new Rejection(ErrorCode.NOT_LEADER_OR_FOLLOWER, "moved");
        acks.failAll(reason);
        assertThat(responses).containsExactly(new Rejected(reason), new Rejected(reason));
        assertThat(acks.isEmpty()).isTrue();
    }

    @Test
    void belowTheMinimumOnlyTransactionsStopWaiting() {
        add(0, 4, 100);
        var marker = new AppendRequest(ByteBuffer.allocate(0), AppendOrigin.NEXT_EPOCH_MARKER);
        acks.add(
                new PendingAppend(marker, Acks.ALL, 100, () -> {}, responses::add), appended(5, 5));
        var reason = new Rejection(ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND, "too few");

        acks.failTransactional(reason);
        acks.onReached(6);

        assertThat(responses).containsExactly(new Rejected(reason), appended(0, 4));
    }

    private void add(long first, long last, long deadlineNs) {
        var request = new AppendRequest(ByteBuffer.allocate(0), AppendOrigin.CLIENT);
        acks.add(
                new PendingAppend(request, Acks.ALL, deadlineNs, () -> {}, responses::add),
                appended(first, last));
    }

    private static Appended appended(long first, long last) {
        return new Appended(first, last, -1, 0, false);
    }
}
