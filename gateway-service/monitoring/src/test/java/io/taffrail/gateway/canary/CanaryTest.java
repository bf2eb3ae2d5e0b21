package io.taffrail.gateway.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.CanaryTopic;
import io.taffrail.kernel.runtime.Clock;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The canary's measurements on an in-memory cluster, with a clock that the test controls. */
class CanaryTest {

    private static final long SECOND_NS = 1_000_000_000L;

    private final MemoryCluster cluster = MemoryCluster.inVirtualTime(Clock.system());
    private final AtomicLong nowNs = new AtomicLong();
    private final AtomicInteger came = new AtomicInteger();
    private final AtomicLong lostNs = new AtomicLong();
    private final Canary canary =
            new Canary(
                    new CanaryRecords(cluster, cluster, cluster, cluster, new HandClock()),
                    new HandClock(),
                    new Found());

    private final class HandClock implements Clock {

        @Override
        public long nowMs() {
            return 1_700_000_000_000L;
        }

        @Override
        public long nanoTime() {
            return nowNs.get();
        }
    }

    private final class Found implements CanaryObserver {

        @Override
        public void onArrived(long tookNs) {
            came.incrementAndGet();
        }

        @Override
        public void onUnavailable(long ns) {
            lostNs.addAndGet(ns);
        }
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void theTopicIsCreatedAndOneRecordArrivesEachSecond() {
        canary.tick();
        assertThat(cluster.image().topic(CanaryTopic.NAME).partitions()).hasSize(1);

        for (int seconds = 1; seconds <= 3; seconds++) {
            nextSecond();
            int expected = seconds;
            await().until(() -> came.get() == expected);
        }
        assertThat(cluster.batches(new TopicPartition(CanaryTopic.NAME, 0))).hasSize(3);
        assertThat(lostNs.get()).isZero();
    }

    @Test
    void unavailableTimeStartsAtTheLastRecordAndIsCountedOnce() {
        begin();
        cluster.holdWrites();
        nextSecond();
        nextSecond();
        assertThat(lostNs.get()).as("two seconds are no outage").isZero();
        nextSecond();
        assertThat(lostNs.get()).isEqualTo(3 * SECOND_NS);
        nextSecond();
        assertThat(lostNs.get()).isEqualTo(4 * SECOND_NS);

        nowNs.addAndGet(SECOND_NS / 2);
        cluster.releaseWrites();
        await().until(() -> came.get() == 2);
        assertThat(lostNs.get()).isEqualTo(9 * SECOND_NS / 2);
        nextSecond();
        await().until(() -> came.get() == 3);
        assertThat(lostNs.get()).isEqualTo(9 * SECOND_NS / 2);
    }

    @Test
    void aRejectedRecordIsFollowedByTheNextOne() {
        begin();
        cluster.rejectNext(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        nextSecond();
        nextSecond();
        await().until(() -> came.get() == 2);
        assertThat(lostNs.get()).isZero();
    }

    @Test
    void aMissingResponseBlocksTheCanaryForTenSeconds() {
        begin();
        cluster.holdWrites();
        nextSecond();
        for (int i = 0; i < 9; i++) {
            nextSecond();
        }
        assertThat(cluster.heldWriteCount()).isEqualTo(1);
        nextSecond();
        assertThat(cluster.heldWriteCount()).isEqualTo(2);
    }

    private void begin() {
        canary.tick();
        nextSecond();
        await().until(() -> came.get() == 1);
    }

    private void nextSecond() {
        nowNs.addAndGet(SECOND_NS);
        canary.tick();
    }
}
