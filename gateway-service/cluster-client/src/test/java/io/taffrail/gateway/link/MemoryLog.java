package io.taffrail.gateway.link;

import io.taffrail.gateway.link.PartitionReader.Fetched;
import io.taffrail.gateway.link.PartitionWriter.Produced;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.CommittedBatches;
import io.taffrail.protocol.records.CommittedBatches.Aborted;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One partition of a {@link MemoryCluster}, as a list of batches. Thread-safe. */
final class MemoryLog {

    private static final int REMEMBERED_BATCHES = 5;

    private final List<ByteBuffer> batches = new ArrayList<>();
    private final List<Runnable> waiters = new ArrayList<>();
    private long startOffset;
    private long endOffset;

    /**
     * The result of a write.
     *
     * @param woken the fetches that were waiting for it
     */
    record Written(CallResult<Produced> response, List<Runnable> woken) {}

    synchronized Written write(ByteBuffer batch) {
        ByteBuffer stored = ByteBuffer.allocate(batch.remaining()).put(batch.duplicate()).flip();
        var header = new BatchHeader().wrap(stored, 0);
        if (!header.isCrcValid()) {
            return new Written(CallResult.failure(ErrorCode.CORRUPT_MESSAGE, "bad crc"), List.of());
        }
        Long duplicateOf = duplicateOf(header);
        if (duplicateOf != null) {
            return new Written(CallResult.of(new Produced(duplicateOf, -1)), List.of());
        }
        long base = endOffset;
        return new Written(CallResult.of(new Produced(base, -1)), append(stored));
    }

    /** Returns the fetches that were waiting for the batch. */
    synchronized List<Runnable> append(ByteBuffer batch) {
        var header = new BatchHeader().wrap(batch, 0);
        header.baseOffset(endOffset);
        batches.add(batch);
        endOffset = header.nextOffset();
        List<Runnable> woken = List.copyOf(waiters);
        waiters.clear();
        return woken;
    }

    /** Why the condition does not hold, or null. */
    synchronized AppendOutcome obstacle(ByteBuffer batch, AppendCondition condition) {
        if (condition.isRepeated() && duplicateOf(new BatchHeader().wrap(batch, 0)) != null) {
            return null;
        }
        if (condition.isOnWholeLog()) {
            return switch (Long.compare(endOffset, condition.searchedTo())) {
                case 0 -> null;
                case 1 -> new AppendOutcome.Changed(endOffset);
                default -> new AppendOutcome.ReadAgain();
            };
        }
        long newest = CompactedBatch.newestOf(batches, condition.key(), condition.searchedTo());
        return newest >= 0 && newest != condition.lastOffset()
                ? new AppendOutcome.Changed(newest)
                : null;
    }

    /** Searches only the producer's last batches. */
    private Long duplicateOf(BatchHeader header) {
        int remembered = REMEMBERED_BATCHES;
        for (ByteBuffer known :
                header.hasProducerId() ? batches.reversed() : List.<ByteBuffer>of()) {
            var other = new BatchHeader().wrap(known, 0);
            if (other.producerId() != header.producerId()) {
                continue;
            }
            boolean isSame =
                    other.producerEpoch() == header.producerEpoch()
                            && other.baseSequence() == header.baseSequence()
                            && other.recordCount() == header.recordCount();
            if (isSame) {
                return other.baseOffset();
            }
            if (--remembered == 0) {
                break;
            }
        }
        return null;
    }

    /**
     * Reads from an offset.
     *
     * @param waiter called when there are new records; null to return an empty result instead
     * @return null if the waiter will be called
     */
    synchronized CallResult<Fetched> read(
            long offset, int maxBytes, Isolation isolation, Runnable waiter) {
        if (offset < startOffset || offset > endOffset) {
            return CallResult.failure(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "offset " + offset + " is not in " + startOffset + ".." + endOffset);
        }
        if (offset >= endFor(isolation) && waiter != null) {
            waiters.add(waiter);
            return null;
        }
        return CallResult.of(read(offset, maxBytes, isolation));
    }

    private Fetched read(long offset, int maxBytes, Isolation isolation) {
        long end = endFor(isolation);
        List<ByteBuffer> found = new ArrayList<>();
        int bytes = 0;
        for (int i = firstAtOrAfter(offset); i < batches.size(); i++) {
            ByteBuffer batch = batches.get(i);
            boolean isFull = !found.isEmpty() && bytes + batch.limit() > maxBytes;
            if (isFull || new BatchHeader().wrap(batch, 0).baseOffset() >= end) {
                break;
            }
            found.add(batch);
            bytes += batch.limit();
        }
        ByteBuffer joined = ByteBuffer.allocate(bytes);
        found.forEach(batch -> joined.put(batch.duplicate()));
        List<Aborted> aborted =
                isolation == Isolation.COMMITTED
                        ? TransactionalLog.aborted(batches, offset)
                        : List.of();
        return new Fetched(
                CommittedBatches.of(joined.flip(), aborted), endOffset, startOffset, end);
    }

    private int firstAtOrAfter(long offset) {
        int low = 0;
        int high = batches.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (new BatchHeader().wrap(batches.get(middle), 0).nextOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private long endFor(Isolation isolation) {
        return isolation == Isolation.COMMITTED
                ? TransactionalLog.lastStableOffset(batches, endOffset)
                : endOffset;
    }

    synchronized long offset(long timestampMs, Isolation isolation) {
        if (timestampMs == PartitionReader.EARLIEST) {
            return startOffset;
        }
        long end = endFor(isolation);
        if (timestampMs >= 0) {
            for (ByteBuffer batch : batches) {
                var header = new BatchHeader().wrap(batch, 0);
                if (header.maxTimestamp() >= timestampMs) {
                    return Math.min(end, header.baseOffset());
                }
            }
        }
        return end;
    }

    synchronized long endOffset() {
        return endOffset;
    }

    synchronized List<BatchHeader> headers() {
        return batches.stream().map(batch -> new BatchHeader().wrap(batch, 0)).toList();
    }

    synchronized Map<Long, Long> openTransactions() {
        return TransactionalLog.open(batches);
    }

    synchronized void deleteBefore(long offset) {
        startOffset = offset;
        batches.removeIf(batch -> new BatchHeader().wrap(batch, 0).nextOffset() <= offset);
    }

    synchronized void remove(int batch) {
        batches.remove(batch);
    }

    synchronized void compact() {
        List<ByteBuffer> compacted = CompactedBatch.compact(batches);
        batches.clear();
        batches.addAll(compacted);
    }
}
