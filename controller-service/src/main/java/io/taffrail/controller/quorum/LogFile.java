package io.taffrail.controller.quorum;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * One segment file of the Ratis log. It contains the header {@code RaftLog1}, then the entries,
 * then zeros, because the file is preallocated. Each entry consists of its length (varint), that
 * many bytes, and the CRC-32C of both (four bytes, big-endian).
 *
 * @param bytes the whole file
 * @param validBytes the position of the first invalid data, or the file's length if it contains
 *     only the header, complete entries and trailing zeros
 * @param entries the number of complete entries before that position
 */
record LogFile(byte[] bytes, int validBytes, int entries) {

    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.UTF_8);
    private static final int CHECKSUM_BYTES = Integer.BYTES;
    private static final int LENGTH_BYTES_MAX = 5;
    private static final int NO_ENTRY = -1;

    /** The unit that a disk writes atomically. */
    private static final int SECTOR_BYTES = 512;

    static LogFile of(byte[] bytes) {
        int at = Math.min(HEADER.length, bytes.length);
        if (!Arrays.equals(bytes, 0, at, HEADER, 0, at)) {
            return new LogFile(bytes, isZero(bytes, 0, bytes.length) ? bytes.length : 0, 0);
        }
        int entries = 0;
        for (int end = endOfEntry(bytes, at); end != NO_ENTRY; end = endOfEntry(bytes, at)) {
            at = end;
            entries++;
        }
        return new LogFile(bytes, isZero(bytes, at, bytes.length) ? bytes.length : at, entries);
    }

    boolean isValid() {
        return validBytes == bytes.length;
    }

    /**
     * Whether the invalid data is a torn write after a power loss: some of its sectors never
     * reached the disk and are still zero, and nothing follows it. A valid entry after it proves
     * that the write had been synced, so the file is corrupt.
     */
    boolean isTorn() {
        return !isValid() && hasLostSector() && !hasLaterEntry() && !isOneBitOff();
    }

    /** Whether the part of the invalid entry in any one sector is all zeros. */
    private boolean hasLostSector() {
        int end = (int) Math.min(claimedEnd(), bytes.length);
        for (int from = validBytes; from < end; ) {
            int to = Math.min(end, (from / SECTOR_BYTES + 1) * SECTOR_BYTES);
            if (isZero(bytes, from, to)) {
                return true;
            }
            from = to;
        }
        return false;
    }

    /**
     * The end of the entry according to its length field, or the end of the file if that is
     * invalid.
     */
    private long claimedEnd() {
        var in = ByteBuffer.wrap(bytes, validBytes, bytes.length - validBytes);
        long length = varint(in);
        return length <= 0 ? bytes.length : in.position() + length + CHECKSUM_BYTES;
    }

    /**
     * A flipped bit can extend an entry's length into the trailing zeros, which then look like a
     * lost sector.
     */
    private boolean isOneBitOff() {
        byte[] other = bytes.clone();
        int lengthEnd = Math.min(bytes.length, validBytes + LENGTH_BYTES_MAX);
        for (int at = validBytes; at < lengthEnd; at++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                other[at] ^= (byte) (1 << bit);
                if (endOfEntry(other, validBytes) != NO_ENTRY) {
                    return true;
                }
                other[at] ^= (byte) (1 << bit);
            }
        }
        return false;
    }

    private boolean hasLaterEntry() {
        for (int at = validBytes + 1; at < bytes.length; at++) {
            if (endOfEntry(bytes, at) != NO_ENTRY) {
                return true;
            }
        }
        return false;
    }

    /**
     * The end of the entry that starts at the position, or NO_ENTRY if no valid entry starts there.
     */
    private static int endOfEntry(byte[] bytes, int at) {
        var in = ByteBuffer.wrap(bytes, at, bytes.length - at);
        long length = varint(in);
        if (length <= 0 || length > in.remaining() - CHECKSUM_BYTES) {
            return NO_ENTRY;
        }
        int end = in.position() + (int) length;
        var checksum = new CRC32C();
        checksum.update(bytes, at, end - at);
        return (int) checksum.getValue() == in.getInt(end) ? end + CHECKSUM_BYTES : NO_ENTRY;
    }

    /** Returns -1 if the varint is incomplete or too long for an entry's length. */
    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Integer.SIZE && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        return -1;
    }

    private static boolean isZero(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }
}
