package io.taffrail.gateway.dashboard.sample;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionReader.Fetched;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Counts the committed records between offsets from their batch headers, one fetch at a time.
 * Unlike a difference of offsets, this excludes transaction markers, and aborted and compacted
 * records.
 */
final class BatchCount {

    private static final int FETCH_BYTES = 512 * 1024;
    private static final long BYTES_MAX = 8L << 20;
    private static final long TIME_MS_MAX = 2_000;

    private final PartitionReader reader;
    private final Iterator<Map.Entry<TopicPartition, long[]>> partitions;
    private final long[] records;
    private final CompletableFuture<Boolean> isExact = new CompletableFuture<>();
    private long bytesLeft = BYTES_MAX;

    /**
     * @param reader a {@code read_committed} reader
     * @param borders for each partition, the offsets at which the intervals begin and end
     * @param records receives the count of each interval
     */
    BatchCount(PartitionReader reader, Map<TopicPartition, long[]> borders, long[] records) {
        this.reader = reader;
        this.partitions = borders.entrySet().iterator();
        this.records = records;
    }

    /**
     * Completes with false if it reached a limit or a fetch failed; the counts are then invalid.
     */
    CompletableFuture<Boolean> run() {
        nextPartition();
        return isExact.completeOnTimeout(false, TIME_MS_MAX, TimeUnit.MILLISECONDS);
    }

    private void nextPartition() {
        while (partitions.hasNext()) {
            Map.Entry<TopicPartition, long[]> next = partitions.next();
            long[] borders = next.getValue();
            if (borders[0] < borders[records.length]) {
                fetch(next.getKey(), borders, borders[0]);
                return;
            }
        }
        isExact.complete(true);
    }

    private void fetch(TopicPartition partition, long[] borders, long offset) {
        if (bytesLeft <= 0 || isExact.isDone()) {
            isExact.complete(false);
            return;
        }
        var _ =
                reader.fetch(partition, offset, FETCH_BYTES, 0)
                        .thenAcceptAsync(response -> {
                            long next =
                                    response instanceof CallResult.Success<Fetched> given
                                            ? count(given.value(), borders, offset)
                                            : -1;
                            if (next < 0) {
                                isExact.complete(false);
                            } else if (next >= borders[records.length]) {
                                nextPartition();
                            } else {
                                fetch(partition, borders, next);
                            }
                        })
                        .exceptionally(_ -> {
                            isExact.complete(false);
                            return null;
                        });
    }

    /** Returns the offset at which to continue, or -1 if the count cannot be exact. */
    private long count(Fetched fetched, long[] borders, long offset) {
        ByteBuffer batches = fetched.batches();
        bytesLeft -= batches.remaining();
        var header = new BatchHeader();
        long next = offset;
        for (int at = batches.position();
                header.wrapIfComplete(batches, at);
                at += header.sizeInBytes()) {
            if (!header.isControl() && header.recordCount() > 0 && !add(header, borders)) {
                return -1;
            }
            next = header.nextOffset();
        }
        return next >= fetched.endOffset() ? Long.MAX_VALUE : next > offset ? next : -1;
    }

    /**
     * Returns false if an interval boundary splits a compacted batch, whose header does not list
     * its offsets.
     */
    private boolean add(BatchHeader batch, long[] borders) {
        long span = batch.nextOffset() - batch.baseOffset();
        for (int interval = 0; interval < records.length; interval++) {
            long overlap =
                    Math.min(batch.nextOffset(), borders[interval + 1])
                            - Math.max(batch.baseOffset(), borders[interval]);
            if (overlap > 0 && overlap < span && batch.recordCount() < span) {
                return false;
            }
            records[interval] += Math.clamp(overlap, 0, batch.recordCount());
        }
        return true;
    }
}
