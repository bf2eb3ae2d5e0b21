package io.taffrail.broker.storage.read;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Searches for a key in the last batches of a log, which are usually still in the page cache. */
public final class KeySearch {

    private static final int RECORD_BYTES_MAX = 64 << 20;
    private static final long DECOMPRESSED_BYTES_MAX = 256L << 20;

    /** No record has the key. */
    public static final long NONE = -1;

    private KeySearch() {}

    /**
     * The result of a search.
     *
     * @param newestOffset the offset of the key's newest record, or {@link #NONE}
     * @param nextOffset the offset after the last batch that was read
     */
    public record Found(long newestOffset, long nextOffset) {}

    /**
     * Reads from an offset to the end of the log or the byte limit. A record of an open transaction
     * counts, because it may be committed; an aborted record does not.
     *
     * @param bytesMax the maximum to read; a batch that exceeds it is not read
     */
    public static Found search(LogView log, byte[] key, long fromOffset, int bytesMax)
            throws IOException {
        ByteBuffer wanted = ByteBuffer.wrap(key);
        var aborted = new AbortedBatches(log);
        var found = new Found(NONE, Math.max(fromOffset, log.logStartOffset()));
        int bytesLeft = bytesMax;
        while (found.nextOffset() < log.endOffset()) {
            LogSlice slice =
                    log.read(found.nextOffset(), bytesLeft, log.endOffset(), false)
                                    instanceof LogSlice read
                            ? read
                            : LogSlice.empty(found.nextOffset());
            ReadableFile file = slice.file();
            if (file == null || slice.isEmpty()) {
                return found;
            }
            found = search(file, slice, wanted, aborted, found);
            bytesLeft -= slice.sizeInBytes();
        }
        return found;
    }

    private static Found search(
            ReadableFile file, LogSlice slice, ByteBuffer key, AbortedBatches aborted, Found before)
            throws IOException {
        ByteBuffer batches = ByteBuffer.allocate(slice.sizeInBytes());
        file.read(batches, slice.position());
        batches.flip();
        long newest = before.newestOffset();
        long next = before.nextOffset();
        var header = new BatchHeader();
        try (var reader = new BatchReader(RECORD_BYTES_MAX, DECOMPRESSED_BYTES_MAX)) {
            for (int at = 0; at < batches.limit(); at += header.sizeInBytes()) {
                header.wrap(batches, at);
                reader.open(batches, at);
                boolean isVisible = !header.isControl() && !aborted.contains(header);
                while (isVisible && reader.next()) {
                    if (reader.offset() >= before.nextOffset() && key.equals(reader.key())) {
                        newest = reader.offset();
                    }
                }
                next = Math.max(next, header.nextOffset());
            }
            return new Found(newest, next);
        } catch (CorruptBatchException e) {
            throw DamagedLogException.unlessCodecMissing(file.path(), slice.position(), next, e);
        }
    }
}
