package io.taffrail.protocol.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedInput;
import io.taffrail.kernel.memory.SharedPool;
import java.io.IOException;

/** A part of a segment as buffers, each read when the one before has left. */
final class FilePieces implements ChunkedInput<ByteBuf> {

    /** Several records of TLS, so that a system call is worth it. */
    private static final int PIECE_BYTES_MAX = 64 * 1024;

    /** One record of TLS, so that many slow readers hold little. */
    private static final int SHORT_PIECE_BYTES = 16 * 1024;

    private final SharedFileRegion region;
    private final SharedPool memory;
    private int sentBytes;
    private int heldBytes;

    /**
     * @param memory counts the latest piece, which may be waiting for the socket
     */
    FilePieces(SharedFileRegion region, SharedPool memory) {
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
        int pieceBytes = memory.isExhausted() ? SHORT_PIECE_BYTES : PIECE_BYTES_MAX;
        int wantedBytes = Math.min(pieceBytes, records.sizeInBytes() - sentBytes);
        hold(wantedBytes);
        ByteBuf piece = allocator.buffer(wantedBytes, wantedBytes);
        try {
            records.copyTo(piece, sentBytes, wantedBytes);
        } catch (IOException | RuntimeException failure) {
            piece.release();
            throw failure;
        }
        sentBytes += wantedBytes;
        return piece;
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
