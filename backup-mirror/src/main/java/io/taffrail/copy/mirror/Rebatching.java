package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.CopyException;
import io.taffrail.protocol.records.BatchHeader;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * The two cases in which a batch cannot be copied as it is: it has a format from before Kafka 0.11,
 * or the target's log ends inside it, because its first records were deleted in the source.
 */
final class Rebatching {

    private static final int MAGIC_AT = 16;
    private static final int LOG_APPEND_TIME = 0x08;

    private Rebatching() {}

    /** Returns the same buffer if all batches have the current format. */
    static ByteBuffer withoutOldFormats(PartitionRef partition, ByteBuffer batches) {
        if (!hasOldFormat(batches)) {
            return batches;
        }
        List<ByteBuffer> converted = new ArrayList<>();
        int at = batches.position();
        try {
            for (RecordBatch batch : MemoryRecords.readableRecords(batches.slice()).batches()) {
                batch.ensureValid();
                converted.add(
                        batch.magic() < BatchHeader.MAGIC
                                ? rebuilt(batch, 0)
                                : batches.slice(at, batch.sizeInBytes()));
                at += batch.sizeInBytes();
            }
        } catch (KafkaException | IllegalArgumentException e) {
            throw new CopyException(
                    "A batch of %s in message format 0 or 1 cannot be converted: %s",
                    partition, String.valueOf(e.getMessage()));
        }
        return joined(converted);
    }

    private static boolean hasOldFormat(ByteBuffer batches) {
        for (long at = batches.position(); at + MAGIC_AT < batches.limit(); ) {
            if (batches.get((int) at + MAGIC_AT) < BatchHeader.MAGIC) {
                return true;
            }
            at +=
                    BatchHeader.PREFIX_BYTES
                            + Integer.toUnsignedLong(batches.getInt((int) at + Long.BYTES));
        }
        return false;
    }

    /** The records of one batch from that offset on. */
    static ByteBuffer from(long offset, ByteBuffer batch) {
        try {
            return rebuilt(
                    MemoryRecords.readableRecords(batch).batches().iterator().next(), offset);
        } catch (KafkaException | IllegalArgumentException e) {
            throw new CopyException(
                    "Cannot read the batch with offset %d: %s",
                    offset, String.valueOf(e.getMessage()));
        }
    }

    /** Kafka's builder rejects timestamps before 1970, which its brokers store. */
    private static ByteBuffer rebuilt(RecordBatch batch, long fromOffset) {
        var bytes = new ByteBufferOutputStream(batch.sizeInBytes() + BatchHeader.SIZE_BYTES);
        bytes.position(BatchHeader.SIZE_BYTES);
        int count = 0;
        long baseOffset = 0;
        long lastOffset = 0;
        long baseMs = 0;
        long maxMs = Long.MIN_VALUE;
        Compression codec = Compression.of(batch.compressionType()).build();
        try (var out = new DataOutputStream(codec.wrapForOutput(bytes, BatchHeader.MAGIC))) {
            for (var record : batch) {
                if (record.offset() < fromOffset) {
                    continue;
                }
                if (count++ == 0) {
                    baseOffset = record.offset();
                    baseMs = record.timestamp();
                }
                lastOffset = record.offset();
                maxMs = Math.max(maxMs, record.timestamp());
                DefaultRecord.writeTo(
                        out,
                        (int) (lastOffset - baseOffset),
                        record.timestamp() - baseMs,
                        record.key(),
                        record.value(),
                        record.headers());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        ByteBuffer rebuilt = bytes.buffer().flip().slice();
        boolean isStamped = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
        // The fields of docs/formats/record-batch.md, in order.
        rebuilt.duplicate()
                .putLong(baseOffset)
                .putInt(rebuilt.limit() - BatchHeader.PREFIX_BYTES)
                .putInt(RecordBatch.NO_PARTITION_LEADER_EPOCH)
                .put(BatchHeader.MAGIC)
                .putInt(0)
                .putShort((short) (batch.compressionType().id | (isStamped ? LOG_APPEND_TIME : 0)))
                .putInt((int) (lastOffset - baseOffset))
                .putLong(baseMs)
                .putLong(maxMs)
                .putLong(BatchHeader.NO_PRODUCER_ID)
                .putShort(BatchHeader.NO_PRODUCER_EPOCH)
                .putInt(BatchHeader.NO_SEQUENCE)
                .putInt(count);
        new BatchHeader().wrap(rebuilt, 0).updateCrc();
        return count == 0 ? ByteBuffer.allocate(0) : rebuilt;
    }

    static ByteBuffer joined(List<ByteBuffer> batches) {
        if (batches.size() == 1) {
            return batches.getFirst();
        }
        ByteBuffer all =
                ByteBuffer.allocate(batches.stream().mapToInt(ByteBuffer::remaining).sum());
        batches.forEach(all::put);
        return all.flip();
    }
}
