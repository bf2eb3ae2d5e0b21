package io.taffrail.copy;

import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.schema.RegistryEntry.IdsReserved;
import io.taffrail.schema.RegistryEntryCodec;
import io.taffrail.schema.RegistryEntryCodec.UnreadableEntry;
import io.taffrail.schema.RegistryImage;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The original cluster may have registered schemas after the last one that was copied. Clients and
 * records can still have their ids, so the new registry skips some.
 */
public final class SchemaIdMargin {

    public static final int IDS = 10_000;

    private RegistryImage registry = RegistryImage.EMPTY;

    /** Reads the next batches of the schemas topic. */
    public void add(ByteBuffer batches) {
        var header = new BatchHeader();
        for (int at = 0; header.wrapIfComplete(batches, at); at += header.sizeInBytes()) {
            FetchedBatches.forEachRecord(batches, header, this::apply);
        }
    }

    /** A batch that follows the copied schemas, and reserves the ids. */
    public ByteBuffer batchAt(long offset, long nowMs) {
        Map<String, Integer> lastIds = new TreeMap<>(registry.lastIds());
        lastIds.replaceAll((_, id) -> id > Integer.MAX_VALUE - 2 * IDS ? id : id + IDS);
        RegistryEntryCodec.Stored stored = RegistryEntryCodec.write(new IdsReserved(lastIds));
        var writer = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        writer.append(nowMs, stored.key(), stored.value(), List.of());
        ByteBuffer batch = writer.build();
        new BatchHeader().wrap(batch, 0).baseOffset(offset);
        return batch;
    }

    private void apply(BatchReader record) {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        try {
            registry =
                    registry.evolve(
                            RegistryEntryCodec.read(
                                    key == null ? new byte[0] : bytes(key),
                                    value == null ? null : bytes(value)));
        } catch (UnreadableEntry e) {
            // The registry skips it too.
        }
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}
