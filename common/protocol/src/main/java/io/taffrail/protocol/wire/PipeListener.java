package io.taffrail.protocol.wire;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Connects the roles of a process to its listener without sockets. Both ends of such a pipe run on
 * one of the listener's event loops, so a request and its response each change threads once less.
 * Thread-safe.
 */
public final class PipeListener {

    private static final int PORT_MAX = 65_535;

    private final InetSocketAddress address;
    private final ChannelHandler server;
    private final EventLoopGroup group;
    private final List<EventLoop> loops;
    private final AtomicInteger connected = new AtomicInteger();

    /**
     * @param address the address at which a socket would reach the listener
     * @param group has that many threads, and carries no sockets, which busy pipes would delay
     * @param server initializes the listener's end of each pipe
     */
    public PipeListener(
            InetSocketAddress address, EventLoopGroup group, int threads, ChannelHandler server) {
        this.address = address;
        this.server = server;
        this.group = group;
        this.loops = Stream.generate(group::next).limit(threads).toList();
    }

    public List<EventLoop> loops() {
        return loops;
    }

    public boolean isOpen() {
        return !group.isShuttingDown();
    }

    /**
     * @param loop one of {@link #loops}
     * @param client initializes the client's end
     * @throws RejectedExecutionException if the listener has closed
     */
    public void connect(EventLoop loop, ChannelHandler client, ChannelFutureListener onDone) {
        loop.execute(() -> {
            var pipe = new PipeChannel(nextClientAddress(), address);
            pipe.pipeline().addLast(client);
            pipe.peer().pipeline().addLast(server);
            loop.register(pipe);
            loop.register(pipe.peer());
            pipe.connect(address).addListener(onDone);
        });
    }

    /** The host that a socket would have, for ACLs and quotas. The port numbers the pipes. */
    private InetSocketAddress nextClientAddress() {
        InetAddress target = address.getAddress();
        boolean isIpv4Loopback = target.isLoopbackAddress() && target.getAddress().length == 4;
        return new InetSocketAddress(
                isIpv4Loopback ? InetAddress.ofLiteral("127.0.0.1") : target,
                1 + Math.floorMod(connected.getAndIncrement(), PORT_MAX));
    }
}
