package io.taffrail.controller.quorum;

import java.util.List;
import java.util.function.Predicate;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOutboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelPromise;
import org.apache.ratis.thirdparty.io.netty.channel.PendingWriteQueue;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/**
 * A listening socket that accepts both TLS and plaintext, distinguished by the first byte. Later
 * handlers see plaintext in both cases.
 */
final class OptionalTlsListener extends NioServerSocketChannel {

    /** The first byte of a TLS connection. HTTP/2 begins with a letter. */
    private static final byte HANDSHAKE = 22;

    private final SslContext sslContext;
    private final Predicate<Channel> acceptsPlaintext;
    private final Runnable onNotice;

    /**
     * @param acceptsPlaintext whether to accept a plaintext connection
     * @param onNotice called for each of the {@link TransitionNotices} from an authenticated
     *     controller
     */
    OptionalTlsListener(
            SslContext sslContext, Predicate<Channel> acceptsPlaintext, Runnable onNotice) {
        this.onNotice = onNotice;
        this.sslContext = sslContext;
        this.acceptsPlaintext = acceptsPlaintext;
    }

    @Override
    protected int doReadMessages(List<Object> accepted) throws Exception {
        int before = accepted.size();
        int count = super.doReadMessages(accepted);
        for (Object each : accepted.subList(before, accepted.size())) {
            var deferredWrites = new DeferredWrites();
            ((Channel) each)
                    .pipeline()
                    .addLast(new TlsDetector(deferredWrites, false), deferredWrites);
        }
        return count;
    }

    private final class TlsDetector extends ByteToMessageDecoder {

        private final DeferredWrites deferredWrites;
        private final boolean isDecrypted;

        TlsDetector(DeferredWrites deferredWrites, boolean isDecrypted) {
            this.deferredWrites = deferredWrites;
            this.isDecrypted = isDecrypted;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            byte first = in.getByte(in.readerIndex());
            boolean isNotice = isDecrypted && first == TransitionNotices.NOTICE;
            if (isNotice) {
                onNotice.run();
            }
            if (!isDecrypted && first == HANDSHAKE) {
                context.pipeline()
                        .addAfter(context.name(), null, new TlsDetector(deferredWrites, true))
                        .addAfter(context.name(), null, sslContext.newHandler(context.alloc()));
            } else if (isNotice || (!isDecrypted && !acceptsPlaintext.test(context.channel()))) {
                in.skipBytes(in.readableBytes());
                context.close();
                return;
            } else {
                context.pipeline().remove(deferredWrites);
            }
            // Removing the decoder passes its buffered bytes to the next handler.
            context.pipeline().remove(this);
        }
    }

    /** Holds back the server's first writes until it is known whether the connection uses TLS. */
    private static final class DeferredWrites extends ChannelOutboundHandlerAdapter {

        private @Nullable PendingWriteQueue held;

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (held == null) {
                held = new PendingWriteQueue(context);
            }
            held.add(message, promise);
        }

        @Override
        public void flush(ChannelHandlerContext context) {
            // Nothing has been passed on yet, so there is nothing to flush.
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            if (held != null) {
                held.removeAndWriteAll();
                context.flush();
            }
        }
    }
}
