package io.taffrail.gateway.ws;

import io.micrometer.core.instrument.Counter;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.GroupOptions.Ack;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.stream.EncodedRecords;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.OnSlow;
import io.taffrail.gateway.stream.RecordSink;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.kernel.fault.Rejection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Sends a subscription's records on a socket: either as one frame per record, whose bytes all
 * sockets share, or as {@code records} frames that wrap a shared run of records.
 */
final class SocketSink implements RecordSink {

    private static final byte RECORDS = 1;
    private static final JsonBytes NO_TAIL = new JsonBytes(0);

    private final Socket socket;
    private final String id;
    private final boolean isOnlyPurpose;
    private final int number;
    private final Framing framing;
    private final OnSlow onSlow;
    private final Counter dropped;
    private final @Nullable Ack ack;
    private long ownRecords;

    // Guarded by this.
    private boolean isMuted;
    private boolean hasWarned;

    /**
     * @param isOnlyPurpose whether the socket was opened only for this subscription, and closes
     *     when it is rejected, so that the client does not wait forever
     * @param number the subscription's number in binary frames
     * @param ack null without a group
     * @param dropped counts the records that a slow reader skipped
     */
    SocketSink(
            Socket socket,
            String id,
            boolean isOnlyPurpose,
            int number,
            Framing framing,
            OnSlow onSlow,
            @Nullable Ack ack,
            Counter dropped) {
        this.ack = ack;
        this.onSlow = onSlow;
        this.isOnlyPurpose = isOnlyPurpose;
        this.number = number;
        this.socket = socket;
        this.id = id;
        this.framing = framing;
        this.dropped = dropped;
    }

    /** No frame of the subscription is sent after this returns. Thread-safe. */
    synchronized void mute() {
        isMuted = true;
    }

    synchronized void send(JsonBytes frame) throws IOException {
        if (!isMuted) {
            socket.send(frame);
        }
    }

    @Override
    public boolean hasRoom() {
        // Waiting for a pong must not make a fast client count as slow.
        return onSlow == OnSlow.BLOCK ? socket.isWritable(ownRecords) : socket.isWritable();
    }

    @Override
    public synchronized int records(
            FetchedChunk chunk, EncodedRecords records, int from, int to, Subscription resume)
            throws IOException {
        if (isMuted || !hasRoom()) {
            return from;
        }
        int start = records.start(from);
        int length = records.length(from, to);
        int end =
                switch (framing) {
                    case FRAME -> socket.offer(records, from, to);
                    case BATCHES -> {
                        JsonBytes head = binaryHead(chunk.partition());
                        var frame =
                                new WebSocketFrames.Parts(
                                        true, head, records.bytes(), start, length, NO_TAIL);
                        yield socket.offer(frame, to - from) ? to : from;
                    }
                    // Omit the comma after the last element.
                    case ELEMENT ->
                            socket.offer(
                                            elements(records.bytes(), start, length - 1, resume),
                                            to - from)
                                    ? to
                                    : from;
                    case LINE, EVENT ->
                            throw new IllegalStateException(
                                    framing + " is not supported on sockets");
                };
        if (end > from) {
            ownRecords = socket.sentRecords();
        }
        return end;
    }

    @Override
    public int recordsMax() {
        return framing == Framing.FRAME ? Integer.MAX_VALUE : socket.recordsPerFrame();
    }

    private WebSocketFrames.Parts elements(
            byte[] bytes, int start, int length, Subscription resume) {
        JsonBytes head = ServerFrames.begin("records", id).ascii(",\"records\":[");
        JsonBytes tail =
                new JsonBytes(64).ascii("],\"resume\":").string(resume.resumeToken().toString());
        tail.raw((byte) '}');
        return new WebSocketFrames.Parts(false, head, bytes, start, length, tail);
    }

    /** The header that precedes the batches; see docs/formats/websocket-binary.md. */
    private JsonBytes binaryHead(TopicPartition partition) {
        byte[] topic = partition.topic().getBytes(StandardCharsets.UTF_8);
        ByteBuffer bytes =
                ByteBuffer.allocate(1 + 2 + 2 + topic.length + 4)
                        .put(RECORDS)
                        .putShort((short) number)
                        .putShort((short) topic.length)
                        .put(topic)
                        .putInt(partition.partition());
        return new JsonBytes(bytes.capacity()).raw(bytes.array());
    }

    @Override
    public void moved(Subscription resume) throws IOException {
        send(
                ServerFrames.begin("records", id)
                        .ascii(",\"records\":[],\"resume\":")
                        .string(resume.resumeToken().toString())
                        .raw((byte) '}'));
    }

    @Override
    public void restarted(TopicPartition partition, Subscription resume) throws IOException {
        if (framing == Framing.ELEMENT) {
            moved(resume);
        }
    }

    @Override
    public void caughtUp() throws IOException {
        if (framing != Framing.FRAME) {
            send(ServerFrames.caughtUp(id));
        }
    }

    @Override
    public void skipped(TopicPartition partition, long count) throws IOException {
        dropped.increment(count);
        send(ServerFrames.skipped(id, partition, count));
    }

    @Override
    public void reset(TopicPartition partition, long fromOffset, long toOffset) throws IOException {
        send(ServerFrames.reset(id, "out_of_range", partition, fromOffset, toOffset));
    }

    @Override
    public void recreated(TopicPartition partition, long fromOffset, long toOffset)
            throws IOException {
        send(ServerFrames.reset(id, "topic_recreated", partition, fromOffset, toOffset));
    }

    @Override
    public void rejected(Rejection rejection) throws IOException {
        var problem = Problem.of(rejection);
        send(ServerFrames.error(id, problem));
        if (isOnlyPurpose) {
            int code = CloseCode.ofStatus(problem.status());
            socket.close(
                    code, code == CloseCode.UNAUTHENTICATED ? problem.detail() : problem.title());
        }
    }

    @Override
    public void tooSlow() {
        socket.close(CloseCode.SLOW_CONSUMER, "is reading too slowly and requested on_slow=close");
    }

    @Override
    public void flush() {
        // The socket writes each frame as soon as the connection is writable.
    }

    @Override
    public boolean needsFlush() {
        return false;
    }

    @Override
    public void whenRead(Runnable task) {
        if (ack == Ack.SENT) {
            socket.whenWritten(this, task);
        } else {
            socket.whenRead(this, task);
            warnIfWithoutPongs();
        }
    }

    /** Tells a member once that its records are not being committed. Thread-safe. */
    void warnIfWithoutPongs() {
        if (ack == Ack.AUTO && socket.isUnpaced()) {
            try {
                warnOnce();
            } catch (IOException e) {
                socket.disconnect();
            }
        }
    }

    private synchronized void warnOnce() throws IOException {
        if (!hasWarned) {
            hasWarned = true;
            send(ServerFrames.noPong(id));
        }
    }

    @Override
    public void idle() {
        // The socket's heartbeat covers all its subscriptions.
    }

    @Override
    public boolean sendsHeartbeats() {
        return false;
    }
}
