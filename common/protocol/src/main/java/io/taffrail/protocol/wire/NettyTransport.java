package io.taffrail.protocol.wire;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.AbstractEventExecutor;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.RejectedExecutionHandlers;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.kernel.runtime.WakeUps;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Selects the Netty transport: Linux's epoll where available, because it calls sendfile natively.
 */
public final class NettyTransport {

    /** How long a stream of tasks can delay timers and sockets. Netty's default is a second. */
    private static final long TASKS_MS_MAX = 5;

    private NettyTransport() {}

    public static EventLoopGroup group(int threads, String name) {
        return group(
                threads,
                name,
                Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    /** For pipes. Its loops park, which is cheaper than polling sockets. */
    public static EventLoopGroup pipeGroup(int threads, String name) {
        return group(threads, name, LocalIoHandler.newFactory());
    }

    private static EventLoopGroup group(int threads, String name, IoHandlerFactory handlers) {
        var isStopRequested = new AtomicBoolean();
        var group =
                new MultiThreadIoEventLoopGroup(
                        threads, new DefaultThreadFactory(name, true), handlers) {
                    @Override
                    protected IoEventLoop newChild(
                            Executor executor, IoHandlerFactory factory, Object... unused) {
                        return new SingleThreadIoEventLoop(
                                this,
                                executor,
                                factory,
                                Integer.MAX_VALUE,
                                RejectedExecutionHandlers.reject(),
                                TASKS_MS_MAX);
                    }

                    @Override
                    public Future<?> shutdownGracefully(
                            long quietPeriod, long timeout, TimeUnit unit) {
                        isStopRequested.set(true);
                        return super.shutdownGracefully(quietPeriod, timeout, unit);
                    }
                };
        // A loop that has failed accepts no more work, although its thread may wait forever.
        group.forEach(
                loop -> OwnProcess.requireThread(name, loop::isShuttingDown, isStopRequested::get));
        return group;
    }

    /** Queues the task. A loop that queues many wakes the network thread once for all of them. */
    public static void execute(EventExecutor executor, Runnable task) {
        if (executor instanceof AbstractEventExecutor loop && WakeUps.afterTask(loop)) {
            loop.lazyExecute(task);
        } else {
            executor.execute(task);
        }
    }

    public static Class<? extends ServerChannel> serverChannel() {
        return Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    public static Class<? extends SocketChannel> channel() {
        return Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /** The kernel's estimate, which only epoll provides. */
    public static OptionalLong roundTripUs(Channel channel) {
        return channel instanceof EpollSocketChannel socket && socket.isActive()
                ? OptionalLong.of(socket.tcpInfo().rtt())
                : OptionalLong.empty();
    }

    /** Ends the kernel's automatic sizing. Does nothing if the socket is closed. */
    public static void setReceiveBuffer(Channel channel, int bytes) {
        if (channel.isActive()) {
            channel.config().setOption(ChannelOption.SO_RCVBUF, bytes);
        }
    }

    /** Both methods throw a {@link RejectedExecutionException} once the loop has stopped. */
    public static TimedExecutor timed(EventExecutor loop) {
        return new TimedExecutor() {
            @Override
            public void execute(Runnable task) {
                loop.execute(task);
            }

            @Override
            public Loop.Timer schedule(long delayMs, Runnable task) {
                var timer = loop.schedule(task, delayMs, TimeUnit.MILLISECONDS);
                return () -> timer.cancel(false);
            }
        };
    }
}
