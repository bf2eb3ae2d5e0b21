package io.taffrail.protocol.records;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Iterates over the offsets and timestamps of a stored batch. Unlike a {@link BatchReader}, it
 * holds neither the batch nor a record in memory, and relies on the validation at the append.
 */
public final class RecordTimes implements AutoCloseable {

    private static final int VARLONG_BYTES_MAX = 10;

    private final BatchHeader header;
    private final InputStream records;
    private int recordsLeft;

    /** The bytes of the current record that have not been read. */
    private long bytesLeft;

    private long offset;
    private long timestamp;

    /**
     * @param body the bytes after the header, whose checksum the caller has verified
     */
    public RecordTimes(BatchHeader header, InputStream body)
            throws IOException, CorruptBatchException {
        this.header = header;
        recordsLeft = header.recordCount();
        // Compaction may reduce a compressed batch to its header.
        Compression codec =
                recordsLeft == 0 ? Compression.NONE : Compression.forId(header.compressionId());
        if (codec == null) {
            throw new CorruptBatchException(header + " has an unknown compression type");
        }
        codec.requireLoaded();
        records = new BufferedInputStream(codec.decompress(body));
    }

    /** Moves to the next record; false after the last one. */
    public boolean next() throws IOException, CorruptBatchException {
        if (recordsLeft <= 0) {
            return false;
        }
        recordsLeft--;
        records.skipNBytes(bytesLeft);
        bytesLeft = varlong();
        var _ = nextByte(); // The attributes.
        long timestampDelta = varlong();
        offset = header.baseOffset() + varlong();
        timestamp =
                header.isLogAppendTime()
                        ? header.maxTimestamp()
                        : header.baseTimestamp() + timestampDelta;
        return true;
    }

    private long varlong() throws IOException, CorruptBatchException {
        long value = 0;
        for (int i = 0; i < VARLONG_BYTES_MAX; i++) {
            int b = nextByte();
            value |= (b & 0x7fL) << (7 * i);
            if (b < 0x80) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw new CorruptBatchException(header + " has an unterminated variable-length integer");
    }

    private int nextByte() throws IOException, CorruptBatchException {
        int b = records.read();
        if (b < 0) {
            throw new CorruptBatchException(header + " is truncated");
        }
        bytesLeft--;
        return b;
    }

    public long offset() {
        return offset;
    }

    public long timestamp() {
        return timestamp;
    }

    @Override
    public void close() throws IOException {
        records.close();
    }
}
