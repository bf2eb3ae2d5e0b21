package io.taffrail.protocol.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.taffrail.kernel.memory.NodeMemory;
import java.util.List;
import java.util.function.Supplier;

/**
 * TLS for a connection. Encrypted connections cannot use sendfile, so files are read through
 * memory, one chunk each time the socket has accepted the previous one.
 */
public final class Encryption {

    /**
     * The first byte of a TLS handshake. As the start of a Kafka frame, it would mean a length
     * above the limit.
     */
    private static final byte HANDSHAKE = 22;

    /** The first byte of a TLS alert, which a TLS peer sends for input that it cannot parse. */
    private static final byte ALERT = 21;

    /** Limits the wait for close_notify to be flushed to a peer that is not reading. */
    private static final long CLOSE_NOTIFY_TIMEOUT_MS = 500;

    /** Smaller than a chunk, so that the next chunk is read only when the previous one is sent. */
    private static final WriteBufferWaterMark ONE_CHUNK =
            new WriteBufferWaterMark(8 * 1024, 16 * 1024);

    private Encryption() {}

    /** The handlers that precede all others in the pipeline, in this order. */
    public static ChannelHandler[] handlers(SslHandler sslHandler) {
        sslHandler.setCloseNotifyFlushTimeoutMillis(CLOSE_NOTIFY_TIMEOUT_MS);
        return new ChannelHandler[] {sslHandler, new ChunkedWriteHandler(), new FileChunker()};
    }

    /** For a listener that accepts both TLS and plaintext: detects TLS from the first byte. */
    public static ChannelHandler detecting(Supplier<SslHandler> sslHandler) {
        return new TlsDetector(sslHandler);
    }

    /** Whether the bytes that were read as a frame length are the start of a TLS record. */
    static boolean looksLikeTls(int length) {
        int first = length >>> 24;
        return first == HANDSHAKE || first == ALERT;
    }

    /** Replaces file regions with chunks that can be encrypted. */
    private static final class FileChunker extends ChannelOutboundHandlerAdapter {

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (message instanceof SharedFileRegion region) {
                context.channel().config().setWriteBufferWaterMark(ONE_CHUNK);
                context.write(
                        new FileRegionChunks(
                                region,
                                NodeMemory.OF_PROCESS.pool(NodeMemory.Use.ENCRYPTED_RECORDS)),
                        promise);
            } else {
                context.write(message, promise);
            }
        }
    }

    private static final class TlsDetector extends ByteToMessageDecoder {

        private final Supplier<SslHandler> sslHandler;

        TlsDetector(Supplier<SslHandler> sslHandler) {
            this.sslHandler = sslHandler;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.getByte(in.readerIndex()) == HANDSHAKE) {
                for (ChannelHandler each : List.of(handlers(sslHandler.get())).reversed()) {
                    context.pipeline().addAfter(context.name(), null, each);
                }
            }
            // The bytes that were read are passed to the next handler.
            context.pipeline().remove(this);
        }
    }
}
