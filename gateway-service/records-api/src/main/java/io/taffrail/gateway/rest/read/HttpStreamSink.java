package io.taffrail.gateway.rest.read;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.ReceiptWindow;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.stream.EncodedRecords;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.RecordSink;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.Subscription;
import io.taffrail.kernel.fault.Rejection;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sends a subscription's records in an HTTP response, as NDJSON or server-sent events. Records are
 * buffered up to a limit and written when the subscription holds none, because a write blocks while
 * the client is not reading.
 */
final class HttpStreamSink implements RecordSink {

    private static final int HEARTBEAT_SECONDS = 15;
    private static final byte[] LINE_HEARTBEAT = {'\n'};
    private static final byte[] EVENT_HEARTBEAT = ":hb\n\n".getBytes(StandardCharsets.US_ASCII);

    private static final int WAITING_BYTES_MAX = 64 * 1024;
    private static final int IDLE_WAITING_BYTES = 1024;

    /** Output beyond this size goes to the spool, so that a stalled client uses little heap. */
    private static final int UNSPOOLED_BYTES_MAX = 4 * 1024;

    private final OutputStream out;
    private final Spool.Queue spooled;
    private final boolean isEvents;
    private final @Nullable Receipts receipts;
    private JsonBytes waiting = new JsonBytes(IDLE_WAITING_BYTES);
    private int idleSeconds;

    /** What a stream with {@code ack=manual} needs to give each record a receipt. */
    record Receipts(Receipt.StreamId stream, List<String> topics, ReceiptWindow window) {}

    /**
     * @param receipts if present, events have no ids, because the group's offsets are the only
     *     position
     */
    HttpStreamSink(OutputStream out, boolean isEvents, Spool spool, @Nullable Receipts receipts) {
        this.receipts = receipts;
        this.spooled = spool.newQueue();
        this.out = out;
        this.isEvents = isEvents;
    }

    @Override
    public boolean hasRoom() throws IOException {
        try {
            spooled.writeTo(this::write, UNSPOOLED_BYTES_MAX);
        } catch (IOException | RuntimeException e) {
            spooled.discard();
            throw e;
        }
        out.write(waiting.array(), 0, waiting.size());
        waiting.clear();
        return true;
    }

    @Override
    public int records(
            FetchedChunk chunk, EncodedRecords records, int from, int to, Subscription resume)
            throws IOException {
        if (spooled.size() >= WAITING_BYTES_MAX) {
            return from;
        }
        idleSeconds = 0;
        if (receipts != null) {
            addWithReceipts(receipts, chunk, records, from, to);
            return to;
        }
        if (!isEvents) {
            add(records.bytes(), records.start(from), records.length(from, to));
            return to;
        }
        // Each event carries the whole position, since the browser remembers only the last id.
        var ids = new EventIds(resume.resumeToken(), chunk.partition());
        for (int i = from; i < to; i++) {
            // With many partitions, the ids are far larger than the records.
            if (spooled.size() >= WAITING_BYTES_MAX) {
                return i;
            }
            long next = i + 1 < to ? chunk.offset(i + 1) : ids.ownNextOffset();
            byte[] id = ids.line(next);
            add(id, 0, id.length);
            add(records.bytes(), records.start(i), records.length(i, i + 1));
        }
        return to;
    }

    /** Inserts the field before the closing brace of each record, whose bytes all streams share. */
    private void addWithReceipts(
            Receipts of, FetchedChunk chunk, EncodedRecords records, int from, int to)
            throws IOException {
        TopicPartition partition = chunk.partition();
        String prefix =
                Receipt.prefix(
                        of.stream(), of.topics().indexOf(partition.topic()), partition.partition());
        String end = objectEnd();
        for (int i = from; i < to; i++) {
            add(records.bytes(), records.start(i), records.length(i, i + 1) - end.length());
            Receipt.append(
                    waiting.ascii(",\"receipt\":\""), prefix, chunk.offset(i), of.window().next());
            waiting.raw((byte) '"').ascii(end);
        }
    }

    @Override
    public void whenRead(Runnable task) {
        if (receipts == null) {
            task.run();
        } else {
            receipts.window().whenRead(task);
        }
    }

    private void add(byte[] bytes, int from, int length) throws IOException {
        if (waiting.size() + length <= UNSPOOLED_BYTES_MAX) {
            waiting.raw(bytes, from, length);
        } else {
            spooled.append(waiting.array(), 0, waiting.size());
            waiting.clear();
            spooled.append(bytes, from, length);
        }
    }

    private int write(byte[] bytes, int from, int length) throws IOException {
        out.write(bytes, from, length);
        return length;
    }

    @Override
    public void moved(Subscription resume) throws IOException {
        if (isEvents && receipts == null) {
            waiting.ascii("id: " + resume.resumeToken() + "\nevent: moved\ndata: {}\n\n");
            flush();
        }
    }

    @Override
    public void caughtUp() throws IOException {
        if (isEvents) {
            waiting.ascii("event: caught_up\ndata: {}\n\n");
            flush();
        }
    }

    @Override
    public void skipped(TopicPartition partition, long count) throws IOException {
        notice(
                "skipped",
                new JsonBytes(64)
                        .ascii(",\"topic\":")
                        .string(partition.topic())
                        .ascii(",\"partition\":")
                        .number(partition.partition())
                        .ascii(",\"count\":")
                        .number(count));
    }

    @Override
    public void reset(TopicPartition partition, long fromOffset, long toOffset) throws IOException {
        reset("out_of_range", partition, fromOffset, toOffset);
    }

    @Override
    public void recreated(TopicPartition partition, long fromOffset, long toOffset)
            throws IOException {
        reset("topic_recreated", partition, fromOffset, toOffset);
    }

    /**
     * Lets a client resume if it is disconnected before its next record. Sent with the next flush.
     */
    void position(ResumeToken position) {
        if (isEvents && receipts == null) {
            waiting.ascii("id: " + position + "\n\n");
        }
    }

    /** Sent with the next flush. */
    void reconnectDelay() {
        if (isEvents) {
            waiting.raw(RecordStream.RECONNECT);
        }
    }

    /** Reports a change of the assignment. Sent with the next flush. */
    void partitions(String type, Set<TopicPartition> partitions) {
        var fields = new JsonBytes(128);
        PartitionList.append(fields, partitions);
        if (receipts != null) {
            Receipt.append(
                    fields.ascii(",\"keep_alive\":\""),
                    Receipt.prefix(receipts.stream(), 0, 0),
                    0,
                    Receipt.KEEP_ALIVE);
            fields.raw((byte) '"');
        }
        addNotice(type, fields);
    }

    @Override
    public void restarted(TopicPartition partition, Subscription resume) throws IOException {
        position(resume.resumeToken());
        flush();
    }

    private void reset(String reason, TopicPartition partition, long fromOffset, long toOffset)
            throws IOException {
        notice(
                "reset",
                new JsonBytes(96)
                        .ascii(",\"reason\":")
                        .string(reason)
                        .ascii(",\"topic\":")
                        .string(partition.topic())
                        .ascii(",\"partition\":")
                        .number(partition.partition())
                        .ascii(",\"from\":")
                        .number(fromOffset)
                        .ascii(",\"to\":")
                        .number(toOffset));
    }

    @Override
    public void rejected(Rejection rejection) throws IOException {
        var fields = new JsonBytes(128).ascii(",\"error\":");
        Problem.of(rejection).appendError(fields);
        notice("error", fields);
    }

    @Override
    public void tooSlow() throws IOException {
        notice(
                "error",
                new JsonBytes(96)
                        .ascii(",\"error\":{\"error_code\":410,\"message\":")
                        .string("the client is reading too slowly and requested on_slow=close")
                        .raw((byte) '}'));
    }

    @Override
    public void flush() throws IOException {
        var _ = hasRoom();
        out.flush();
        if (waiting.array().length > IDLE_WAITING_BYTES) {
            waiting = new JsonBytes(IDLE_WAITING_BYTES);
        }
    }

    @Override
    public void idle() throws IOException {
        idleSeconds++;
        if (idleSeconds >= HEARTBEAT_SECONDS) {
            idleSeconds = 0;
            waiting.raw(isEvents ? EVENT_HEARTBEAT : LINE_HEARTBEAT);
            flush();
        }
    }

    @Override
    public boolean sendsHeartbeats() {
        return true;
    }

    private void notice(String type, JsonBytes fields) throws IOException {
        addNotice(type, fields);
        flush();
    }

    private void addNotice(String type, JsonBytes fields) {
        if (isEvents) {
            waiting.ascii("event: ").ascii(type).ascii("\ndata: ");
        }
        waiting.ascii("{\"type\":\"").ascii(type).raw((byte) '"');
        waiting.raw(fields.array(), 0, fields.size()).ascii(objectEnd());
    }

    private String objectEnd() {
        return isEvents ? "}\n\n" : "}\n";
    }
}
