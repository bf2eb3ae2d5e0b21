package io.taffrail.protocol.wire;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * What a worker has locked. A tagged field in the response to a {@link WorkerSession}.
 *
 * @param isExclusive it holds a last attempt, or is finishing its records in order to receive one
 * @param isSilent a lock has expired, and the worker has sent no command since that delivery
 * @param isPassedOver its latest fetch left a last attempt for another worker
 */
public record HeldLocks(int records, boolean isExclusive, boolean isSilent, boolean isPassedOver) {

    public static final HeldLocks NOTHING = new HeldLocks(0, false, false, false);

    private static final int SIZE_BYTES = 5;

    /**
     * How many more records the worker can receive. None during a last attempt or while it is
     * unresponsive, so that a poison record or a hung worker does not use up the delivery attempts
     * of other records.
     */
    public int room(int limit) {
        return isExclusive || isSilent || records >= limit ? 0 : limit - records;
    }

    public HeldLocks plus(HeldLocks other) {
        return new HeldLocks(
                records + other.records,
                isExclusive || other.isExclusive,
                isSilent || other.isSilent,
                isPassedOver || other.isPassedOver);
    }

    public void addTo(ShareFetchResponseData response) {
        int flags = (isExclusive ? 1 : 0) | (isSilent ? 2 : 0) | (isPassedOver ? 4 : 0);
        byte[] bytes = ByteBuffer.allocate(SIZE_BYTES).put((byte) flags).putInt(records).array();
        response.unknownTaggedFields().add(new RawTaggedField(WorkerSession.TAG, bytes));
    }

    /** Null if the fetch had no session. */
    public static @Nullable HeldLocks of(ShareFetchResponseData response) {
        for (RawTaggedField field : response.unknownTaggedFields()) {
            if (field.tag() == WorkerSession.TAG && field.size() == SIZE_BYTES) {
                ByteBuffer in = ByteBuffer.wrap(field.data());
                int flags = in.get();
                return new HeldLocks(
                        in.getInt(), (flags & 1) != 0, (flags & 2) != 0, (flags & 4) != 0);
            }
        }
        return null;
    }
}
