package io.taffrail.gateway.link;

import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;

/**
 * Builds compacted batches, in which some records are removed and the others keep their offsets.
 */
final class CompactedBatch {

    private static final int LENGTH_AT = 8;
    private static final int RECORD_COUNT_AT = 57;

    private CompactedBatch() {}

    /** Keeps the last record of each key. An emptied batch keeps its header. */
    static List<ByteBuffer> compact(List<ByteBuffer> batches) {
        Map<ByteBuffer, Long> last = new HashMap<>();
        batches.forEach(batch -> read(batch, (key, offset) -> last.put(key, offset)));
        return batches.stream().map(batch -> of(batch, last::containsValue)).toList();
    }

    /** The offset of the key's last record from that offset on, or -1. */
    static long newestOf(List<ByteBuffer> batches, byte[] key, long fromOffset) {
        long[] newest = {-1};
        for (ByteBuffer batch : batches) {
            read(
                    batch,
                    (each, offset) -> {
                        if (offset >= fromOffset && each.equals(ByteBuffer.wrap(key))) {
                            newest[0] = offset;
                        }
                    });
        }
        return newest[0];
    }

    private interface Visitor {
        void visit(ByteBuffer key, long offset);
    }

    private static void read(ByteBuffer batch, Visitor visitor) {
        try (var reader = new BatchReader(1 << 24, 1L << 28)) {
            reader.open(batch, 0);
            while (reader.next()) {
                ByteBuffer key = reader.key();
                if (key != null) {
                    byte[] copy = new byte[key.remaining()];
                    key.get(copy);
                    visitor.visit(ByteBuffer.wrap(copy), reader.offset());
                }
            }
        } catch (CorruptBatchException e) {
            throw new AssertionError("a batch of this cluster cannot be read", e);
        }
    }

    /** A copy of an uncompressed batch with only the selected records. */
    private static ByteBuffer of(ByteBuffer batch, LongPredicate isKept) {
        ByteBuffer kept = ByteBuffer.allocate(batch.limit());
        kept.put(batch.slice(0, BatchHeader.SIZE_BYTES));
        int count = 0;
        int at = BatchHeader.SIZE_BYTES;
        try (var reader = new BatchReader(1 << 24, 1L << 28)) {
            reader.open(batch, 0);
            while (reader.next()) {
                int start = at;
                int length = 0;
                int shift = 0;
                byte part;
                do {
                    part = batch.get(at++);
                    length |= (part & 0x7f) << shift;
                    shift += 7;
                } while (part < 0);
                at += length >>> 1;
                if (isKept.test(reader.offset())) {
                    kept.put(batch.slice(start, at - start));
                    count++;
                }
            }
        } catch (CorruptBatchException e) {
            throw new AssertionError("a batch of this cluster cannot be read", e);
        }
        kept.flip();
        kept.putInt(LENGTH_AT, kept.limit() - BatchHeader.PREFIX_BYTES);
        kept.putInt(RECORD_COUNT_AT, count);
        new BatchHeader().wrap(kept, 0).updateCrc();
        return kept;
    }
}
