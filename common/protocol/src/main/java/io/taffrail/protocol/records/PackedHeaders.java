package io.taffrail.protocol.records;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * A list of headers in one array. A record can have hundreds of thousands of headers, which as
 * objects would take forty times the size of the record.
 */
public final class PackedHeaders extends AbstractList<RecordHeader> implements RandomAccess {

    private byte[] bytes = {};

    /** For each header, the ends of its name and its value. The latter is inverted for null. */
    private int[] ends = {};

    private int count;
    private int used;

    /** The headers of the reader's current record. */
    public static PackedHeaders of(BatchReader record) throws CorruptBatchException {
        var headers = new PackedHeaders();
        record.forEachHeader(headers::append);
        return headers;
    }

    @Override
    public boolean add(RecordHeader header) {
        byte[] value = header.value();
        append(
                ByteBuffer.wrap(header.key().getBytes(StandardCharsets.UTF_8)),
                value == null ? null : ByteBuffer.wrap(value));
        return true;
    }

    private void append(ByteBuffer name, @Nullable ByteBuffer value) {
        if (2 * count == ends.length) {
            ends = Arrays.copyOf(ends, 2 * (count + count / 2 + 2));
        }
        ends[2 * count] = put(name);
        ends[2 * count + 1] = value == null ? ~used : put(value);
        count++;
    }

    private int put(ByteBuffer part) {
        int length = part.remaining();
        if (used + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(used + length, used + used / 2 + 32));
        }
        part.get(part.position(), bytes, used, length);
        used += length;
        return used;
    }

    @Override
    public RecordHeader get(int index) {
        Objects.checkIndex(index, count);
        int previousEnd = index == 0 ? 0 : ends[2 * index - 1];
        int start = previousEnd < 0 ? ~previousEnd : previousEnd;
        int nameEnd = ends[2 * index];
        int end = ends[2 * index + 1];
        return new RecordHeader(
                new String(bytes, start, nameEnd - start, StandardCharsets.UTF_8),
                end < 0 ? null : Arrays.copyOfRange(bytes, nameEnd, end));
    }

    @Override
    public int size() {
        return count;
    }
}
