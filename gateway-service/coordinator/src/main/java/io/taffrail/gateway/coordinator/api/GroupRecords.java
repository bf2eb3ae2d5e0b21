package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.coordinator.CoordinatorRecordCodec;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.classic.ClassicEntry;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerEntry;
import io.taffrail.gateway.coordinator.group.offsets.OffsetCommitted;
import io.taffrail.gateway.coordinator.group.offsets.PendingOffsetChanged;
import io.taffrail.gateway.coordinator.group.share.ShareEntry;
import io.taffrail.gateway.coordinator.group.streams.StreamsEntry;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The records of {@code __consumer_offsets}, in Kafka's schemas: a key is its type (int16) and the
 * key message, and a value is its version (int16) and the value message. Offsets of open
 * transactions use a Taffrail-specific type. Types of other protocols are ignored.
 */
public final class GroupRecords implements CoordinatorRecordCodec<GroupEntry> {

    @Override
    public ByteBuffer key(GroupEntry entry) {
        return switch (entry) {
            case OffsetCommitted offset -> OffsetRecords.key(offset);
            case PendingOffsetChanged open -> OpenOffsetRecords.key(open);
            case ClassicEntry classic -> ClassicRecords.key(classic);
            case ConsumerEntry consumer -> ConsumerRecords.key(consumer);
            case ShareEntry share -> ShareRecords.key(share);
            case StreamsEntry streams -> StreamsRecords.key(streams);
            default -> throw new IllegalArgumentException("no record type for " + entry);
        };
    }

    @Override
    public @Nullable ByteBuffer value(GroupEntry entry) {
        return switch (entry) {
            case OffsetCommitted offset -> OffsetRecords.value(offset);
            case PendingOffsetChanged open -> OpenOffsetRecords.value(open);
            case ClassicEntry classic -> ClassicRecords.value(classic);
            case ConsumerEntry consumer -> ConsumerRecords.value(consumer);
            case ShareEntry share -> ShareRecords.value(share);
            case StreamsEntry streams -> StreamsRecords.value(streams);
            default -> throw new IllegalArgumentException("no record type for " + entry);
        };
    }

    @Override
    public @Nullable GroupEntry read(ByteBuffer key, @Nullable ByteBuffer value) {
        short type = key.getShort();
        return switch (type) {
            case OffsetRecords.OLD_TYPE, OffsetRecords.TYPE -> OffsetRecords.read(key, value);
            case OpenOffsetRecords.TYPE -> OpenOffsetRecords.read(key, value);
            case ShareRecords.MEMBER, ShareRecords.EPOCH, ShareRecords.TOPICS ->
                    ShareRecords.read(type, key, value);
            case ClassicRecords.TYPE -> ClassicRecords.read(key, value);
            default ->
                    ConsumerRecords.has(type)
                            ? ConsumerRecords.read(type, key, value)
                            : StreamsRecords.read(type, key, value);
        };
    }
}
