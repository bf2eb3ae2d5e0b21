package io.taffrail.schema.format;

import com.google.protobuf.Descriptors.Descriptor;
import java.nio.ByteBuffer;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Provides the {@link TypeDescription} of each decoded record. For Protobuf, it describes the
 * record's own message type, which its JSON does not always reveal. Not thread-safe.
 */
public final class RecordTypes {

    /** Enough for the indexes of the most deeply nested message. */
    private static final int INDEX_BYTES_MAX = 512;

    /** By schema, or by message type. */
    private final Map<Object, String> known = new IdentityHashMap<>();

    /**
     * Records of the same type get the same instance.
     *
     * @param payload the bytes after the schema id of a record that the schema has decoded
     */
    public String of(ParsedSchema schema, ByteBuffer payload) {
        if (!(schema.codec() instanceof ProtoCodec codec)) {
            return known.computeIfAbsent(schema, _ -> TypeDescription.of(schema));
        }
        byte[] start = new byte[Math.min(payload.remaining(), INDEX_BYTES_MAX)];
        payload.get(payload.position(), start);
        Descriptor message = codec.typeOf(start);
        return known.computeIfAbsent(message, _ -> TypeDescription.of(message));
    }
}
