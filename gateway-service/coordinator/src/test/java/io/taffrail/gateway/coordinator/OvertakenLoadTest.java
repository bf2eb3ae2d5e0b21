package io.taffrail.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.LossCheckPosition;
import io.taffrail.gateway.clusterclient.LossCheckPosition.OffsetPeriod;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionReader.Fetched;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.SurveyPositions;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.GapBatch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The replaced offsets that a new coordinator finds when compaction runs during its load. */
class OvertakenLoadTest extends ShardsInMemory {

    private final AtomicLong nowMs = new AtomicLong(1_000_000);

    /** Compaction leaves a gap from this offset to {@link #compactedOffset}. */
    private volatile long gapOffset;

    private volatile long compactedOffset;

    /** Otherwise compaction runs after the first fetch. */
    private volatile boolean isCompactedEarlier;

    @Test
    void anUndisturbedLoadFindsEveryReplacedOffset() throws Exception {
        commitEachSecond(10, 20, 30, 40);

        assign(OTHER);

        assertThat(periodsAndTheirEnds())
                .containsExactly(
                        tuple(10L, 1_002_000L),
                        tuple(20L, 1_003_000L),
                        tuple(30L, 1_004_000L),
                        tuple(40L, LossCheckPosition.NEVER));
    }

    @Test
    void aCompactionBeforeTheLoadHidesOnlyTheCommitsThatItRemoved() throws Exception {
        commitEachSecond(10, 20, 30, 40);
        compactedOffset = 2;
        isCompactedEarlier = true;

        assign(OTHER);

        assertThat(periodsAndTheirEnds())
                .containsExactly(tuple(30L, 1_004_000L), tuple(40L, LossCheckPosition.NEVER));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void anOffsetDoesNotLastThroughTheCommitsThatCompactionHasRemoved(long gapStart)
            throws Exception {
        commitEachSecond(10, 20, 30, 40);
        gapOffset = gapStart;
        compactedOffset = 2;

        assign(OTHER);

        assertThat(periodsAndTheirEnds())
                .containsExactly(tuple(30L, 1_004_000L), tuple(40L, LossCheckPosition.NEVER));
    }

    private void commitEachSecond(long... offsets) throws Exception {
        assign(ONE);
        for (long offset : offsets) {
            nowMs.addAndGet(1_000);
            assertThat(commit(one, offset)).isInstanceOf(CallResult.Success.class);
        }
    }

    private List<Tuple> periodsAndTheirEnds() throws Exception {
        var request = new SurveyPositions(Set.of(ORDERS.topic()), Set.of(ORDERS));
        var response = new CompletableFuture<CallResult<List<LossCheckPosition>>>();
        other.submit(0, Call.of(request, response));
        List<OffsetPeriod> periods =
                response.get(10, TimeUnit.SECONDS)
                        .fold(found -> found.getFirst().periods(), _ -> List.<OffsetPeriod>of());
        return periods.stream().map(each -> tuple(each.offset(), each.untilMs())).toList();
    }

    @Override
    Clock clock() {
        return new Clock() {
            @Override
            public long nowMs() {
                return nowMs.get();
            }

            @Override
            public long nanoTime() {
                return Clock.system().nanoTime();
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
                return cluster.fetch(partition, offset, maxBytes, maxWaitMs, isolation)
                        .thenApply(response -> response.map(all -> oneBatch(all, offset)));
            }

            @Override
            public CompletableFuture<CallResult<Long>> offset(
                    TopicPartition partition, long timestampMs, Isolation isolation) {
                return cluster.offset(partition, timestampMs, isolation);
            }
        };
    }

    private Fetched oneBatch(Fetched all, long offset) {
        ByteBuffer bytes = all.batches();
        var first = new BatchHeader().wrap(bytes, bytes.position());
        ByteBuffer batch =
                (offset > 0 || isCompactedEarlier) && offset < compactedOffset
                        ? GapBatch.of(
                                gapOffset, compactedOffset - 1, first.partitionLeaderEpoch(), 0)
                        : bytes.slice(bytes.position(), first.sizeInBytes());
        return new Fetched(batch, all.highWatermark(), all.logStartOffset());
    }
}
