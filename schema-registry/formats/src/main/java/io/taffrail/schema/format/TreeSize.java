package io.taffrail.schema.format;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/**
 * Estimates the heap size of a record as an object tree, before the tree is built. The libraries
 * for JSON Schema and Protobuf work only on whole trees.
 */
final class TreeSize {

    /** Shorter records cannot yield a large tree, so they are not scanned. */
    private static final int MEASURED_BYTES_MIN = 16 * 1024;

    private static final int CONTAINER_BYTES = 160;
    private static final int NAME_BYTES = 48;
    private static final int TEXT_BYTES = 64;
    private static final int NUMBER_BYTES = 24;
    private static final int MESSAGE_BYTES = 176;
    private static final int DEPTH_MAX = 100;

    private TreeSize() {}

    static long ofJson(byte[] json, int from, int to) {
        long bytes = 2L * (to - from);
        if (to - from < MEASURED_BYTES_MIN) {
            return bytes;
        }
        try (JsonParser parser =
                JsonStreams.FACTORY.createParser(
                        ObjectReadContext.empty(), json, from, to - from)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                bytes +=
                        switch (token) {
                            case START_OBJECT, START_ARRAY -> CONTAINER_BYTES;
                            case END_OBJECT, END_ARRAY -> 0;
                            case PROPERTY_NAME -> NAME_BYTES;
                            case VALUE_STRING -> TEXT_BYTES;
                            default -> NUMBER_BYTES;
                        };
            }
        }
        return bytes;
    }

    static long ofProtobuf(Descriptor type, TypeRegistry types, byte[] record, int from, int to)
            throws IOException {
        long bytes = 2L * (to - from);
        return to - from < MEASURED_BYTES_MIN
                ? bytes
                : bytes
                        + ofMessage(
                                type,
                                types,
                                CodedInputStream.newInstance(record, from, to - from),
                                0);
    }

    private static long ofMessage(
            Descriptor type, TypeRegistry types, CodedInputStream in, int depth)
            throws IOException {
        if (depth > DEPTH_MAX) {
            throw new IOException("the record is nested more than " + DEPTH_MAX + " levels deep");
        }
        long bytes = MESSAGE_BYTES + (long) Integer.BYTES * type.getOneofs().size();
        boolean isAny = ProtoReader.special(type).equals("Any");
        @Nullable String url = null;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            int wireType = WireFormat.getTagWireType(tag);
            FieldDescriptor field = type.findFieldByNumber(number);
            if (field == null || wireType != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int start = in.getTotalBytesRead();
                in.skipField(tag);
                bytes +=
                        wireType == WireFormat.WIRETYPE_START_GROUP
                                ? worst(in.getTotalBytesRead() - start)
                                : field == null ? CONTAINER_BYTES : NAME_BYTES;
            } else if (isAny && number == 1) {
                url = in.readString();
            } else {
                int length = in.readRawVarint32();
                Descriptor nested =
                        field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                                ? field.getMessageType()
                                : url == null
                                        ? null
                                        : types.find(url.substring(url.lastIndexOf('/') + 1));
                if (nested == null) {
                    in.skipRawBytes(length);
                    bytes += isAny && url == null ? worst(length) : ofValues(field, length);
                } else {
                    int outer = in.pushLimit(length);
                    bytes += ofMessage(nested, types, in, depth + 1);
                    in.popLimit(outer);
                }
            }
        }
        return bytes;
    }

    /** A string, or packed numbers. */
    private static long ofValues(FieldDescriptor field, int length) {
        int valueBytes =
                switch (field.getLiteType().getWireType()) {
                    case WireFormat.WIRETYPE_FIXED64 -> Long.BYTES;
                    case WireFormat.WIRETYPE_FIXED32 -> Integer.BYTES;
                    default -> 1;
                };
        return TEXT_BYTES + (field.isPackable() ? (long) NUMBER_BYTES * length / valueBytes : 0);
    }

    /** The worst case for bytes of an unknown type: every two bytes may be a message. */
    private static long worst(int length) {
        return MESSAGE_BYTES * (length / 2 + 1L);
    }
}
