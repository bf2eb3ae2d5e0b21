package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.CommittedOffset;
import io.taffrail.gateway.coordinator.group.offsets.PendingOffset;
import io.taffrail.gateway.coordinator.group.offsets.PendingOffsetChanged;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.protocol.wire.EndedOffsets;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Records for the offsets of open transactions, which Kafka stores differently
 * (docs/formats/consumer-offsets.md). Kafka does not use this record type.
 */
final class OpenOffsetRecords {

    static final short TYPE = 20_000;
    private static final short VERSION = 0;
    private static final short VERSION_WITH_START = 1;
    private static final int PREFIX_BYTES_MAX = 12;

    private OpenOffsetRecords() {}

    static ByteBuffer key(PendingOffsetChanged entry) {
        var fields = new FieldWriter();
        fields.text(entry.groupId());
        fields.number(entry.producerId());
        fields.text(entry.partition().topic());
        fields.number(entry.partition().partition());
        byte[] bytes = fields.toBytes();
        return ByteBuffer.allocate(Short.BYTES + bytes.length).putShort(TYPE).put(bytes).flip();
    }

    static @Nullable ByteBuffer value(PendingOffsetChanged entry) {
        PendingOffset open = entry.value();
        if (open == null) {
            return null;
        }
        ByteBuffer offset = OffsetRecords.value(open.offset());
        boolean hasStart = open.startMs() >= 0;
        ByteBuffer value =
                ByteBuffer.allocate(PREFIX_BYTES_MAX + offset.remaining())
                        .putShort(hasStart ? VERSION_WITH_START : VERSION)
                        .putShort(open.producerEpoch());
        return (hasStart ? value.putLong(open.startMs()) : value).put(offset).flip();
    }

    /**
     * @param key positioned after its type
     */
    static @Nullable PendingOffsetChanged read(ByteBuffer key, @Nullable ByteBuffer value) {
        var fields = new FieldReader(key);
        String groupId = fields.text();
        long producerId = fields.number();
        var partition = new TopicPartition(fields.text(), fields.integer());
        if (value == null) {
            return new PendingOffsetChanged(groupId, producerId, partition, null);
        }
        short version = value.getShort();
        if (version != VERSION && version != VERSION_WITH_START) {
            return null;
        }
        short epoch = value.getShort();
        long startMs = version == VERSION ? EndedOffsets.UNKNOWN_START : value.getLong();
        CommittedOffset offset = OffsetRecords.offset(value);
        return new PendingOffsetChanged(
                groupId, producerId, partition, new PendingOffset(epoch, startMs, offset));
    }
}
