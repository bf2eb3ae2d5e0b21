package io.taffrail.protocol.records;

import java.nio.ByteBuffer;

/**
 * The variable-length integers of records: zigzag-encoded, seven bits per byte, lowest bits first.
 */
final class Varint {

    /** The maximum encoded size. */
    static final int BYTES_MAX = 10;

    private Varint() {}

    static void put(ByteBuffer target, long value) {
        long zigzag = (value << 1) ^ (value >> 63);
        while ((zigzag & ~0x7fL) != 0) {
            target.put((byte) (zigzag | 0x80));
            zigzag >>>= 7;
        }
        target.put((byte) zigzag);
    }

    static int sizeOf(long value) {
        long zigzag = (value << 1) ^ (value >> 63);
        return 1 + (63 - Long.numberOfLeadingZeros(zigzag | 1)) / 7;
    }
}
