package io.taffrail.protocol.server;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.runtime.TimedExecutor;
import io.taffrail.protocol.wire.Api;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The connection of an {@link Exchange}: a socket, or a {@link MemoryConnection}. */
interface RequestSource extends ConnectionHandle {

    /** The caller's current permissions. */
    Access currentAccess();

    /** Whether the peer is another node. */
    boolean isInternal();

    /** Whether the peer's pattern subscriptions are known to leave out internal topics. */
    boolean skipsInternalTopics();

    void onDenied(Api api);

    InetSocketAddress peer();

    String listener();

    TimedExecutor executor();

    /** Runs the task on the event loop, or drops it if the listener has closed. */
    void onLoop(Runnable task);

    /** Schedules the task on the event loop, if the connection is still open. Any thread. */
    void schedule(Runnable task, long ms);

    long nanoTime();

    /** The earliest time at which any request read from now on can have been sent. */
    long sentAfterNs();

    List<Exchange> inFlight();

    /** Sends the responses that are ready. On the event loop. */
    void onResponseReady();

    /** On the event loop. */
    void pauseReading(long ms);

    boolean isShortOfResponseMemory();

    void onClose(Runnable action);

    /** Closes the connection and logs the reason. Any thread. */
    void reject(@Nullable String why);
}
