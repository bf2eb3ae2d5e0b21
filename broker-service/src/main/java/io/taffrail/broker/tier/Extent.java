package io.taffrail.broker.tier;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * An index entry: a range of offsets, and the bytes that hold it. They are either a block of
 * batches, or a page of such entries.
 *
 * @param sizeBytes the size of all batches in the range
 * @param maxTimestamp their largest timestamp, or -1
 * @param newestMs the time from which retention counts: that timestamp, or else the upload
 * @param crc the CRC-32C of the bytes at the position
 */
record Extent(
        long startOffset,
        long endOffset,
        long sizeBytes,
        long maxTimestamp,
        long newestMs,
        ObjectName object,
        int position,
        int length,
        int crc) {

    boolean isPage() {
        return object.kind() == ObjectName.Kind.PAGE;
    }

    /**
     * The index of the first extent that ends after the offset; the size of the list if none does.
     */
    static int search(List<Extent> extents, long offset) {
        int low = 0;
        int high = extents.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (extents.get(middle).endOffset <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The extents that end after the offset. */
    static List<Extent> from(List<Extent> extents, long offset) {
        return extents.subList(search(extents, offset), extents.size());
    }

    static int crcOf(byte[] bytes, int position, int length) {
        var crc = new CRC32C();
        crc.update(bytes, position, length);
        return (int) crc.getValue();
    }

    void write(FieldWriter out) {
        out.bool(isPage());
        out.number(startOffset);
        out.number(endOffset);
        out.number(sizeBytes);
        out.number(maxTimestamp);
        out.number(newestMs);
        out.number(object.endOffset());
        out.number(object.leaderEpoch());
        out.fixed64(object.nonce());
        out.number(position);
        out.number(length);
        out.number(crc);
    }

    static Extent read(FieldReader in) {
        ObjectName.Kind kind = in.bool() ? ObjectName.Kind.PAGE : ObjectName.Kind.RECORDS;
        return new Extent(
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                new ObjectName(kind, in.number(), in.integer(), in.fixed64()),
                in.integer(),
                in.integer(),
                in.integer());
    }
}
