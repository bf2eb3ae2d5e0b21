package io.taffrail.gateway.schedule;

import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.ScheduledRecord;
import org.jspecify.annotations.Nullable;

/**
 * A pending record with its content.
 *
 * @param record null if it describes no delivery
 * @param error why it cannot be delivered, as far as that is known
 */
public record Loaded(
        Entry entry, byte[] id, @Nullable ScheduledRecord record, @Nullable String error) {

    public long sizeBytes() {
        return id.length
                + (record == null
                        ? 0
                        : BatchWriter.sizeOfSingle(record.key(), record.value(), record.headers()));
    }
}
