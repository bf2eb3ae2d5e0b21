package io.taffrail.protocol.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.wire.FrameReader;
import java.util.concurrent.RejectedExecutionException;

/**
 * Reserves memory for a large response while it arrives. Every connection to every broker can bring
 * a whole batch at the same time. Owned by the connection's event loop.
 */
final class ResponseGate extends ChannelInboundHandlerAdapter implements FrameReader.Gate {

    private static final int LARGE_BYTES = 2 << 20;

    private final Channel channel;
    private final SharedPool pool;
    private boolean isWaiting;
    private int reservedBytes;

    private ResponseGate(Channel channel, SharedPool pool) {
        this.channel = channel;
        this.pool = pool;
    }

    /** Adds the handlers that split the channel's input into frames. */
    static void install(Channel channel, SharedPool pool, int frameBytesMin, int frameBytesMax) {
        var gate = new ResponseGate(channel, pool);
        channel.pipeline().addLast(new FrameReader(frameBytesMin, frameBytesMax, gate), gate);
    }

    @Override
    public boolean admits(int frameBytes, short apiKey) {
        if (frameBytes > LARGE_BYTES && reservedBytes == 0 && !isWaiting) {
            if (pool.reserve(frameBytes, () -> onGranted(frameBytes))) {
                reservedBytes = frameBytes;
            } else {
                isWaiting = true;
                channel.config().setAutoRead(false);
            }
        }
        return !isWaiting;
    }

    private void onGranted(int bytes) {
        try {
            channel.eventLoop().execute(() -> resume(bytes));
        } catch (RejectedExecutionException stopped) {
            pool.release(bytes);
        }
    }

    private void resume(int bytes) {
        if (!channel.isActive()) {
            pool.release(bytes);
            return;
        }
        isWaiting = false;
        reservedBytes = bytes;
        channel.config().setAutoRead(true);
        channel.pipeline().get(FrameReader.class).resume();
    }

    @Override
    public ByteBuf allocate(ByteBufAllocator allocator, int frameBytes, int capacityBytes) {
        return ON_HEAP.allocate(allocator, frameBytes, capacityBytes);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
        context.fireChannelRead(frame);
        release();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        release();
    }

    private void release() {
        if (reservedBytes > 0) {
            pool.release(reservedBytes);
            reservedBytes = 0;
        }
    }
}
