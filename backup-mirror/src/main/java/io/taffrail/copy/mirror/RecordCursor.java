package io.taffrail.copy.mirror;

import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.ScheduledRecord;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Moves through the records of a chunk between two offsets, and fingerprints them. */
final class RecordCursor implements AutoCloseable {

    /** The offset after the last record. */
    static final long END = Long.MAX_VALUE;

    private final BatchReader reader = new BatchReader(Integer.MAX_VALUE, Long.MAX_VALUE);
    private final CRC32C firstHalf = new CRC32C();
    private final CRC32 secondHalf = new CRC32();
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);
    private final Iterator<Chunk.Batch> batches;
    private final long fromOffset;
    private final long endOffset;
    private boolean isOpen;
    private long offset = -1;

    /** Receives a record that the other log lacks. */
    @FunctionalInterface
    interface Visitor {
        /** Returns false if that is a difference between the logs. */
        boolean accepts(RecordCursor record, boolean isInSource);
    }

    /** Starts at the first record. */
    RecordCursor(Chunk chunk, long fromOffset, long endOffset) {
        this.batches = chunk.batches().iterator();
        this.fromOffset = fromOffset;
        this.endOffset = endOffset;
        next();
    }

    /**
     * Compares the records of two chunks between two offsets that both cover.
     *
     * @param onEqual receives the records that both have
     * @return the first offset that differs, or -1
     */
    static long compare(
            Chunk source,
            Chunk target,
            long fromOffset,
            long endOffset,
            Consumer<RecordCursor> onEqual,
            Visitor onSingle) {
        try (var original = new RecordCursor(source, fromOffset, endOffset);
                var copy = new RecordCursor(target, fromOffset, endOffset)) {
            while (original.offset != END || copy.offset != END) {
                RecordCursor first = original.offset <= copy.offset ? original : copy;
                if (original.offset != copy.offset) {
                    if (!onSingle.accepts(first, original.offset < copy.offset)) {
                        return first.offset;
                    }
                } else if (original.digest() == copy.digest()) {
                    onEqual.accept(original);
                    copy.next();
                } else {
                    return first.offset;
                }
                first.next();
            }
            return -1;
        }
    }

    long offset() {
        return offset;
    }

    void next() {
        try {
            do {
                offset = advance() && reader.offset() < endOffset ? reader.offset() : END;
            } while (offset < fromOffset);
        } catch (CorruptBatchException e) {
            throw unreadable(e);
        }
    }

    private boolean advance() throws CorruptBatchException {
        while (!isOpen || !reader.next()) {
            if (!batches.hasNext()) {
                return false;
            }
            Chunk.Batch batch = batches.next();
            ByteBuffer records = batch.endOffset() > fromOffset ? batch.records() : null;
            isOpen = records != null;
            if (records != null) {
                reader.open(records, 0);
            }
        }
        return true;
    }

    boolean hasKey() {
        return reader.hasKey();
    }

    boolean isTombstone() {
        return reader.valueLength() < 0;
    }

    long keyHash() {
        add(reader.key());
        return takeHash();
    }

    /** Identifies the record to an erasure; null if none can remove it. */
    byte @Nullable [] keyDigest(boolean isInSchedule) {
        ByteBuffer key = isInSchedule ? ScheduledRecord.deliveredKey(reader) : reader.key();
        if (key == null) {
            return null;
        }
        MessageDigest hasher = KeyDigests.newHasher();
        hasher.update(key.duplicate());
        return hasher.digest();
    }

    private long digest() {
        add(reader.timestamp());
        add(reader.key());
        add(reader.value());
        try {
            reader.forEachHeader((key, value) -> {
                add(key);
                add(value);
            });
        } catch (CorruptBatchException e) {
            throw unreadable(e);
        }
        return takeHash();
    }

    private void add(@Nullable ByteBuffer bytes) {
        add(bytes == null ? -1 : bytes.remaining());
        if (bytes != null) {
            firstHalf.update(bytes.duplicate());
            secondHalf.update(bytes);
        }
    }

    private void add(long value) {
        number.putLong(0, value);
        firstHalf.update(number.array());
        secondHalf.update(number.array());
    }

    private long takeHash() {
        long hash = (firstHalf.getValue() << Integer.SIZE) | secondHalf.getValue();
        firstHalf.reset();
        secondHalf.reset();
        return hash;
    }

    private CopyException unreadable(CorruptBatchException e) {
        return new CopyException(
                "Cannot read the batch at offset %d: %s",
                reader.header().baseOffset(), String.valueOf(e.getMessage()));
    }

    @Override
    public void close() {
        reader.close();
    }
}
