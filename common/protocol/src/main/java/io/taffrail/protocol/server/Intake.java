package io.taffrail.protocol.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.NodeMemory.Use;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.server.RequestParser.Parsed;
import io.taffrail.protocol.server.Reservations.Lease;
import io.taffrail.protocol.wire.FrameReader;
import io.taffrail.protocol.wire.MalformedFrame;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Reserves the memory of a connection's next request: its frame while that is read, and its heap
 * before it is handled. A request is admitted only when it can run, so a throttled or blocked
 * connection holds nothing but the input of its last read. Owned by the event loop.
 */
final class Intake implements FrameReader.Gate {

    /** The read size while stopped connections have exhausted the pool for socket buffers. */
    private static final int SHORT_READ_BYTES = 2 * 1024;

    /** One request may use this fraction of the heap, and then runs alone. */
    private static final int REQUEST_HEAP_DIVISOR = 4;

    /**
     * The unread input of disconnected clients may total this multiple of the pool for socket
     * buffers.
     */
    private static final int UNREAD_INPUT_FACTOR = 4;

    private final Connection connection;
    private final Channel channel;
    private final RequestParser parser;
    private final NodeMemory memory;
    private final FrameMemory frameMemory;
    private final Reservations heap;
    private final Runnable onResponseRoom = this::onResponseRoom;

    private @Nullable ByteBuf held;
    private boolean awaitsResponseRoom;
    private boolean isStopped;
    private boolean hasInputEnded;
    private int bufferedBytes;

    /** The memory of a request, until its response is written. */
    record Leases(Lease frame, Lease heap) {

        void release() {
            heap.release();
            // A pooled lease ends with the frame.
            if (frame.isOwn()) {
                frame.release();
            }
        }
    }

    Intake(Connection connection, Channel channel, RequestParser parser, NodeMemory memory) {
        this.connection = connection;
        this.channel = channel;
        this.parser = parser;
        this.memory = memory;
        this.frameMemory = new FrameMemory(memory, channel.eventLoop(), this::resume);
        this.heap = new Reservations(channel.eventLoop(), this::resume);
        channel.config().setRecvByteBufAllocator(new CappedReads(this::readBytesMax));
    }

    private int readBytesMax() {
        return memory.pool(Use.SOCKET_BUFFERS).isExhausted()
                ? Math.max(SHORT_READ_BYTES, connection.frames().writableBytes())
                : Integer.MAX_VALUE;
    }

    @Override
    public boolean admits(int frameBytes, short apiKey) {
        if (!channel.isActive()) {
            dropHeld();
        }
        // After the input has ended, other requests are read only to reach the writes behind them.
        boolean isSkipped = hasInputEnded && apiKey != ApiKeys.PRODUCE.id;
        boolean isTurn = isSkipped || !channel.isActive() || connection.isReadyFor(apiKey);
        if (held != null || !isTurn) {
            return false;
        }
        frameMemory.begin(frameBytes, apiKey, connection.isInternal());
        return true;
    }

    @Override
    public boolean reserves(int capacityBytes, boolean isComplete) {
        return frameMemory.reserve(capacityBytes, isComplete);
    }

    @Override
    public void onIdle(boolean isNowStopped, int nowBufferedBytes) {
        if (isStopped != isNowStopped) {
            isStopped = isNowStopped;
            channel.config().setAutoRead(!isStopped && !hasInputEnded);
        }
        memory.pool(Use.SOCKET_BUFFERS).add(nowBufferedBytes - bufferedBytes);
        bufferedBytes = nowBufferedBytes;
        if (frameMemory.arriving() != 0 || frameMemory.waitsForSlowRequests()) {
            connection.watchMemory();
        }
        if (hasInputEnded && !isStopped && held == null) {
            channel.close();
        }
    }

    /** The client has closed its side. The connection stays until its complete writes have run. */
    void onInputEnded() {
        hasInputEnded = true;
        connection.inFlight().forEach(Exchange::interrupt);
        SharedPool buffers = memory.pool(Use.SOCKET_BUFFERS);
        if (bufferedBytes > 0 && buffers.takenBytes() > UNREAD_INPUT_FACTOR * buffers.bytesMax()) {
            connection.reject(
                    "it disconnected before its requests had memory, and too many others have, too: %d bytes of requests are discarded"
                            .formatted(bufferedBytes));
        } else {
            connection.frames().resume();
        }
    }

    FrameMemory frameMemory() {
        return frameMemory;
    }

    /** The admitted frame is not a request, and was used or dropped. */
    void skip() {
        frameMemory.release();
    }

    /** The admitted frame is complete. */
    void accept(ByteBuf frame) {
        held = frame;
        dispatch(frame);
    }

    /** Retries after a change in whatever stopped this connection. */
    void resume() {
        ByteBuf frame = held;
        if (frame != null && !awaitsResponseRoom && !heap.isWaiting()) {
            dispatch(frame);
        }
        if (isStopped || hasInputEnded) {
            connection.frames().resume();
        }
    }

    /** The decoded request is dropped if it has to wait, and is decoded again afterwards. */
    private void dispatch(ByteBuf frame) {
        boolean isInternal = connection.isInternal();
        Parsed parsed;
        try {
            long heapBytesMax = memory.heapBytes() / REQUEST_HEAP_DIVISOR;
            parsed =
                    isInternal
                            ? parser.parse(frame)
                            : ResponseSizes.limited(
                                    parser.parse(frame, heapBytesMax), heapBytesMax);
        } catch (MalformedFrame malformed) {
            dropHeld();
            connection.reject(malformed.getMessage());
            return;
        }
        // A producer with acks=0 may disconnect right after sending. Any other client retries.
        boolean isWanted =
                (channel.isActive() && !hasInputEnded)
                        || parsed.request() instanceof ProduceRequestData produce
                                && produce.acks() == 0;
        if (!isWanted || connection.isClosing()) {
            dropHeld();
            if (parsed.request() instanceof ProduceRequestData) {
                connection.close();
            }
            return;
        }
        if (!isInternal && ResponseSizes.mayBeLarge(parsed) && !hasResponseRoom()) {
            return;
        }
        SharedPool pool = memory.pool(isInternal ? Use.INTERNAL_DECODED : Use.DECODED_REQUESTS);
        long responseBytes = isInternal ? 0 : ResponseSizes.reservedBytes(parsed, pool.bytesMax());
        Lease heapLease = heap.take(pool, parsed.heapBytes() + responseBytes);
        if (heapLease != null) {
            held = null;
            run(parsed, frame, new Leases(frameMemory.handOver(), heapLease));
        }
    }

    private void run(Parsed parsed, ByteBuf frame, Leases leases) {
        short key = parsed.api().key();
        if (key == ApiKeys.JOIN_GROUP.id || key == ApiKeys.SYNC_GROUP.id) {
            // These wait for the requests of other members. The coordinator counts their memory.
            leases.frame().release();
            leases.heap().release();
        }
        boolean isPooled = leases.frame().isPooled();
        connection.handle(
                parsed, isPooled ? new LeasedFrame(frame, leases.frame()) : frame, leases);
    }

    /** A response's size is not known in advance, so requests wait while the pool is full. */
    private boolean hasResponseRoom() {
        SharedPool pool = memory.pool(Use.RESPONSES);
        awaitsResponseRoom = pool.isExhausted() && !pool.reserve(0, onResponseRoom);
        if (awaitsResponseRoom) {
            heap.cancel();
        }
        return !awaitsResponseRoom;
    }

    private void onResponseRoom() {
        connection.schedule(
                () -> {
                    awaitsResponseRoom = false;
                    resume();
                },
                0);
    }

    private void dropHeld() {
        heap.cancel();
        if (awaitsResponseRoom) {
            awaitsResponseRoom = false;
            memory.pool(Use.RESPONSES).cancel(onResponseRoom);
        }
        if (held != null) {
            held.release();
            held = null;
            skip();
        }
    }

    /** The connection is closed. */
    void close() {
        dropHeld();
        skip();
        onIdle(isStopped, 0);
    }
}
