package io.taffrail.gateway.ws;

import java.io.IOException;

/** The connection to the client. No method blocks. */
public interface SocketOutput {

    /**
     * @return how many bytes were taken: fewer when the client does not read them now
     */
    int offer(byte[] bytes, int from, int length) throws IOException;

    /** Whether all bytes that were taken have been passed to the system. */
    default boolean isDrained() {
        return true;
    }

    /** Has {@link Socket#drain} called when the client reads again. */
    default void awaitRoom() {}

    /** Reads input again, after {@link Socket#mayRead} returned false. */
    default void resumeInput() {}

    /** Ends the connection at once; any thread may call, more than once. */
    void disconnect();
}
