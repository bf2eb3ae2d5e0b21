package io.taffrail.protocol.wire;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * The tagged field that assigns a {@link GatewayFetch} to a worker's share session. The response
 * has the worker's {@link HeldLocks}. A fetch without partitions only returns that.
 *
 * @param limit the number of records that the worker may hold at this broker, or {@link #UNLIMITED}
 * @param isBusyElsewhere whether it holds records at another broker
 * @param commands counts the worker's commands, which show that it is working
 */
public record WorkerSession(long id, Step step, int limit, boolean isBusyElsewhere, long commands) {

    /** For a worker whose deliveries cannot affect each other, because each is a request. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    static final int TAG = 10_001;

    private static final int SIZE_BYTES = 22;

    /** All except the first close the session. A constant's position is its code on the wire. */
    public enum Step {
        FETCH,
        /** The records stay locked until they are settled or expire. */
        KEEP,
        RELEASE,
        /** Releases the records without counting their deliveries. */
        RETURN
    }

    @SuppressWarnings("EnumOrdinal")
    public ShareFetchRequestData addTo(ShareFetchRequestData request) {
        ByteBuffer out = ByteBuffer.allocate(SIZE_BYTES);
        out.put((byte) step.ordinal()).putLong(id).putInt(limit);
        out.put((byte) (isBusyElsewhere ? 1 : 0)).putLong(commands);
        request.unknownTaggedFields().add(new RawTaggedField(TAG, out.array()));
        return request;
    }

    @SuppressWarnings("EnumOrdinal")
    public static @Nullable WorkerSession of(ShareFetchRequestData request) {
        for (RawTaggedField field : request.unknownTaggedFields()) {
            if (field.tag() == TAG
                    && field.size() == SIZE_BYTES
                    && Byte.toUnsignedInt(field.data()[0]) < Step.values().length) {
                ByteBuffer in = ByteBuffer.wrap(field.data());
                Step step = Step.values()[in.get()];
                return new WorkerSession(
                        in.getLong(), step, in.getInt(), in.get() != 0, in.getLong());
            }
        }
        return null;
    }
}
