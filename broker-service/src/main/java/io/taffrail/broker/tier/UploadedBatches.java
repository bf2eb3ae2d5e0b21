package io.taffrail.broker.tier;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.producer.ProducerSnapshot;
import io.taffrail.broker.storage.producer.ProducerStates;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.TransactionMarker;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * Verifies the batches of an upload, and derives from them what a new replica needs in order to
 * start at its end. Used by one thread at a time.
 */
final class UploadedBatches {
    /** Beyond twice this size, the producers that wrote least recently are dropped. */
    private static final int PRODUCER_BYTES = 2 << 20;

    private final ProducerStates producers = new ProducerStates(new SharedPool(PRODUCER_BYTES));
    private final BatchHeader header = new BatchHeader();
    private final long nowMs;
    private LeaderEpochs epochs = LeaderEpochs.EMPTY;
    private long endOffset;

    UploadedBatches(long startOffset, long nowMs) {
        this.endOffset = startOffset;
        this.nowMs = nowMs;
    }

    void continueFrom(Downloads.WholeIndex earlier) {
        epochs = earlier.index().epochs();
        ProducerSnapshot.read(earlier.producers(), producers);
    }

    /**
     * @param batches the bytes of the slice
     * @return their largest timestamp, or -1
     */
    long add(ByteBuffer batches, Path file, long position) throws DamagedLogException {
        long maxTimestamp = -1;
        for (int at = 0; at < batches.limit(); at += header.sizeInBytes()) {
            // The log can start inside the first batch.
            boolean isNext =
                    header.wrapIfComplete(batches, at)
                            && (at == 0
                                    ? header.baseOffset() <= endOffset
                                    : header.baseOffset() == endOffset)
                            && header.lastOffset() >= endOffset;
            if (!isNext || !header.isCrcValid()) {
                throw new DamagedLogException(
                        file, position + at, endOffset, "the batch is corrupt");
            }
            epochs = epochs.with(header.partitionLeaderEpoch(), endOffset);
            endOffset = header.nextOffset();
            maxTimestamp = Math.max(maxTimestamp, header.maxTimestamp());
            if (header.hasProducerId()) {
                track(batches, at);
            }
        }
        return maxTimestamp;
    }

    /** Every transaction below the last stable offset has ended, wherever its marker is. */
    private void track(ByteBuffer batches, int at) {
        if (header.isControl()) {
            producers.update(header, TransactionMarker.in(batches, at), nowMs);
        } else {
            producers.updateEnded(header, nowMs);
        }
        producers.commit();
    }

    long endOffset() {
        return endOffset;
    }

    LeaderEpochs epochs() {
        return epochs;
    }

    byte[] producerSnapshot(long expirationMs) {
        producers.expire(nowMs, expirationMs);
        return ProducerSnapshot.toBytes(producers);
    }
}
