package io.taffrail.copy;

import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.GapBatch;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * Turns committed batches into a log with the same offsets, for a restore or a mirror. The batches
 * lose their producer, and empty batches take the place of deleted records, aborted records and
 * transaction markers.
 */
public final class RestoredBatches {

    /** A segment stores offsets relative to its first, and leaves this much room for a batch. */
    public static final int GAP_OFFSETS_MAX = 1_000_000;

    private final BatchHeader header = new BatchHeader();
    private final Consumer<ByteBuffer> sink;
    private long nextOffset;
    private long newestMs;

    /**
     * @param nextOffset the end of the log that the batches continue
     * @param newestMs the timestamp of its last batch, or -1
     */
    public RestoredBatches(long nextOffset, long newestMs, Consumer<ByteBuffer> sink) {
        this.nextOffset = nextOffset;
        this.newestMs = newestMs;
        this.sink = sink;
    }

    public long nextOffset() {
        return nextOffset;
    }

    public long newestMs() {
        return newestMs;
    }

    /** Changes the batches in place, and skips those that the log already has. */
    public void add(ByteBuffer batches) {
        for (int at = 0; header.wrapIfComplete(batches, at); at += header.sizeInBytes()) {
            if (header.lastOffset() >= nextOffset) {
                header.detach();
                newestMs = header.maxTimestamp();
                fillTo(header.baseOffset());
                sink.accept(batches.slice(at, header.sizeInBytes()));
                nextOffset = header.nextOffset();
            }
        }
    }

    public void fillTo(long offset) {
        while (nextOffset < offset) {
            long end = Math.min(offset, nextOffset + GAP_OFFSETS_MAX);
            sink.accept(GapBatch.of(nextOffset, end - 1, -1, newestMs));
            nextOffset = end;
        }
    }
}
