package io.taffrail.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.ListGroups;
import io.taffrail.kernel.runtime.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A response that waited through a pause does not postpone the next check of the epoch. */
class PausedOwnerTest extends ShardsInMemory {

    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(5);

    private final AtomicLong nowNs = new AtomicLong();
    private final AtomicInteger checks = new AtomicInteger();
    private volatile boolean pausesDuringCheck;

    @Test
    void theEpochIsCheckedAfterAPauseDuringAWrite() throws Exception {
        assign(ONE);
        commit(one, 1);
        cluster.holdWrites();
        var write = requested(one, 2);
        await().atMost(10, TimeUnit.SECONDS).until(() -> cluster.heldWriteCount() == 1);

        nowNs.addAndGet(PAUSE_NS);
        cluster.releaseWrites();
        assertThat(write.get(10, TimeUnit.SECONDS)).isInstanceOf(CallResult.Success.class);

        assertNextRequestCausesACheck();
    }

    @Test
    void theEpochIsCheckedAfterAPauseDuringACheck() throws Exception {
        assign(ONE);
        commit(one, 1);

        pausesDuringCheck = true;
        assertThat(committed(one)).isEqualTo(1);

        assertNextRequestCausesACheck();
    }

    private void assertNextRequestCausesACheck() throws Exception {
        int before = checks.get();
        ask(one, new ListGroups()).get(10, TimeUnit.SECONDS);
        assertThat(checks).hasValue(before + 1);
    }

    @Override
    Clock clock() {
        return new Clock() {
            @Override
            public long nowMs() {
                return Clock.system().nowMs();
            }

            @Override
            public long nanoTime() {
                return nowNs.get();
            }
        };
    }

    @Override
    PartitionReader reader() {
        return new PartitionReader() {
            @Override
            public CompletableFuture<CallResult<Fetched>> fetch(
                    TopicPartition partition,
                    long offset,
                    int maxBytes,
                    int maxWaitMs,
                    Isolation isolation) {
                return cluster.fetch(partition, offset, maxBytes, maxWaitMs, isolation);
            }

            @Override
            public CompletableFuture<CallResult<Long>> offset(
                    TopicPartition partition, long timestampMs, Isolation isolation) {
                checks.incrementAndGet();
                nowNs.addAndGet(pausesDuringCheck ? PAUSE_NS : 0);
                return cluster.offset(partition, timestampMs, isolation);
            }
        };
    }
}
