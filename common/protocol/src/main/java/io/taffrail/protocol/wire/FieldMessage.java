package io.taffrail.protocol.wire;

import io.taffrail.kernel.fault.Invariant;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * A Taffrail message with a single version: an immutable record, whose {@link RecordFields} extend
 * to the end of the frame. The order of its components is therefore its format.
 */
interface FieldMessage extends ApiMessage {

    static <T extends FieldMessage> T read(Readable in, Class<T> type) {
        var fields = new FieldReader(ByteBuffer.wrap(rest(in)));
        T message = RecordFields.read(fields, type);
        fields.end();
        return message;
    }

    /** Reads all remaining bytes, which {@link BoundedAccessor} reports only in parts. */
    private static byte[] rest(Readable in) {
        byte[] bytes = in.readArray(in.remaining());
        while (in.remaining() > 0) {
            byte[] more = in.readArray(in.remaining());
            int length = bytes.length;
            bytes = Arrays.copyOf(bytes, length + more.length);
            System.arraycopy(more, 0, bytes, length, more.length);
        }
        return bytes;
    }

    @Override
    default void addSize(
            MessageSizeAccumulator size, ObjectSerializationCache cache, short version) {
        var out = new FieldWriter();
        RecordFields.write(out, this);
        byte[] bytes = out.toBytes();
        cache.cacheSerializedValue(this, bytes);
        size.addBytes(bytes.length);
    }

    @Override
    default void write(Writable out, ObjectSerializationCache cache, short version) {
        out.writeByteArray(cache.getSerializedValue(this));
    }

    /** Kafka's interface requires this method. Messages are only read through their {@link Api}. */
    @Override
    default void read(Readable in, short version) {
        Invariant.check(false, "%s is immutable, but was read in place", getClass());
    }

    @Override
    default short apiKey() {
        return ApiCatalog.keyOf(getClass());
    }

    @Override
    default short lowestSupportedVersion() {
        return 0;
    }

    @Override
    default short highestSupportedVersion() {
        return 0;
    }

    @Override
    default List<RawTaggedField> unknownTaggedFields() {
        return List.of();
    }

    @Override
    default Message duplicate() {
        return this;
    }
}
