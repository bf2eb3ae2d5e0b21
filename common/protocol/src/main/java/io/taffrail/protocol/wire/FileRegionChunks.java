package io.taffrail.protocol.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedInput;
import io.taffrail.kernel.memory.SharedPool;
import java.io.IOException;

/** A region of a segment as a sequence of chunks, each read after the previous one is sent. */
final class FileRegionChunks implements ChunkedInput<ByteBuf> {

    /** Several TLS records, to amortize the system call. */
    private static final int CHUNK_BYTES_MAX = 64 * 1024;

    /** One TLS record, so that many slow readers hold little memory. */
    private static final int SHORT_CHUNK_BYTES = 16 * 1024;

    private final SharedFileRegion region;
    private final SharedPool memory;
    private int sentBytes;
    private int heldBytes;

    /**
     * @param memory is charged for the latest chunk, which may be waiting for the socket
     */
    FileRegionChunks(SharedFileRegion region, SharedPool memory) {
        this.region = region;
        this.memory = memory;
    }

    @Override
    public boolean isEndOfInput() {
        return sentBytes >= region.records().sizeInBytes();
    }

    @Override
    public void close() {
        hold(0);
        region.release();
    }

    private void hold(int bytes) {
        memory.add(bytes - heldBytes);
        heldBytes = bytes;
    }

    @Override
    @Deprecated
    public ByteBuf readChunk(ChannelHandlerContext context) throws IOException {
        return readChunk(context.alloc());
    }

    @Override
    public ByteBuf readChunk(ByteBufAllocator allocator) throws IOException {
        RegionRecords records = region.records();
        int chunkBytes = memory.isExhausted() ? SHORT_CHUNK_BYTES : CHUNK_BYTES_MAX;
        int wantedBytes = Math.min(chunkBytes, records.sizeInBytes() - sentBytes);
        hold(wantedBytes);
        ByteBuf chunk = allocator.buffer(wantedBytes, wantedBytes);
        try {
            records.copyTo(chunk, sentBytes, wantedBytes);
        } catch (IOException | RuntimeException failure) {
            chunk.release();
            throw failure;
        }
        sentBytes += wantedBytes;
        return chunk;
    }

    @Override
    public long length() {
        return region.records().sizeInBytes();
    }

    @Override
    public long progress() {
        return sentBytes;
    }
}
