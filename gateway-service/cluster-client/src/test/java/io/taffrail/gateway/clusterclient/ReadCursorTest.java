package io.taffrail.gateway.clusterclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.PartitionReader.Fetched;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Sleeper;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReadCursorTest {

    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final List<CallResult<Fetched>> responses = new ArrayList<>();

    /** Repeats its last response. */
    private final PartitionReader reader =
            new PartitionReader() {
                @Override
                public CompletableFuture<CallResult<Fetched>> fetch(
                        TopicPartition partition,
                        long offset,
                        int maxBytes,
                        int maxWaitMs,
                        Isolation isolation) {
                    return CompletableFuture.completedFuture(
                            responses.size() > 1 ? responses.removeFirst() : responses.getFirst());
                }

                @Override
                public CompletableFuture<CallResult<Long>> offset(
                        TopicPartition partition, long timestampMs, Isolation isolation) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public Sleeper sleeper() {
                    return _ -> {};
                }
            };

    private static CallResult<Fetched> empty(long highWatermark) {
        return CallResult.of(new Fetched(ByteBuffer.allocate(0), highWatermark, 0));
    }

    private ReadCursor at(long offset, CallResult<Fetched> response) {
        responses.clear();
        responses.add(response);
        return new ReadCursor(reader, PARTITION, offset);
    }

    @Test
    void aRecordIsNotMissingWhileItsLeaderMayHaveBeenReplaced() {
        var requested = new ArrayList<String>();
        var replaced =
                new PartitionReader() {
                    @Override
                    public CompletableFuture<CallResult<Fetched>> fetch(
                            TopicPartition partition,
                            long offset,
                            int maxBytes,
                            int maxWaitMs,
                            Isolation isolation) {
                        return CompletableFuture.completedFuture(
                                CallResult.failure(
                                        requested.isEmpty()
                                                ? ErrorCode.OFFSET_OUT_OF_RANGE
                                                : ErrorCode.LEADER_NOT_AVAILABLE,
                                        "moved"));
                    }

                    @Override
                    public CompletableFuture<CallResult<Long>> offset(
                            TopicPartition partition, long timestampMs, Isolation isolation) {
                        throw new UnsupportedOperationException();
                    }

                    @Override
                    public CompletableFuture<Boolean> refreshLeaders() {
                        return CompletableFuture.completedFuture(requested.add("controller"));
                    }
                };

        assertThat(new ReadCursor(replaced, new TopicPartition("moved", 0), 9).read(1, 0).join())
                .isInstanceOf(Read.NotAvailable.class);
    }

    @Test
    void anEmptyResponseHasThreeMeanings() {
        assertThat(at(7, empty(7)).next(1)).isInstanceOf(Read.CaughtUp.class);
        assertThat(at(7, empty(-1)).next(1)).isInstanceOf(Read.NotAvailable.class);
        assertThat(at(7, empty(7)).knowingEnd(8).next(1)).isInstanceOf(Read.NotAvailable.class);
        ReadCursor compacted = at(7, empty(12));
        assertThat(compacted.next(1)).isInstanceOf(Read.Records.class);
        assertThat(compacted.position()).isEqualTo(12);
    }

    @Test
    void anIncompleteBatchMovesNothing() {
        var writer = new BatchWriter(Compression.NONE, 1_000);
        writer.append(1, null, new byte[100], List.of());
        ReadCursor cursor = at(0, CallResult.of(new Fetched(writer.build().slice(0, 80), 1, 0)));

        assertThat(cursor.next(1)).isInstanceOf(Read.NotAvailable.class);
        assertThat(cursor.position()).isZero();
    }

    @Test
    void aReadOutlastsAnElectionButNotADeletion() {
        ReadCursor cursor = at(3, CallResult.failure(ErrorCode.NOT_LEADER_OR_FOLLOWER, ""));
        responses.addAll(
                List.of(
                        empty(-1),
                        empty(3),
                        CallResult.failure(ErrorCode.UNKNOWN_TOPIC_ID, ""),
                        empty(3)));

        assertThat(cursor.next(1)).isInstanceOf(Read.CaughtUp.class);
        assertThat(cursor.next(1)).isInstanceOf(Read.Failed.class);
    }
}
