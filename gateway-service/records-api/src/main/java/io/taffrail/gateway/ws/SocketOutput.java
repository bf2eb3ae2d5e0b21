package io.taffrail.gateway.ws;

import java.io.IOException;

/**
 * The output to the client. Writing blocks while the client does not read, and fails when it has
 * not read for too long.
 */
public interface SocketOutput {

    void write(byte[] bytes, int from, int length) throws IOException;

    void flush() throws IOException;

    /**
     * Writes without waiting.
     *
     * @return how many bytes were taken: fewer when the client does not read them now
     */
    default int offer(byte[] bytes, int from, int length) throws IOException {
        write(bytes, from, length);
        flush();
        return length;
    }

    /** Whether all bytes that were taken have been passed to the system. */
    default boolean isDrained() {
        return true;
    }

    /** Has {@link Socket#drain} called when the client reads again. */
    default void awaitRoom() {}

    /** Ends the connection at once; any thread may call, more than once. */
    void disconnect();
}
