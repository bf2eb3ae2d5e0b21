package io.taffrail.copy.kafka;

import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.wire.QueueKey;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.jspecify.annotations.Nullable;

/** Decodes the records in which groups and queues store their progress. */
public final class Positions {

    private static final short OFFSET_TYPE_MAX = 1;
    private static final int QUEUE_STATE_VERSION_MAX = 1;

    public record OffsetKey(String group, String topic, int partition) {}

    /**
     * @param topicId null if the commit does not name it
     */
    public record Offset(long offset, String metadata, @Nullable UUID topicId) {}

    private Positions() {}

    /** Null for the other records of the offsets topic. */
    public static @Nullable OffsetKey offsetKey(ByteBuffer bytes) {
        if (bytes.getShort() > OFFSET_TYPE_MAX) {
            return null;
        }
        var key = new OffsetCommitKey(new ByteBufferAccessor(bytes), (short) 0);
        return new OffsetKey(key.group(), key.topic(), key.partition());
    }

    public static Offset offset(ByteBuffer bytes) {
        short version = bytes.getShort();
        var value = new OffsetCommitValue(new ByteBufferAccessor(bytes), version);
        return new Offset(
                value.offset(),
                value.metadata(),
                value.topicId().equals(Uuid.ZERO_UUID) ? null : WireIds.java(value.topicId()));
    }

    /** See docs/formats/share-group-state.md. */
    public static QueueKey queueKey(ByteBuffer bytes) {
        var in = new FieldReader(bytes);
        requireVersion(in.u8(), 0);
        return QueueKey.read(in);
    }

    /** The state in a record's value. The four numbers before it order the changes. */
    public static byte[] queueState(ByteBuffer bytes) {
        var in = new FieldReader(bytes);
        for (int i = 0; i < 4; i++) {
            in.number();
        }
        return in.bytes();
    }

    /** No record from this offset on is finished. */
    public static long frontier(byte[] snapshot) {
        return atFrontier(snapshot).number();
    }

    /** How many records were accepted, dead-lettered or discarded. */
    public static long finishedRecords(byte[] snapshot) {
        FieldReader in = atFrontier(snapshot);
        in.number();
        in.list(() -> List.of(in.number(), in.number()));
        return in.number() + in.number() + in.number();
    }

    static FieldReader atFrontier(byte[] snapshot) {
        var in = new FieldReader(ByteBuffer.wrap(snapshot));
        requireVersion(in.u8(), QUEUE_STATE_VERSION_MAX);
        in.number();
        return in;
    }

    /**
     * A copied log has new leader epochs. A queue would take that for a truncation.
     *
     * @param endOffset the end of the copy, from which on no record may count as finished
     */
    public static byte[] withoutEpochs(byte[] snapshot, long endOffset) {
        ByteBuffer bytes = ByteBuffer.wrap(snapshot);
        var in = new FieldReader(bytes);
        var out = new FieldWriter();
        int version = in.u8();
        requireVersion(version, QUEUE_STATE_VERSION_MAX);
        out.u8(version);
        out.number(in.number());
        out.number(Math.min(in.number(), endOffset));
        in.list(() -> List.of(in.number(), in.number()));
        out.number(0);
        byte[] head = out.toBytes();
        return ByteBuffer.allocate(head.length + bytes.remaining()).put(head).put(bytes).array();
    }

    private static void requireVersion(int version, int versionMax) {
        if (version > versionMax) {
            throw new CopyException(
                    "Queue state of version %d is not supported. Upgrade Taffrail.", version);
        }
    }
}
