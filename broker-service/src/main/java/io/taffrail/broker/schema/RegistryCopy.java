package io.taffrail.broker.schema;

import io.taffrail.broker.schema.SchemaLog.Bounds;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.schema.RegistryEntryCodec;
import io.taffrail.schema.RegistryEntryCodec.UnreadableEntry;
import io.taffrail.schema.RegistryImage;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registry's state, as far as its topic has been read.
 *
 * @param topicId the ID of the registry's topic
 * @param nextOffset the next offset to read
 */
record RegistryCopy(UUID topicId, long nextOffset, RegistryImage image) {

    static final RegistryCopy NOTHING = new RegistryCopy(new UUID(0, 0), 0, RegistryImage.EMPTY);

    private static final Logger LOG = LoggerFactory.getLogger(RegistryCopy.class);
    private static final int RECORD_BYTES_MAX = 64 << 20;
    private static final long DECOMPRESSED_BYTES_MAX = 256L << 20;

    /** The state to continue from: this one, or an empty one if the log no longer matches it. */
    RegistryCopy within(Optional<Bounds> found) {
        if (found.isEmpty()) {
            return NOTHING;
        }
        Bounds bounds = found.get();
        boolean isOfThisLog =
                topicId.equals(bounds.topicId())
                        && nextOffset >= bounds.startOffset()
                        && nextOffset <= bounds.endOffset();
        return isOfThisLog
                ? this
                : new RegistryCopy(bounds.topicId(), bounds.startOffset(), RegistryImage.EMPTY);
    }

    /** Applies the next batches. An incomplete last batch is left for the next read. */
    RegistryCopy with(ByteBuffer batches) throws CorruptBatchException {
        RegistryImage next = image;
        long end = nextOffset;
        var header = new BatchHeader();
        try (var reader = new BatchReader(RECORD_BYTES_MAX, DECOMPRESSED_BYTES_MAX)) {
            int at = batches.position();
            while (batches.limit() - at >= BatchHeader.SIZE_BYTES) {
                int sizeBytes = header.wrap(batches, at).sizeInBytes();
                if (sizeBytes > batches.limit() - at) {
                    break;
                }
                reader.open(batches, at);
                while (!header.isControl() && reader.next()) {
                    if (reader.offset() >= nextOffset) {
                        next = evolve(next, reader);
                    }
                }
                end = Math.max(end, header.nextOffset());
                at += sizeBytes;
            }
        }
        return new RegistryCopy(topicId, end, next);
    }

    private static RegistryImage evolve(RegistryImage image, BatchReader record) {
        byte[] key = bytes(record.key());
        if (key == null) {
            return image;
        }
        try {
            return image.evolve(RegistryEntryCodec.read(key, bytes(record.value())));
        } catch (UnreadableEntry | RuntimeException e) {
            // Any client may write to the topic, and an invalid entry must not stop a broker.
            LOG.warn(
                    "offset {} of {} is not a valid entry: {}",
                    record.offset(),
                    SchemaLog.TOPIC,
                    e + "");
            return image;
        }
    }

    private static byte @Nullable [] bytes(@Nullable ByteBuffer view) {
        if (view == null) {
            return null;
        }
        byte[] bytes = new byte[view.remaining()];
        view.get(bytes);
        return bytes;
    }
}
