package io.taffrail.broker.storage.journal;

import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.fault.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The unit that the {@link Journal} writes and syncs: log tails, or a discard entry for one log.
 * The layout is in {@code docs/formats/journal.md}. A frame starts at a multiple of {@link
 * #ALIGNMENT} and is padded to one, so that no write touches a sector of an earlier frame.
 */
final class JournalFrame {

    static final int ALIGNMENT = AppendFile.BLOCK_BYTES;

    static final int HEADER_BYTES = 48;

    private static final int MAGIC = 0x54464A31;
    private static final int CRC_AT = 4;
    private static final int SIZE_AT = 8;
    private static final int JOURNAL_AT = 16;
    private static final int SEQUENCE_AT = 32;
    private static final int OLDEST_AT = 40;

    private static final byte PADDING = 0;
    private static final byte TAIL = 1;
    private static final byte FORGET = 2;
    private static final byte[] PADDING_BYTES = new byte[ALIGNMENT];

    /** The size of an entry without its name and payload. */
    private static final int ENTRY_BYTES = 1 + 2 + 8 + 8 + 4;

    /**
     * The frame's position in its journal.
     *
     * @param sequence one more than that of the previous frame
     * @param oldest the oldest frame that was still required when this one was written
     */
    record Header(UUID journal, long sequence, long oldest, int sizeBytes) {}

    /** An entry of a frame. Entries are in the order in which they were written. */
    sealed interface Entry {
        String log();

        /** Bytes that belong at a position in a segment. The buffer shares the frame's memory. */
        record Tail(String log, long segmentBaseOffset, long position, ByteBuffer bytes)
                implements Entry {

            /** Whether it starts where that tail of the same log ends. */
            boolean follows(Tail earlier) {
                return segmentBaseOffset == earlier.segmentBaseOffset
                        && position == earlier.position + earlier.bytes.remaining();
            }
        }

        /** Invalidates that log's entries in earlier frames. */
        record Forget(String log) implements Entry {}
    }

    private final ByteBuffer buffer;

    /**
     * @param capacityBytes the maximum frame size, a multiple of {@link #ALIGNMENT}
     */
    JournalFrame(int capacityBytes) {
        this(AppendFile.alignedBuffer(capacityBytes));
    }

    /**
     * @param buffer direct memory at a multiple of {@link #ALIGNMENT}
     */
    JournalFrame(ByteBuffer buffer) {
        this.buffer = buffer;
    }

    /** The size of the tail's entry in a frame. */
    static int sizeOf(LogTail tail) {
        return ENTRY_BYTES + nameOf(tail.log()).length + tail.bytes();
    }

    /** The size of a frame with that many bytes of entries. */
    static int sizeWith(int entryBytes) {
        return (HEADER_BYTES + entryBytes + ALIGNMENT - 1) & -ALIGNMENT;
    }

    void begin(UUID journal, long sequence, long oldest) {
        buffer.clear();
        buffer.putInt(MAGIC).putInt(0).putInt(0).putInt(0);
        buffer.putLong(journal.getMostSignificantBits());
        buffer.putLong(journal.getLeastSignificantBits());
        buffer.putLong(sequence).putLong(oldest);
    }

    void add(LogTail tail) throws IOException {
        putName(TAIL, tail.log());
        buffer.putLong(tail.segment().baseOffset()).putLong(tail.position()).putInt(tail.bytes());
        byte[] copy = tail.copy();
        if (copy != null) {
            buffer.put(copy);
            return;
        }
        int end = buffer.position() + tail.bytes();
        buffer.limit(end);
        int read = tail.segment().file().read(buffer, tail.position());
        Invariant.check(
                read == tail.bytes(),
                "only %d of the %d bytes at position %d are available to sync",
                read,
                tail.bytes(),
                tail.position());
        buffer.limit(buffer.capacity()).position(end);
    }

    void forget(String log) {
        putName(FORGET, log);
    }

    private void putName(byte kind, String log) {
        byte[] name = nameOf(log);
        buffer.put(kind).putShort((short) name.length).put(name);
    }

    private static byte[] nameOf(String log) {
        return log.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * The encoded frame; valid until the next one is started. The checksum covers the padding, so
     * that a frame is not considered intact if only its padding was lost.
     */
    ByteBuffer finished() {
        int sizeBytes = sizeWith(buffer.position() - HEADER_BYTES);
        buffer.put(PADDING_BYTES, 0, sizeBytes - buffer.position());
        buffer.putInt(SIZE_AT, sizeBytes);
        return buffer.putInt(CRC_AT, checksum(buffer.flip()));
    }

    private static int checksum(ByteBuffer frame) {
        var crc = new CRC32C();
        crc.update(frame.slice(SIZE_AT, frame.limit() - SIZE_AT));
        return (int) crc.getValue();
    }

    /** The size of the frame that starts with these bytes; -1 if they are not a frame header. */
    static int sizeFrom(ByteBuffer start) {
        boolean isFrame = start.limit() >= HEADER_BYTES && start.getInt(0) == MAGIC;
        int sizeBytes = isFrame ? start.getInt(SIZE_AT) : -1;
        return sizeBytes >= HEADER_BYTES ? sizeBytes : -1;
    }

    /** Whether the frame's size and checksum are valid. */
    static boolean isIntact(ByteBuffer frame) {
        return frame.limit() == sizeFrom(frame) && frame.getInt(CRC_AT) == checksum(frame);
    }

    static Header headerOf(ByteBuffer frame) {
        return new Header(
                new UUID(frame.getLong(JOURNAL_AT), frame.getLong(JOURNAL_AT + 8)),
                frame.getLong(SEQUENCE_AT),
                frame.getLong(OLDEST_AT),
                frame.getInt(SIZE_AT));
    }

    /** The entries of an intact frame. */
    static List<Entry> entriesOf(ByteBuffer frame) {
        var entries = new ArrayList<Entry>();
        ByteBuffer rest = frame.slice(HEADER_BYTES, frame.limit() - HEADER_BYTES);
        while (rest.hasRemaining()) {
            byte kind = rest.get();
            if (kind == PADDING) {
                break;
            }
            var name = new byte[Short.toUnsignedInt(rest.getShort())];
            rest.get(name);
            String log = new String(name, StandardCharsets.UTF_8);
            entries.add(kind == FORGET ? new Entry.Forget(log) : tailOf(log, rest));
        }
        return entries;
    }

    private static Entry.Tail tailOf(String log, ByteBuffer rest) {
        long baseOffset = rest.getLong();
        long position = rest.getLong();
        int length = rest.getInt();
        ByteBuffer bytes = rest.slice(rest.position(), length);
        rest.position(rest.position() + length);
        return new Entry.Tail(log, baseOffset, position, bytes);
    }
}
