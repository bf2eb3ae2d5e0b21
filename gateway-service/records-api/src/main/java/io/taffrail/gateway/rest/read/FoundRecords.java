package io.taffrail.gateway.rest.read;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.search.MatchSink;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.RecordEncoder;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds encoded search results until they are written to the client. A small amount is on the heap,
 * and the rest off-heap. If no off-heap memory is available, results are written in small parts, so
 * that no search waits for another search's slow client.
 */
final class FoundRecords implements MatchSink {

    private static final int HELD_BYTES_MAX = 1024 * 1024;
    private static final int PART_BYTES = 32 * 1024;
    private static final int IDLE_PART_BYTES = 4 * 1024;

    private final Encoding encoding;
    private final KnownSchemas schemas;
    private final HeldBytes held;
    private final ResumeToken from;
    private JsonBytes part = new JsonBytes(IDLE_PART_BYTES);
    private @Nullable RecordEncoder encoder;
    private @Nullable EventIds ids;
    private boolean isReserved;
    private long heldPosition;
    private Spool.@Nullable Queue spooled;

    /**
     * @param from the start position of the search
     * @param schemas the schemas that the records may use
     * @param held must be empty; the caller closes it
     */
    FoundRecords(ResumeToken from, Encoding encoding, KnownSchemas schemas, HeldBytes held) {
        this.from = from;
        this.schemas = schemas;
        this.encoding = encoding;
        this.held = held;
    }

    @Override
    public void begin(TopicPartition partition, Map<TopicPartition, Long> positions) {
        encoder = new RecordEncoder(encoding, partition, schemas, part);
        ids =
                encoding.framing() == Framing.EVENT
                        ? new EventIds(from.at(positions), partition)
                        : null;
    }

    @Override
    public boolean add(BatchReader record) throws CorruptBatchException {
        if (encoder == null) {
            throw new IllegalStateException("a record arrived before its partition was announced");
        }
        if (ids != null) {
            part.raw(ids.line(record.offset() + 1));
        }
        encoder.encode(record);
        if (part.size() >= PART_BYTES) {
            isReserved = isReserved || held.tryReserve(HELD_BYTES_MAX);
            if (part.size() > HELD_BYTES_MAX) {
                // Move a large record off the heap before the next search runs.
                hold();
                part = new JsonBytes(IDLE_PART_BYTES);
                encoder = null;
                isReserved = true;
            } else if (isReserved) {
                hold();
            }
        }
        return !isFull();
    }

    private void hold() {
        held.append(part.array(), 0, part.size());
        part.clear();
    }

    /** The number of bytes not yet written to the client. */
    long size() {
        return held.size() + part.size();
    }

    /** Whether the buffered bytes must be written before more records are added. */
    boolean isFull() {
        return size() >= (isReserved ? HELD_BYTES_MAX : PART_BYTES);
    }

    /** The buffer for output other than records. */
    JsonBytes raw() {
        return part;
    }

    /** Writes everything but the last {@code omittedTailBytes} bytes, and clears the buffer. */
    void writeTo(OutputStream out, int omittedTailBytes) throws IOException {
        if (isReserved || part.size() > 2 * PART_BYTES) {
            hold();
            // The client may be slow, and a record may have been large.
            part = new JsonBytes(IDLE_PART_BYTES);
            encoder = null;
            held.truncate(Math.max(0, held.size() - omittedTailBytes));
            writeHeld(out);
            held.close();
            isReserved = false;
        } else {
            out.write(part.array(), 0, Math.max(0, part.size() - omittedTailBytes));
            part.clear();
        }
    }

    /**
     * Moves the unsent bytes to the spool, to free their memory. Called while {@link #writeTo} is
     * blocked on the client.
     */
    void moveTo(Spool spool) throws IOException {
        if (held.size() > 0) {
            Spool.Queue rest = spool.newQueue();
            spooled = rest;
            copyHeld(rest::append);
            held.close();
        }
    }

    private void writeHeld(OutputStream out) throws IOException {
        heldPosition = 0;
        try {
            copyHeld(out::write);
            if (spooled != null) {
                spooled.writeTo(
                        (bytes, from, length) -> {
                            out.write(bytes, from, length);
                            return length;
                        },
                        IDLE_PART_BYTES);
            }
        } finally {
            if (spooled != null) {
                spooled.discard();
                spooled = null;
            }
        }
    }

    private void copyHeld(Target target) throws IOException {
        byte[] bytes = new byte[(int) Math.min(held.size(), HeldBytes.FIRST_BYTES)];
        while (heldPosition < held.size()) {
            int length = (int) Math.min(bytes.length, held.size() - heldPosition);
            held.copy(heldPosition, bytes, 0, length);
            heldPosition += length;
            target.write(bytes, 0, length);
        }
    }

    @FunctionalInterface
    private interface Target {
        void write(byte[] bytes, int from, int length) throws IOException;
    }
}
