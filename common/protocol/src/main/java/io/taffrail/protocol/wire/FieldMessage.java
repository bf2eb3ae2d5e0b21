package io.taffrail.protocol.wire;

import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.jspecify.annotations.Nullable;

/**
 * A Taffrail message with a single version. Its fields, as {@link FieldWriter} writes them, extend
 * to the end of the frame. An outgoing message does not change, so it is encoded only once.
 */
abstract class FieldMessage implements ApiMessage {

    private final short apiKey;
    private byte @Nullable [] written;

    FieldMessage(short apiKey) {
        this.apiKey = apiKey;
    }

    abstract void write(FieldWriter out);

    abstract void read(FieldReader in);

    private byte[] bytes() {
        byte[] known = written;
        if (known == null) {
            var out = new FieldWriter();
            write(out);
            known = out.toBytes();
            written = known;
        }
        return known;
    }

    @Override
    public final short apiKey() {
        return apiKey;
    }

    @Override
    public final short lowestSupportedVersion() {
        return 0;
    }

    @Override
    public final short highestSupportedVersion() {
        return 0;
    }

    @Override
    public final void addSize(
            MessageSizeAccumulator size, ObjectSerializationCache cache, short version) {
        size.addBytes(bytes().length);
    }

    @Override
    public final void write(Writable out, ObjectSerializationCache cache, short version) {
        out.writeByteArray(bytes());
    }

    @Override
    public final void read(Readable in, short version) {
        written = null;
        var fields = new FieldReader(ByteBuffer.wrap(rest(in)));
        read(fields);
        fields.end();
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
    public final List<RawTaggedField> unknownTaggedFields() {
        return List.of();
    }
}
