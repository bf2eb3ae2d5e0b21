package io.taffrail.protocol.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream into length-prefixed frames. A frame grows with the bytes that arrive, as far as
 * its {@link Gate} allows.
 */
public final class FrameReader extends ChannelInboundHandlerAdapter {

    private static final int LENGTH_BYTES = 4;
    private static final int KEY_BYTES = 2;

    /** Holds a request with one batch of the producer's default size. */
    private static final int FIRST_CHUNK_BYTES = 17 * 1024;

    private static final int PREALLOCATED_BYTES_MAX = 11 << 20;

    /** Decides when the next frame is read. Called on the event loop. */
    public interface Gate {

        Gate OPEN = (_, _) -> true;

        /** For responses, which outlive their frame: they are read straight into an array. */
        Gate ON_HEAP =
                new Gate() {
                    @Override
                    public boolean admits(int frameBytes, short apiKey) {
                        return true;
                    }

                    @Override
                    public ByteBuf allocate(
                            ByteBufAllocator allocator, int frameBytes, int capacityBytes) {
                        // Do not preallocate a very large frame: its size is invalid if the peer
                        // uses another protocol.
                        return frameBytes > PREALLOCATED_BYTES_MAX
                                ? Gate.super.allocate(allocator, frameBytes, capacityBytes)
                                : Unpooled.wrappedBuffer(new byte[frameBytes]).clear();
                    }
                };

        /**
         * @param apiKey the first two bytes of the frame
         * @return false to stop before this frame, until {@link #resume}
         */
        boolean admits(int frameBytes, short apiKey);

        /**
         * Called before input is added to the admitted frame.
         *
         * @param capacityBytes the size of the frame's buffer with that input
         * @param isComplete whether the frame ends with that input
         * @return false to stop until {@link #resume}
         */
        default boolean reserves(int capacityBytes, boolean isComplete) {
            return true;
        }

        /** A buffer for an admitted frame, which can grow to the frame's size. */
        default ByteBuf allocate(ByteBufAllocator allocator, int frameBytes, int capacityBytes) {
            return allocator.directBuffer(capacityBytes, frameBytes);
        }

        /**
         * Called when the reader has consumed all input that it can.
         *
         * @param bufferedBytes the memory of the input that waits behind the gate
         */
        default void onIdle(boolean isStopped, int bufferedBytes) {}
    }

    private final Gate gate;
    private final Deque<ByteBuf> input = new ArrayDeque<>(1);

    private int frameBytesMin;
    private int frameBytesMax;

    private @Nullable ChannelHandlerContext context;
    private int prefixBytesRead;
    private int length;
    private int key;
    private @Nullable ByteBuf frame;
    private boolean isAdmitted;
    private boolean isReading;
    private boolean isClosed;

    public FrameReader(int frameBytesMin, int frameBytesMax) {
        this(frameBytesMin, frameBytesMax, Gate.OPEN);
    }

    public FrameReader(int frameBytesMin, int frameBytesMax, Gate gate) {
        this.frameBytesMin = frameBytesMin;
        this.frameBytesMax = frameBytesMax;
        this.gate = gate;
    }

    /** Sets the size limits of the frames that begin from now on. On the event loop. */
    public void setSizeLimits(int bytesMin, int bytesMax) {
        frameBytesMin = bytesMin;
        frameBytesMax = bytesMax;
    }

    /** How many bytes of an admitted frame have not arrived yet; 0 between frames. */
    public int missingBytes() {
        return frame == null ? 0 : length - frame.writerIndex();
    }

    /** How many more bytes fit into the memory that the arriving frame has now. */
    public int writableBytes() {
        return frame == null ? 0 : frame.writableBytes();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void channelRead(ChannelHandlerContext unused, Object message) {
        input.add((ByteBuf) message);
        resume();
    }

    /** Continues with the input that was left at the gate. On the event loop. */
    public void resume() {
        ChannelHandlerContext ctx = context;
        if (isReading || ctx == null) {
            return;
        }
        isReading = true;
        boolean isStopped = false;
        try {
            do {
                ByteBuf in = input.isEmpty() ? Unpooled.EMPTY_BUFFER : input.element();
                isStopped = isClosed || !readSome(ctx, in);
                if (!input.isEmpty() && !in.isReadable()) {
                    input.remove().release();
                }
            } while (!isStopped && !input.isEmpty());
        } catch (MalformedFrame malformed) {
            isClosed = true;
            ctx.fireExceptionCaught(malformed);
        } finally {
            isReading = false;
        }
        if (isClosed) {
            discard();
        }
        int bufferedBytes = 0;
        for (ByteBuf each : input) {
            bufferedBytes += each.capacity();
        }
        gate.onIdle(isStopped, bufferedBytes);
    }

    /** Returns false if the gate is closed. */
    private boolean readSome(ChannelHandlerContext ctx, ByteBuf in) {
        if (!isAdmitted) {
            if (!readPrefix(in)) {
                return true;
            }
            if (!gate.admits(length, (short) key)) {
                return false;
            }
            isAdmitted = true;
        }
        ByteBuf current = frame;
        int presentBytes = current == null ? Math.min(KEY_BYTES, length) : current.writerIndex();
        int takeBytes = Math.min(in.readableBytes(), length - presentBytes);
        int arrivedBytes = presentBytes + takeBytes;
        int capacityBytes = current == null ? 0 : current.capacity();
        if (arrivedBytes > capacityBytes) {
            // Doubling keeps the copying linear while memory follows what has really arrived.
            long wantedBytes = Math.max(FIRST_CHUNK_BYTES, 2L * arrivedBytes);
            capacityBytes = (int) Math.min(length, wantedBytes);
        }
        if (!gate.reserves(capacityBytes, arrivedBytes == length)) {
            return false;
        }
        if (current == null) {
            current = gate.allocate(ctx.alloc(), length, capacityBytes);
            frame = current;
            for (int left = presentBytes; left > 0; left--) {
                current.writeByte(key >> (Byte.SIZE * (left - 1)));
            }
        } else if (capacityBytes > current.capacity()) {
            current.capacity(capacityBytes);
        }
        if (takeBytes > 0) {
            current.writeBytes(in, takeBytes);
        }
        if (current.writerIndex() == length) {
            frame = null;
            isAdmitted = false;
            prefixBytesRead = 0;
            length = 0;
            key = 0;
            ctx.fireChannelRead(current);
        }
        return true;
    }

    /** Returns whether the length and the API key are complete. */
    private boolean readPrefix(ByteBuf in) {
        while (prefixBytesRead < LENGTH_BYTES && in.isReadable()) {
            length = (length << Byte.SIZE) | in.readUnsignedByte();
            if (++prefixBytesRead == LENGTH_BYTES) {
                checkLength();
            }
        }
        if (prefixBytesRead < LENGTH_BYTES) {
            return false;
        }
        int prefixBytes = LENGTH_BYTES + Math.min(KEY_BYTES, length);
        while (prefixBytesRead < prefixBytes && in.isReadable()) {
            key = (key << Byte.SIZE) | in.readUnsignedByte();
            prefixBytesRead++;
        }
        return prefixBytesRead == prefixBytes;
    }

    private void checkLength() {
        if (length < frameBytesMin || length > frameBytesMax) {
            if (Encryption.looksLikeTls(length)) {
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
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        // The gate may still want the requests that arrived completely.
        resume();
        discard();
        ctx.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext unused) {
        discard();
    }

    private void discard() {
        isClosed = true;
        while (!input.isEmpty()) {
            input.remove().release();
        }
        if (frame != null) {
            frame.release();
            frame = null;
        }
    }
}
