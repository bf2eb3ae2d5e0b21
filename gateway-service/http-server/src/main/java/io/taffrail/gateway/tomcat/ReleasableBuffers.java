package io.taffrail.gateway.tomcat;

import java.nio.ByteBuffer;
import org.apache.tomcat.util.net.SocketBufferHandler;

/**
 * The buffers between Tomcat and a connection. Tomcat's own buffers, 16 kB per connection, are held
 * for its whole life and are most of the cost of an idle WebSocket. These are allocated on first
 * use and released when the connection is idle.
 */
final class ReleasableBuffers extends SocketBufferHandler {

    private final SparseBuffer input;
    private final SparseBuffer output;

    ReleasableBuffers(int inputBytes, int outputBytes) {
        super(0, 0, false);
        this.input = new SparseBuffer(inputBytes);
        this.output = new SparseBuffer(outputBytes);
    }

    /** Releases the memory for input. Called by the thread that reads. */
    void releaseInput() {
        input.release();
    }

    /** Releases the memory for output. Called by the thread that writes. */
    void releaseOutput() {
        output.release();
    }

    @Override
    public void configureReadBufferForWrite() {
        input.fill();
    }

    @Override
    public void configureReadBufferForRead() {
        input.drain();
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
        output.drain();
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
        // The memory is on the heap, so the garbage collector frees it.
    }
}
