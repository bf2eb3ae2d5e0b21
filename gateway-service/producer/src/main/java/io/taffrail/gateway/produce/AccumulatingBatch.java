package io.taffrail.gateway.produce;

import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.PackedHeaders;
import io.taffrail.protocol.records.RecordHeader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A batch and the senders of its records. Consecutive records of one sender form a run, so that a
 * request of a thousand lines is completed with one call. Guarded by its lane's lock until it is
 * sent, and afterwards accessed only by its response handler.
 */
final class AccumulatingBatch {

    private static final int FIRST_RUNS = 4;

    final BatchWriter writer;
    final long createdMs;
    long weightBytes;

    private @Nullable Deliveries[] sinks = new @Nullable Deliveries[FIRST_RUNS];
    private int[] firstTags = new int[FIRST_RUNS];
    private int[] counts = new int[FIRST_RUNS];
    private int runs;

    AccumulatingBatch(int batchBytesMax, long createdMs) {
        this.writer = new BatchWriter(Compression.NONE, batchBytesMax);
        this.createdMs = createdMs;
    }

    boolean append(NewRecord record, Deliveries sink, int tag, int weight) {
        if (!writer.append(record.timestampMs(), record.key(), record.value(), record.headers())) {
            return false;
        }
        weightBytes += weight;
        int last = runs - 1;
        boolean continuesRun =
                last >= 0 && sinks[last] == sink && firstTags[last] + counts[last] == tag;
        if (continuesRun) {
            counts[last]++;
        } else {
            addRun(sink, tag);
        }
        return true;
    }

    int runCount() {
        return runs;
    }

    private void addRun(Deliveries sink, int tag) {
        if (runs == sinks.length) {
            sinks = Arrays.copyOf(sinks, 2 * runs);
            firstTags = Arrays.copyOf(firstTags, 2 * runs);
            counts = Arrays.copyOf(counts, 2 * runs);
        }
        sinks[runs] = sink;
        firstTags[runs] = tag;
        counts[runs] = 1;
        runs++;
    }

    /**
     * Splits the records into two batches, preserving their order and senders.
     *
     * @param built the bytes of this batch, with at least two records
     */
    List<AccumulatingBatch> halves(ByteBuffer built) {
        var first = new AccumulatingBatch(Integer.MAX_VALUE, createdMs);
        var second = new AccumulatingBatch(Integer.MAX_VALUE, createdMs);
        int firstCount = BatchIdentity.recordCount(built) / 2;
        try (var reader = Read.newReader()) {
            reader.open(built, built.position());
            for (int run = 0; run < runs; run++) {
                for (int i = 0; i < counts[run] && reader.next(); i++) {
                    AccumulatingBatch half =
                            first.writer.recordCount() < firstCount ? first : second;
                    half.append(
                            copy(reader),
                            Objects.requireNonNull(sinks[run]),
                            firstTags[run] + i,
                            0);
                }
            }
        } catch (CorruptBatchException e) {
            throw new IllegalStateException("the gateway cannot read its own batch", e);
        }
        // The memory is released with the last record.
        second.weightBytes = weightBytes;
        return List.of(first, second);
    }

    private static NewRecord copy(BatchReader record) throws CorruptBatchException {
        List<RecordHeader> headers = PackedHeaders.of(record);
        return new NewRecord(
                bytes(record.key()),
                bytes(record.value()),
                headers,
                NewRecord.ANY_PARTITION,
                record.timestamp());
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    /**
     * @param baseOffset -1 if unknown
     */
    void delivered(int partition, long baseOffset, long logAppendTimeMs) {
        long offset = baseOffset;
        for (int i = 0; i < runs; i++) {
            Objects.requireNonNull(sinks[i])
                    .delivered(firstTags[i], counts[i], partition, offset, logAppendTimeMs);
            offset = baseOffset < 0 ? baseOffset : offset + counts[i];
        }
    }

    void rejected(Rejection rejection) {
        for (int i = 0; i < runs; i++) {
            Objects.requireNonNull(sinks[i]).rejected(firstTags[i], counts[i], rejection);
        }
    }
}
