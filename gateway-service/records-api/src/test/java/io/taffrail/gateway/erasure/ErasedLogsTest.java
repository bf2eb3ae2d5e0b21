package io.taffrail.gateway.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.search.Searches;
import io.taffrail.kernel.metadata.ErasedTopic.End;
import io.taffrail.kernel.runtime.Sleeper;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A leader has acknowledged offset 3 with acks=1, and its follower is slow. */
class ErasedLogsTest {

    private final MemoryCluster cluster = new MemoryCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void anErasureWaitsUntilItCoversTheRecord() {
        assertThat(ends(5_000)).extracting(End::offset).containsExactly(4L);
    }

    @Test
    void anErasureIsRejectedIfTheRecordStaysUnreplicated() {
        assertThatThrownBy(() -> ends(Long.MAX_VALUE)).hasMessageContaining("not replicated yet");
    }

    private List<End> ends(long replicatedAfterMs) {
        cluster.addTopic("orders", 1);
        var reader = new SlowFollower(replicatedAfterMs);
        return new ErasedLogs(
                        cluster,
                        reader,
                        new Searches(
                                cluster, KnownSchemas.NONE, new RequestMemory(64 << 20).reading()))
                .ends(Objects.requireNonNull(cluster.image().topic("orders")));
    }

    private final class SlowFollower implements PartitionReader {
        private long leftMs;

        SlowFollower(long leftMs) {
            this.leftMs = leftMs;
        }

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
            return CompletableFuture.completedFuture(
                    CallResult.of(timestampMs == UNREPLICATED_END || leftMs <= 0 ? 4L : 3L));
        }

        @Override
        public Sleeper sleeper() {
            return ms -> leftMs -= ms;
        }
    }
}
