package io.taffrail.protocol.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection within a process. It behaves like a socket, so the same handlers run on
 * it. Both ends are owned by one event loop. Input is delivered in a task of its own, so a write
 * never calls the handlers of the other end.
 */
final class PipeChannel extends AbstractChannel {

    private static final ChannelMetadata METADATA = new ChannelMetadata(false);

    /** Like a socket's buffer. The rest stays with the writer, whose memory limits count it. */
    private static final int UNREAD_BYTES_MAX = 64 * 1024;

    private final ChannelConfig config = new DefaultChannelConfig(this);
    private final InetSocketAddress local;
    private final InetSocketAddress remote;
    private final boolean isAccepted;
    private final PipeChannel peer;
    private final Deque<ByteBuf> unread = new ArrayDeque<>();
    private final Runnable delivery = this::deliver;

    private volatile boolean isOpen = true;
    private volatile boolean isConnected;
    private int unreadBytes;
    private boolean isReadRequested;
    private boolean isDeliveryDue;
    private boolean hasInputEnded;
    private boolean isWriteBlocked;

    /** Creates the client's end, which is active after {@code connect}, and its {@link #peer}. */
    PipeChannel(InetSocketAddress client, InetSocketAddress listener) {
        this(client, listener, null);
    }

    private PipeChannel(
            InetSocketAddress local, InetSocketAddress remote, @Nullable PipeChannel client) {
        super(null);
        this.local = local;
        this.remote = remote;
        this.isAccepted = client != null;
        this.isConnected = isAccepted;
        this.peer = client == null ? new PipeChannel(remote, local, this) : client;
    }

    PipeChannel peer() {
        return peer;
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer output) throws IOException {
        for (Object part = output.current(); part != null; part = output.current()) {
            if (!peer.isOpen) {
                throw new IOException("the peer has closed the connection");
            }
            int roomBytes = UNREAD_BYTES_MAX - peer.unreadBytes;
            if (roomBytes == 0) {
                isWriteBlocked = true;
                return;
            }
            long sentBytes = output.currentProgress();
            long leftBytes = sizeOf(part) - sentBytes;
            int bytes = (int) Math.min(roomBytes, leftBytes);
            if (bytes > 0) {
                peer.receive(read(part, (int) sentBytes, bytes));
                output.progress(bytes);
            }
            if (bytes == leftBytes) {
                output.remove();
            }
        }
    }

    private static long sizeOf(Object part) {
        return part instanceof ByteBuf buffer
                ? buffer.readableBytes()
                : ((SharedFileRegion) part).count();
    }

    private ByteBuf read(Object part, int skippedBytes, int bytes) throws IOException {
        if (part instanceof ByteBuf buffer) {
            return buffer.retainedSlice(buffer.readerIndex() + skippedBytes, bytes);
        }
        ByteBuf chunk = alloc().directBuffer(bytes, bytes);
        try {
            ((SharedFileRegion) part).records().copyTo(chunk, skippedBytes, bytes);
        } catch (IOException | RuntimeException failure) {
            chunk.release();
            throw failure;
        }
        return chunk;
    }

    private void receive(ByteBuf bytes) {
        unread.add(bytes);
        unreadBytes += bytes.readableBytes();
        deliverLater();
    }

    @Override
    protected void doBeginRead() {
        isReadRequested = true;
        if (!unread.isEmpty() || !peer.isOpen) {
            deliverLater();
        }
    }

    private void deliverLater() {
        if (!isDeliveryDue && isRegistered()) {
            isDeliveryDue = true;
            eventLoop().execute(delivery);
        }
    }

    /**
     * After a disconnect it delivers all remaining input, even if reading is paused, like epoll.
     */
    private void deliver() {
        isDeliveryDue = false;
        boolean hasRead = false;
        while (!unread.isEmpty() && (isReadRequested || config.isAutoRead() || !peer.isOpen)) {
            ByteBuf bytes = unread.remove();
            unreadBytes -= bytes.readableBytes();
            isReadRequested = false;
            hasRead = true;
            pipeline().fireChannelRead(bytes);
        }
        if (hasRead) {
            pipeline().fireChannelReadComplete();
            peer.resumeWriting();
        }
        if (!peer.isOpen && isOpen && !hasInputEnded && unread.isEmpty()) {
            hasInputEnded = true;
            resumeWriting();
            if (isAccepted) {
                pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
            } else {
                close();
            }
        }
    }

    private void resumeWriting() {
        if (isWriteBlocked) {
            isWriteBlocked = false;
            ((PipeUnsafe) unsafe()).writeFlushed();
        }
    }

    @Override
    protected void doClose() {
        isOpen = false;
        while (!unread.isEmpty()) {
            unread.remove().release();
        }
        if (peer.isOpen) {
            peer.deliverLater();
        }
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress address) {
        throw new IllegalStateException("a pipe has its addresses from the start");
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new PipeUnsafe();
    }

    private final class PipeUnsafe extends AbstractUnsafe {
        @Override
        public void connect(SocketAddress to, SocketAddress from, ChannelPromise connected) {
            if (ensureOpen(connected)) {
                isConnected = true;
                connected.trySuccess();
                pipeline().fireChannelActive();
            }
        }

        void writeFlushed() {
            flush0();
        }
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected SocketAddress localAddress0() {
        return local;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return remote;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public boolean isActive() {
        return isOpen && isConnected;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }
}
