package io.taffrail.gateway.tomcat;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * The buffers between Tomcat and a connection. Tomcat's own are there for as long as the connection
 * is, 16 kB for each, which is most of what an idle WebSocket costs. These are allocated for the
 * first byte, and released when the connection is idle.
 */
public final class ReleasableBuffers extends SocketBufferHandler {

    private final SparseBuffer input;
    private final SparseBuffer output;

    public ReleasableBuffers(int inputBytes, int outputBytes) {
        super(0, 0, false);
        this.input = new SparseBuffer(inputBytes);
        this.output = new SparseBuffer(outputBytes);
    }

    /** Sends what waits, blocking while the client does not read, and releases the memory. */
    public static void flush(SocketWrapperBase<?> connection) throws IOException {
        if (!isFlushed(connection)) {
            connection.flush(true);
        }
        if (connection.getSocketBufferHandler() instanceof ReleasableBuffers buffers) {
            buffers.output.release();
        }
    }

    /** Whether nothing waits; with TLS the channel keeps what the system did not take. */
    public static boolean isFlushed(SocketWrapperBase<?> connection) {
        return !connection.hasDataToWrite()
                && (!(connection.getSocket() instanceof NioChannel channel)
                        || channel.getOutboundRemaining() == 0);
    }

    /** Releases the memory for input. Called by the thread that reads. */
    public void releaseInput() {
        input.release();
    }

    /** Releases the memory for output. Called by the thread that writes. */
    public void releaseOutput() {
        output.release();
    }

    @Override
    public void configureReadBufferForWrite() {
        input.fill();
    }

    @Override
    public void configureReadBufferForRead() {
        input.empty();
    }

    @Override
    public ByteBuffer getReadBuffer() {
        return input.memory();
    }

    @Override
    public boolean isReadBufferEmpty() {
        return input.isEmpty();
    }

    @Override
    public void unReadReadBuffer(ByteBuffer returnedData) {
        input.putBack(returnedData);
    }

    @Override
    public void configureWriteBufferForWrite() {
        output.fill();
    }

    @Override
    public void configureWriteBufferForRead() {
        output.empty();
    }

    @Override
    public ByteBuffer getWriteBuffer() {
        return output.memory();
    }

    @Override
    public boolean isWriteBufferWritable() {
        return output.isEmpty() || (output.isFilling() && output.memory().hasRemaining());
    }

    @Override
    public boolean isWriteBufferEmpty() {
        return output.isEmpty();
    }

    @Override
    public void reset() {
        input.clear();
        output.clear();
    }

    @Override
    public void expand(int newSize) {
        input.grow(newSize);
        output.grow(newSize);
    }

    @Override
    public void free() {
        // The garbage collector does it, since the memory is on the heap.
    }
}
