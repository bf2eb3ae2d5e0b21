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
 * Encrypts a connection (TLS). The system cannot send files itself then: their bytes pass through
 * memory, a piece whenever the socket has taken the last one.
 */
public final class Encryption {

    /** How TLS begins; a request of Kafka's would be longer than any that is taken. */
    private static final byte HANDSHAKE = 22;

    /** How TLS answers what it does not understand. */
    private static final byte ALERT = 21;

    /** A peer that does not read holds no one up for long. */
    private static final long FAREWELL_MS_MAX = 500;

    /** Below the size of a piece, so that the next one is read only when the last one has left. */
    private static final WriteBufferWaterMark ONE_PIECE =
            new WriteBufferWaterMark(8 * 1024, 16 * 1024);

    private Encryption() {}

    /** What goes before all other handlers of the connection, in this order. */
    public static ChannelHandler[] handlers(SslHandler encrypting) {
        encrypting.setCloseNotifyFlushTimeoutMillis(FAREWELL_MS_MAX);
        return new ChannelHandler[] {encrypting, new ChunkedWriteHandler(), new FilesInPieces()};
    }

    /** The same for a listener that takes both kinds of clients: the first byte tells. */
    public static ChannelHandler whereWanted(Supplier<SslHandler> encrypting) {
        return new FirstByte(encrypting);
    }

    /** Whether what was read as the length of a frame is how the other side encrypts. */
    static boolean isSeenIn(int length) {
        int first = length >>> 24;
        return first == HANDSHAKE || first == ALERT;
    }

    /** Replaces what the system would send by what can be read and encrypted. */
    private static final class FilesInPieces extends ChannelOutboundHandlerAdapter {

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (message instanceof SharedFileRegion region) {
                context.channel().config().setWriteBufferWaterMark(ONE_PIECE);
                context.write(
                        new FilePieces(
                                region,
                                NodeMemory.OF_PROCESS.pool(NodeMemory.Use.ENCRYPTED_RECORDS)),
                        promise);
            } else {
                context.write(message, promise);
            }
        }
    }

    private static final class FirstByte extends ByteToMessageDecoder {

        private final Supplier<SslHandler> encrypting;

        FirstByte(Supplier<SslHandler> encrypting) {
            this.encrypting = encrypting;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.getByte(in.readerIndex()) == HANDSHAKE) {
                for (ChannelHandler each : List.of(handlers(encrypting.get())).reversed()) {
                    context.pipeline().addAfter(context.name(), null, each);
                }
            }
            // What was read goes on to the next handler.
            context.pipeline().remove(this);
        }
    }
}
