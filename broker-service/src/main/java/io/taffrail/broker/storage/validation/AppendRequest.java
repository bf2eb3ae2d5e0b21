package io.taffrail.broker.storage.validation;

import io.taffrail.kernel.runtime.WorkTimer;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One producer's batch.
 *
 * @param batches the bytes between position and limit, big-endian. They are changed in place (base
 *     offset, leader epoch, perhaps timestamps) and must stay untouched until the append returns
 * @param sender equal for all that comes over one connection; null where that is not known
 * @param timer for the batch's validation and recompression
 */
public record AppendRequest(
        ByteBuffer batches, AppendOrigin origin, @Nullable Object sender, WorkTimer timer) {

    private static final Object UNKNOWN_SENDER = "unknown";

    public AppendRequest(ByteBuffer batches, AppendOrigin origin) {
        this(batches, origin, null);
    }

    public AppendRequest(ByteBuffer batches, AppendOrigin origin, @Nullable Object sender) {
        this(batches, origin, sender, WorkTimer.NONE);
    }

    /**
     * Equal for batches that must stay in their order: those of a producer, and those of a
     * connection where they name none.
     */
    public Object line() {
        if (batches.remaining() >= BatchHeader.SIZE_BYTES) {
            var header = new BatchHeader().wrap(batches, batches.position());
            if (header.hasProducerId()) {
                return header.producerId();
            }
        }
        return sender == null ? UNKNOWN_SENDER : sender;
    }
}
