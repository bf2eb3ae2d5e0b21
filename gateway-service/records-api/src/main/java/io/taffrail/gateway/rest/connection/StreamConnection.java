package io.taffrail.gateway.rest.connection;

import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.IncompleteResponseException;
import io.taffrail.gateway.tomcat.ChunkedOutput;
import io.taffrail.gateway.tomcat.RawConnection;
import io.taffrail.gateway.tomcat.RawConnection.Next;
import io.taffrail.gateway.tomcat.RequestConnection;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection of a streaming response. Tomcat retains 165 kB per request until the response is
 * complete, so this class takes over the connection after the headers, as for a WebSocket.
 */
public final class StreamConnection implements RawConnection.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(StreamConnection.class);

    /** The response body. */
    public interface Body {
        /**
         * Starts writing, and returns without waiting for the end.
         *
         * @return completes when everything is written, or exceptionally with the reason why the
         *     body is incomplete
         */
        CompletableFuture<Void> start(OutputStream out);

        /** The client has disconnected. Called on any thread. */
        void stop();

        /**
         * The client has half-closed the connection, and may still be reading. Called on any
         * thread.
         */
        default void inputEnded() {}

        /**
         * The client has accepted nothing for minutes, but may still be reading its buffers.
         *
         * @throws IOException to end the response
         */
        void stalled() throws IOException;

        /**
         * Sends the whole body while the request's thread waits.
         *
         * @throws IOException if the client has disconnected
         */
        default void send(OutputStream out) throws IOException {
            CompletableFuture<Void> sent = start(out);
            var ended = new CountDownLatch(1);
            var _ = sent.whenComplete((_, _) -> ended.countDown());
            try {
                while (!ended.await(1, TimeUnit.SECONDS)) {
                    if (RequestConnection.isClosed()) {
                        stop();
                    }
                }
                sent.join();
            } catch (InterruptedException e) {
                stop();
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            } catch (CompletionException e) {
                if (e.getCause() instanceof IncompleteResponseException incomplete) {
                    throw incomplete;
                }
                throw new IOException(e.getCause());
            }
        }
    }

    private final RawConnection connection;
    private final Body body;
    private final ChunkedOutput output;

    private StreamConnection(RawConnection connection, Body body, boolean isChunked) {
        this.connection = connection;
        this.body = body;
        this.output = new ChunkedOutput(connection, isChunked, body::stalled);
    }

    /**
     * Sends the response headers, and then the body once Tomcat has released the request.
     *
     * @param slot released when the body has ended
     */
    static void respond(HttpCall call, Body body, HttpStreams.Slot slot) throws IOException {
        boolean isChunked = call.request().getProtocol().equals("HTTP/1.1");
        call.response().setHeader("Connection", "close");
        if (isChunked) {
            call.response().setHeader("Transfer-Encoding", "chunked");
        }
        try {
            call.response().flushBuffer();
        } catch (IOException e) {
            slot.close();
            throw e;
        }
        RawConnection.takeOver(connection -> {
            var stream = new StreamConnection(connection, body, isChunked);
            stream.send(slot);
            return stream;
        });
    }

    /** An HTTP/2 connection carries many responses, so it cannot be taken over. */
    static boolean isPossible(HttpCall call) {
        return call.request().getProtocol().startsWith("HTTP/1.");
    }

    private void send(HttpStreams.Slot slot) {
        start().whenCompleteAsync(
                        (_, failure) -> {
                            try {
                                if (failure == null) {
                                    output.close();
                                }
                            } catch (IOException e) {
                                // The client has disconnected, so the failure cannot be reported.
                            } finally {
                                connection.close();
                                slot.close();
                            }
                        },
                        // Writing the last chunk may block, and a group member's body completes on
                        // the shared loop.
                        Thread::startVirtualThread);
    }

    private CompletableFuture<Void> start() {
        try {
            return body.start(output);
        } catch (RuntimeException e) {
            LOG.error("a stream failed", e);
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Discards any input. A client that half-closes the connection may still be reading, so only a
     * write shows whether it is connected.
     */
    @Override
    public Next readable() {
        try {
            while (connection.read() != null) {
                // The request has no body.
            }
            return Next.READ;
        } catch (EOFException e) {
            body.inputEnded();
            return Next.PAUSE;
        } catch (IOException e) {
            return Next.CLOSE;
        }
    }

    @Override
    public Next writable() {
        output.wake();
        return Next.READ;
    }

    @Override
    public void closed() {
        output.wake();
        body.stop();
    }
}
