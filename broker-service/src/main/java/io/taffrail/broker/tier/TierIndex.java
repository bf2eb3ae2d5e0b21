package io.taffrail.broker.tier;

import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The content of an index object or of a page (docs/formats/tiered-storage.md).
 *
 * @param extents in offset order. An index has pages and then blocks, and a page only blocks
 * @param epochs the leader epochs of all uploaded records; empty in a page
 * @param tierVersion the version of the tier for which an index was written; 0 in a page
 */
record TierIndex(List<Extent> extents, LeaderEpochs epochs, long tierVersion) {
    static final TierIndex EMPTY = new TierIndex(List.of(), LeaderEpochs.EMPTY, 0);
    static final int VERSION = 1;

    byte[] toBytes() {
        var out = new FieldWriter();
        out.u8(VERSION);
        out.list(extents, extent -> extent.write(out));
        out.list(epochs.toLines(), out::text);
        out.number(tierVersion);
        byte[] fields = out.toBytes();
        return ByteBuffer.allocate(fields.length + Integer.BYTES)
                .put(fields)
                .putInt(Extent.crcOf(fields, 0, fields.length))
                .array();
    }

    /** Reads the first {@code length} bytes. */
    static TierIndex of(byte[] bytes, int length) throws IOException {
        int crcAt = length - Integer.BYTES;
        if (crcAt < 1
                || length > bytes.length
                || ByteBuffer.wrap(bytes).getInt(crcAt) != Extent.crcOf(bytes, 0, crcAt)) {
            throw new IOException("its checksum does not match");
        }
        return read(ByteBuffer.wrap(bytes, 0, crcAt));
    }

    /** The length of the intact index with which an object begins, or 0. */
    static int lengthIn(byte[] object) {
        ByteBuffer fields = ByteBuffer.wrap(object);
        try {
            read(fields);
            int length = fields.position() + Integer.BYTES;
            of(object, length);
            return length;
        } catch (IOException e) {
            return 0;
        }
    }

    private static TierIndex read(ByteBuffer fields) throws IOException {
        var in = new FieldReader(fields);
        try {
            requireVersion(in.u8());
            return new TierIndex(
                    in.list(() -> Extent.read(in)),
                    LeaderEpochs.fromLines(in.list(in::text)),
                    in.number());
        } catch (UnreadableMetadata e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    static void requireVersion(int version) throws IOException {
        if (version != VERSION) {
            throw new IOException(
                    "it has format version %d, but this release reads %d"
                            .formatted(version, VERSION));
        }
    }
}
