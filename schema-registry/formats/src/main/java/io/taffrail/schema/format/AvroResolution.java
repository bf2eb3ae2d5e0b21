package io.taffrail.schema.format;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.jspecify.annotations.Nullable;

/** Converts data from one Avro schema to another by Avro's schema resolution. */
final class AvroResolution {

    /**
     * The fast reader loads the classes that a schema names, and does not keep the order of maps.
     */
    private static final GenericData DATA = new GenericData().setFastReaderEnabled(false);

    private AvroResolution() {}

    /**
     * Returns null if the reader cannot represent the data.
     *
     * @param data must be valid, because Avro allocates any length that it declares
     * @param from the start of the data, in both the input and the result
     */
    static byte @Nullable [] convert(Schema writer, Schema reader, byte[] data, int from) {
        try {
            byte[] input = withLength(writer, data, from);
            Object value =
                    new OrderedReader(writer, reader)
                            .read(null, DecoderFactory.get().binaryDecoder(input, null));
            var out = new ByteArrayOutputStream();
            out.write(data, 0, from);
            if (isWholeBytes(reader)) {
                var bytes = (ByteBuffer) value;
                out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
            } else {
                new GenericDatumWriter<>(reader, DATA)
                        .write(value, EncoderFactory.get().directBinaryEncoder(out, null));
            }
            return out.toByteArray();
        } catch (IOException | AvroRuntimeException e) {
            return null;
        }
    }

    /** See {@link AvroWholeBytes}. */
    private static boolean isWholeBytes(Schema schema) {
        return schema.getType() == Schema.Type.BYTES;
    }

    private static byte[] withLength(Schema writer, byte[] data, int from) throws IOException {
        var out = new ByteArrayOutputStream();
        if (isWholeBytes(writer)) {
            EncoderFactory.get().directBinaryEncoder(out, null).writeInt(data.length - from);
        }
        out.write(data, from, data.length - from);
        return out.toByteArray();
    }

    private static final class OrderedReader extends GenericDatumReader<Object> {
        OrderedReader(Schema writer, Schema reader) {
            super(writer, reader, DATA);
        }

        @Override
        protected Object newMap(@Nullable Object old, int size) {
            return new LinkedHashMap<>();
        }
    }
}
