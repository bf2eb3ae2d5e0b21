package io.taffrail.gateway.memory;

import static io.taffrail.gateway.memory.ChunkPool.CHUNK_BYTES;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.memory.ChunkPool.Chunk;
import io.taffrail.kernel.fault.Rejection;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Buffers a request or response while it waits for the client or the cluster. All but the first few
 * kilobytes are off-heap and count against the budget, because the heap is small and would need
 * frequent garbage collection for them. Not thread-safe.
 */
public final class HeldBytes implements AutoCloseable {

    /** The number of bytes of a request or response that are kept on the heap and not counted. */
    public static final int FIRST_BYTES = 16 * 1024;

    private final int heapBytesMax;
    private final MemoryBudget budget;
    private final ChunkPool source;
    private final List<Chunk> chunks = new ArrayList<>(4);
    private byte[] first = {};
    private @Nullable ReservedMemory reservation;
    private long size;

    HeldBytes(MemoryBudget budget, ChunkPool source, int heapBytesMax) {
        this.heapBytesMax = heapBytesMax;
        this.budget = budget;
        this.source = source;
    }

    /**
     * Waits for memory for the given size. Call it once, before the content outgrows the heap part.
     * Bytes beyond the reservation are counted as they are appended.
     *
     * @return why the memory is unavailable, or null
     */
    public @Nullable Rejection reserve(long bytes) throws InterruptedException {
        return switch (budget.take(CHUNK_BYTES * chunksBeyondFirst(bytes))) {
            case CallResult.Success<ReservedMemory> given -> {
                release();
                reservation = given.value();
                yield null;
            }
            case CallResult.Failure<ReservedMemory> rejected -> rejected.rejected();
        };
    }

    /** Reserves without waiting, and returns whether it succeeded. */
    public boolean tryReserve(long bytes) {
        reservation = budget.tryTake(CHUNK_BYTES * chunksBeyondFirst(bytes));
        return reservation != null;
    }

    /**
     * Counts that many bytes in another budget, without waiting, until {@link #reserve} is called.
     * Beyond its first two chunks, a body may use only half of that budget, so that new ones can
     * always start.
     *
     * @return whether there was room
     */
    public boolean growIn(MemoryBudget other, long bytes) {
        long needed = chunksBeyondFirst(bytes);
        if (needed <= chunks.size()) {
            return true;
        }
        if (needed > 2 && other.takenBytes() > other.bytesMax() / 2) {
            return false;
        }
        if (reservation == null) {
            reservation = other.tryTake(CHUNK_BYTES * needed);
        }
        return reservation != null;
    }

    public long size() {
        return size;
    }

    public void append(byte[] bytes, int from, int length) {
        int done = 0;
        while (done < length) {
            if (size < heapBytesMax) {
                int count = (int) Math.min(length - done, heapBytesMax - size);
                appendToFirst(bytes, from + done, count);
                done += count;
            } else {
                int at = offsetInChunk(size);
                int count = Math.min(length - done, CHUNK_BYTES - at);
                MemorySegment.copy(
                        bytes, from + done, chunkFor(size), ValueLayout.JAVA_BYTE, at, count);
                done += count;
                size += count;
            }
        }
    }

    private void appendToFirst(byte[] bytes, int from, int length) {
        int end = (int) size + length;
        if (end > first.length) {
            first = Arrays.copyOf(first, Math.min(heapBytesMax, Math.max(end, 2 * first.length)));
        }
        System.arraycopy(bytes, from, first, (int) size, length);
        size = end;
    }

    public byte at(long position) {
        return position < heapBytesMax
                ? first[(int) position]
                : chunkAt(position).get(ValueLayout.JAVA_BYTE, offsetInChunk(position));
    }

    public void copy(long from, byte[] to, int at, int length) {
        int done = 0;
        while (done < length) {
            long position = from + done;
            int count;
            if (position < heapBytesMax) {
                count = (int) Math.min(length - done, heapBytesMax - position);
                System.arraycopy(first, (int) position, to, at + done, count);
            } else {
                int offset = offsetInChunk(position);
                count = Math.min(length - done, CHUNK_BYTES - offset);
                MemorySegment.copy(
                        chunkAt(position), ValueLayout.JAVA_BYTE, offset, to, at + done, count);
            }
            done += count;
        }
    }

    public byte[] toArray() {
        byte[] all = new byte[Math.toIntExact(size)];
        copy(0, all, 0, all.length);
        return all;
    }

    /** Reads the bytes from the start, without copying them all to the heap. */
    public InputStream stream() {
        return new InputStream() {
            private long position;

            @Override
            public int read() {
                return position < size ? at(position++) & 0xff : -1;
            }

            @Override
            public int read(byte[] to, int from, int length) {
                int count = (int) Math.min(length, size - position);
                copy(position, to, from, count);
                position += count;
                return count == 0 && length > 0 ? -1 : count;
            }
        };
    }

    public void writeTo(OutputStream out) throws IOException {
        byte[] part = new byte[(int) Math.min(size, FIRST_BYTES)];
        for (long at = 0; at < size; at += part.length) {
            int length = (int) Math.min(part.length, size - at);
            copy(at, part, 0, length);
            out.write(part, 0, length);
        }
    }

    /** Truncates the content and keeps the memory. */
    public void truncate(long newSize) {
        size = newSize;
    }

    /** Releases the unused part of the reservation, once all bytes are appended. */
    public void trim() {
        if (reservation != null) {
            reservation.adjust(CHUNK_BYTES * (long) chunks.size());
        }
    }

    @Override
    public void close() {
        chunks.forEach(source::release);
        chunks.clear();
        size = 0;
        release();
    }

    private void release() {
        if (reservation != null) {
            reservation.close();
            reservation = null;
        }
    }

    private MemorySegment chunkAt(long position) {
        return chunks.get(chunkIndex(position)).bytes();
    }

    private MemorySegment chunkFor(long position) {
        if (chunkIndex(position) == chunks.size()) {
            count(CHUNK_BYTES * (chunks.size() + 1L));
            chunks.add(source.take());
        }
        return chunkAt(position);
    }

    private void count(long bytes) {
        if (reservation == null) {
            reservation = budget.forceTake(bytes);
        } else if (reservation.bytes() < bytes) {
            reservation.adjust(bytes);
        }
    }

    private long chunksBeyondFirst(long bytes) {
        return Math.ceilDiv(Math.max(0, bytes - heapBytesMax), CHUNK_BYTES);
    }

    private int chunkIndex(long position) {
        return Math.toIntExact((position - heapBytesMax) / CHUNK_BYTES);
    }

    private int offsetInChunk(long position) {
        return (int) ((position - heapBytesMax) % CHUNK_BYTES);
    }
}
