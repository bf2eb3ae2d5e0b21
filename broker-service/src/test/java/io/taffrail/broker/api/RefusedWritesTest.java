package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.RefusedWrites;
import io.taffrail.protocol.wire.RefusedWritesRequest;
import io.taffrail.protocol.wire.RefusedWritesResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rejected writes that a broker reports to gateways. */
class RefusedWritesTest {

    private long nowMs = 5_000;
    private final RecentRefusals refusals =
            new RecentRefusals(
                    new Clock() {
                        @Override
                        public long nowMs() {
                            return nowMs;
                        }

                        @Override
                        public long nanoTime() {
                            return nowMs * 1_000_000;
                        }
                    });

    @Test
    void rejectionsAreReportedByTopicAndReasonWithTheLastMessage() throws Exception {
        refuse("orders", ErrorCode.KAFKA_STORAGE_ERROR, "the disk is full");
        nowMs += 2_000;
        refuse("orders", ErrorCode.KAFKA_STORAGE_ERROR, "the disk is still full");
        refuse("bills", ErrorCode.NOT_ENOUGH_REPLICAS, "bills-0 has 1");
        try (var handler = new OneHandler(new RefusedWritesHandler(refusals))) {
            List<RefusedWrites> told =
                    handler.ask(new RefusedWritesRequest(), RefusedWritesResponse.class).refused();
            assertThat(told)
                    .containsExactly(
                            new RefusedWrites(
                                    "bills", "NOT_ENOUGH_REPLICAS", 1, 7_000, "bills-0 has 1"),
                            new RefusedWrites(
                                    "orders",
                                    "KAFKA_STORAGE_ERROR",
                                    2,
                                    5_000,
                                    "the disk is still full"));
        }
    }

    @Test
    void producerErrorsAreNotReportedToOperators() {
        refuse("orders", ErrorCode.INVALID_RECORD, "no key");
        refuse("orders", ErrorCode.NOT_LEADER_OR_FOLLOWER, "broker 2 leads");
        assertThat(refusals.now()).isEmpty();
    }

    @Test
    void anEntryExpiresAfterThirtySecondsWithoutARejection() {
        refuse("orders", ErrorCode.KAFKA_STORAGE_ERROR, "the disk is full");
        nowMs += 30_001;
        assertThat(refusals.now()).isEmpty();
        refuse("orders", ErrorCode.KAFKA_STORAGE_ERROR, "the disk is full");
        assertThat(refusals.now()).extracting(RefusedWrites::sinceMs).containsExactly(35_001L);
    }

    private void refuse(String topic, ErrorCode reason, String message) {
        refusals.note(topic, new Rejected(reason, message));
    }
}
