package io.taffrail.protocol.records;

import java.nio.ByteBuffer;

/**
 * Validates the frames of a snappy batch before the codec reads them. The codec allocates memory by
 * the declared lengths without checking them, so a few bytes could make it allocate gigabytes.
 *
 * <p>A stream is a 16-byte header followed by chunks. Each chunk is an int32 length and a snappy
 * block, which begins with its uncompressed length as a varint. Without the header, the data is a
 * single block.
 */
final class SnappyFrames {

    private static final long MAGIC = 0x82534e4150505900L;
    private static final int STREAM_HEADER_BYTES = 16;
    private static final int LENGTH_BYTES_MAX = 5;

    private SnappyFrames() {}

    static void check(ByteBuffer body, long uncompressedBytesMax, int blockBytesMax)
            throws CorruptBatchException {
        boolean isFramed = body.limit() >= STREAM_HEADER_BYTES && body.getLong(0) == MAGIC;
        long uncompressedBytes = 0;
        int at = isFramed ? STREAM_HEADER_BYTES : 0;
        while (at < body.limit()) {
            int chunkBytes = body.limit() - at;
            if (isFramed) {
                if (chunkBytes < Integer.BYTES) {
                    throw new CorruptBatchException("a snappy chunk has no length");
                }
                chunkBytes = body.getInt(at);
                at += Integer.BYTES;
                if (chunkBytes <= 0 || chunkBytes > body.limit() - at) {
                    throw new CorruptBatchException(
                            "snappy chunk length " + chunkBytes + " exceeds the batch");
                }
            }
            long blockBytes = uncompressedLength(body, at, at + chunkBytes);
            uncompressedBytes += blockBytes;
            if (uncompressedBytes > uncompressedBytesMax) {
                throw CorruptBatchException.batchTooLarge(uncompressedBytesMax);
            }
            if (blockBytes > blockBytesMax) {
                throw CorruptBatchException.tooLarge("a snappy block", blockBytes, blockBytesMax);
            }
            at += chunkBytes;
        }
    }

    private static long uncompressedLength(ByteBuffer body, int from, int end)
            throws CorruptBatchException {
        long length = 0;
        for (int i = 0; i < LENGTH_BYTES_MAX && from + i < end; i++) {
            byte b = body.get(from + i);
            length |= (b & 0x7fL) << (7 * i);
            if (b >= 0) {
                return length;
            }
        }
        throw new CorruptBatchException("a snappy block has no length");
    }
}
