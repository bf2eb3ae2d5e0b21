package io.taffrail.protocol.client;

import io.taffrail.kernel.runtime.TimedExecutor;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/** Carries the requests of a {@link NodeClient}: over sockets, or in the memory of a simulation. */
public interface Transport extends AutoCloseable {

    /**
     * @return fails with {@link NodeUnavailable} if no response arrives. If none is expected, it
     *     completes with the request once that is written
     */
    CompletableFuture<ApiMessage> send(NodeRequest request);

    /** Closes the connections to that address, so that the next request resolves its name again. */
    default void disconnect(NodeAddress address) {}

    /** One of the threads that complete the responses. Its tasks must not block. */
    TimedExecutor eventLoop();

    /** The thread that is expected to complete the responses on that lane. */
    default TimedExecutor eventLoop(NodeAddress address, Lane lane) {
        return eventLoop();
    }

    @Override
    void close();
}
