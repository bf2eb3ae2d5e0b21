package io.taffrail.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.RejectedWrites;
import io.taffrail.protocol.wire.RejectedWritesRequest;
import io.taffrail.protocol.wire.RejectedWritesResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rejected writes that a broker reports to gateways. */
class RejectedWritesTest {

    private long nowMs = 5_000;
    private final RecentRejections rejections =
            new RecentRejections(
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
        reject("orders", ErrorCode.KAFKA_STORAGE_ERROR, "the disk is full");
        nowMs += 2_000;
        reject("orders", ErrorCode.KAFKA_STORAGE_ERROR, "the disk is still full");
        reject("bills", ErrorCode.NOT_ENOUGH_REPLICAS, "bills-0 has 1");
        try (var handler = new OneHandler(new RejectedWritesHandler(rejections))) {
            List<RejectedWrites> told =
                    handler.ask(new RejectedWritesRequest(), RejectedWritesResponse.class)
                            .rejected();
            assertThat(told)
                    .containsExactly(
                            new RejectedWrites(
                                    "bills", "NOT_ENOUGH_REPLICAS", 1, 7_000, "bills-0 has 1"),
                            new RejectedWrites(
                                    "orders",
                                    "KAFKA_STORAGE_ERROR",
                                    2,
                                    5_000,
                                    "the disk is still full"));
        }
    }

    @Test
    void producerErrorsAreNotReportedToOperators() {
        reject("orders", ErrorCode.INVALID_RECORD, "no key");
        reject("orders", ErrorCode.NOT_LEADER_OR_FOLLOWER, "broker 2 leads");
        assertThat(rejections.current()).isEmpty();
    }

    @Test
    void anEntryExpiresAfterThirtySecondsWithoutARejection() {
        reject("orders", ErrorCode.KAFKA_STORAGE_ERROR, "the disk is full");
        nowMs += 30_001;
        assertThat(rejections.current()).isEmpty();
        reject("orders", ErrorCode.KAFKA_STORAGE_ERROR, "the disk is full");
        assertThat(rejections.current())
                .extracting(RejectedWrites::sinceMs)
                .containsExactly(35_001L);
    }

    private void reject(String topic, ErrorCode reason, String message) {
        rejections.record(topic, new Rejection(reason, message));
    }
}
