package io.taffrail.gateway.ws;

import java.io.IOException;

/** The connection to the client. No method blocks. */
public interface SocketOutput {

    /**
     * @return the number of bytes accepted, which is lower if the client is not reading
     */
    int offer(byte[] bytes, int from, int length) throws IOException;

    /** Whether all accepted bytes have been passed to the operating system. */
    default boolean isDrained() {
        return true;
    }

    /** Arranges for {@link Socket#drain} to be called when the connection is writable again. */
    default void awaitWritable() {}

    /** Resumes reading input after {@link Socket#mayRead} returned false. */
    default void resumeInput() {}

    /** Closes the connection immediately. Thread-safe and idempotent. */
    void disconnect();
}
