package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.CopyException;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * The two cases in which a batch cannot be copied as it is: it has a format from before Kafka 0.11,
 * or the target's log ends inside it, because its first records were deleted in the source.
 */
final class Rebatching {

    private static final int MAGIC_AT = 16;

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
        return rebuilt(MemoryRecords.readableRecords(batch).batches().iterator().next(), offset);
    }

    private static ByteBuffer rebuilt(RecordBatch batch, long fromOffset) {
        MemoryRecordsBuilder builder = null;
        for (var record : batch) {
            if (record.offset() < fromOffset) {
                continue;
            }
            if (builder == null) {
                builder =
                        MemoryRecords.builder(
                                ByteBuffer.allocate(batch.sizeInBytes() + BatchHeader.SIZE_BYTES),
                                BatchHeader.MAGIC,
                                Compression.of(batch.compressionType()).build(),
                                batch.timestampType() == TimestampType.LOG_APPEND_TIME
                                        ? TimestampType.LOG_APPEND_TIME
                                        : TimestampType.CREATE_TIME,
                                record.offset(),
                                batch.maxTimestamp());
            }
            builder.appendWithOffset(
                    record.offset(),
                    record.timestamp(),
                    record.key(),
                    record.value(),
                    record.headers());
        }
        return builder == null ? ByteBuffer.allocate(0) : builder.build().buffer().slice();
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
