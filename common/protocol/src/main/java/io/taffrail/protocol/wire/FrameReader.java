package io.taffrail.protocol.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the byte stream into frames. The length is checked before any memory is taken, and memory is
 * taken as bytes arrive, never on the word of a length alone: a peer that announces 100 MB and
 * sends nothing costs {@value #FIRST_CHUNK_BYTES} bytes.
 */
public final class FrameReader extends ChannelInboundHandlerAdapter {

    private static final int LENGTH_BYTES = 4;
    private static final int FIRST_CHUNK_BYTES = 16 * 1024;

    /** Told of frames that hold memory while the rest of them is on its way. On the event loop. */
    public interface LargeFrames {

        LargeFrames UNOBSERVED =
                new LargeFrames() {
                    @Override
                    public void onBegun(int frameBytes) {}

                    @Override
                    public void onMore() {}

                    @Override
                    public void onEnded() {}
                };

        /** More than a few kilobytes of it are there, and not all. */
        void onBegun(int frameBytes);

        void onMore();

        /** All of it is there, or never will be. */
        void onEnded();
    }

    private final LargeFrames largeFrames;

    private int frameBytesMin;
    private int frameBytesMax;

    private int lengthBytesRead;
    private int length;
    private boolean isLarge;
    private @Nullable ByteBuf frame;

    /**
     * @param frameBytesMin the smallest frame that can mean anything
     * @param frameBytesMax the largest frame that is taken
     */
    public FrameReader(int frameBytesMin, int frameBytesMax) {
        this(frameBytesMin, frameBytesMax, LargeFrames.UNOBSERVED);
    }

    public FrameReader(int frameBytesMin, int frameBytesMax, LargeFrames largeFrames) {
        this.frameBytesMin = frameBytesMin;
        this.frameBytesMax = frameBytesMax;
        this.largeFrames = largeFrames;
    }

    /** Sets other bounds, for frames that begin from now on. On the event loop. */
    public void bound(int bytesMin, int bytesMax) {
        frameBytesMin = bytesMin;
        frameBytesMax = bytesMax;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf in = (ByteBuf) message;
        try {
            while (in.isReadable()) {
                readSome(context, in);
            }
        } finally {
            in.release();
        }
    }

    private void readSome(ChannelHandlerContext context, ByteBuf in) {
        while (lengthBytesRead < LENGTH_BYTES && in.isReadable()) {
            length = (length << 8) | in.readUnsignedByte();
            lengthBytesRead++;
        }
        if (lengthBytesRead < LENGTH_BYTES) {
            return;
        }
        if (length < frameBytesMin || length > frameBytesMax) {
            in.skipBytes(in.readableBytes());
            if (Encryption.isSeenIn(length)) {
                throw new MalformedFrame(
                        "the peer uses TLS, but this connection is plaintext: set the same security protocol on both"
                                + " sides");
            }
            throw new MalformedFrame(
                    "frame size "
                            + length
                            + " is outside the range "
                            + frameBytesMin
                            + " to "
                            + frameBytesMax
                            + " bytes");
        }
        ByteBuf current = frame;
        if (current == null) {
            int firstBytes = Math.min(length, Math.max(FIRST_CHUNK_BYTES, in.readableBytes()));
            current = context.alloc().directBuffer(firstBytes, length);
            frame = current;
        }
        int takeBytes = Math.min(in.readableBytes(), length - current.writerIndex());
        if (current.writableBytes() < takeBytes) {
            // Doubling keeps the copying linear while memory follows what has really arrived.
            long wantedBytes = Math.max(2L * current.capacity(), current.writerIndex() + takeBytes);
            current.capacity((int) Math.min(length, wantedBytes));
        }
        current.writeBytes(in, takeBytes);
        if (current.writerIndex() == length) {
            frame = null;
            lengthBytesRead = 0;
            length = 0;
            endLarge();
            context.fireChannelRead(current);
        } else if (isLarge) {
            largeFrames.onMore();
        } else if (current.writerIndex() > FIRST_CHUNK_BYTES) {
            isLarge = true;
            largeFrames.onBegun(length);
        }
    }

    private void endLarge() {
        if (isLarge) {
            isLarge = false;
            largeFrames.onEnded();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        releasePartialFrame();
        context.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        releasePartialFrame();
    }

    private void releasePartialFrame() {
        endLarge();
        if (frame != null) {
            frame.release();
            frame = null;
        }
    }
}
