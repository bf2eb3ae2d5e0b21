package io.taffrail.schema.format;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.UninitializedMessageException;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.core.JacksonException;

/**
 * Records of a Protobuf schema. Before the message stand the places of its type in the file, from
 * the outermost message inwards: how many, and each of them, as zigzag varints. A single 0 is the
 * first message.
 */
final class ProtoCodec implements RecordCodec {

    private static final int FIRST_MESSAGE = 0;

    private final List<Descriptor> messages;
    private final JsonFormat.Parser parser;
    private final JsonFormat.Printer printer;

    ProtoCodec(FileDescriptor file) {
        this.messages = file.getMessageTypes();
        TypeRegistry.Builder types = TypeRegistry.newBuilder().add(messages);
        file.getDependencies().forEach(each -> types.add(each.getMessageTypes()));
        TypeRegistry registry = types.build();
        this.parser = JsonFormat.parser().usingTypeRegistry(registry);
        this.printer =
                JsonFormat.printer()
                        .usingTypeRegistry(registry)
                        .alwaysPrintFieldsWithNoPresence()
                        .omittingInsignificantWhitespace();
    }

    /** A record of the first message in the file. */
    @Override
    public byte[] encode(byte[] json, int from, int to, int reservedBytes) throws Misfit {
        if (messages.isEmpty()) {
            throw new Misfit("the schema defines no message, so it cannot describe records");
        }
        try {
            // Protobuf's own parser takes much that is not JSON.
            JsonTrees.check(json, from, to);
        } catch (JacksonException e) {
            throw JsonStreams.misfit(e);
        }
        String text = new String(json, from, to - from, StandardCharsets.UTF_8);
        DynamicMessage.Builder message = DynamicMessage.newBuilder(messages.getFirst());
        try {
            parser.merge(text, message);
            return bytes(message.build(), reservedBytes);
        } catch (UninitializedMessageException e) {
            throw new Misfit("the record is missing " + String.join(", ", e.getMissingFields()));
        } catch (IOException e) {
            throw new ProtoFault(parser).find(messages.getFirst(), text, e);
        }
    }

    private static byte[] bytes(DynamicMessage message, int reservedBytes) throws IOException {
        int length = message.getSerializedSize();
        byte[] bytes = new byte[reservedBytes + 1 + length];
        bytes[reservedBytes] = FIRST_MESSAGE;
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, reservedBytes + 1, length);
        message.writeTo(out);
        out.flush();
        return bytes;
    }

    @Override
    public byte[] decode(byte[] record, int from, int to, Unions unions) throws Misfit {
        AvroInput indexes = new AvroInput(record, from, to, unions);
        DynamicMessage message;
        try {
            Descriptor type = type(indexes);
            message = message(type, record, indexes.position(), to);
        } catch (Unfit e) {
            message = withoutIndexes(record, from, to, e.misfit());
        }
        BoundedText out = new BoundedText(Bounds.bytesMax(to - from));
        try {
            printer.appendTo(message, out);
        } catch (IOException e) {
            throw new Misfit(String.valueOf(e.getMessage()));
        }
        return out.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static DynamicMessage message(Descriptor type, byte[] record, int from, int to)
            throws Misfit {
        try {
            return DynamicMessage.parseFrom(
                    type, CodedInputStream.newInstance(record, from, to - from));
        } catch (InvalidProtocolBufferException e) {
            throw new Misfit(
                    "the record is not a valid "
                            + type.getFullName()
                            + " message: "
                            + e.getMessage());
        } catch (IOException e) {
            throw new Misfit(String.valueOf(e.getMessage()));
        }
    }

    /** Some serializers, that of kafkajs among them, write the first message without its place. */
    private DynamicMessage withoutIndexes(byte[] record, int from, int to, Misfit otherwise)
            throws Misfit {
        if (!messages.isEmpty()) {
            try {
                DynamicMessage message = message(messages.getFirst(), record, from, to);
                if (message.getUnknownFields().asMap().isEmpty()) {
                    return message;
                }
            } catch (Misfit e) {
                // What is said of the indexes helps more.
            }
        }
        throw otherwise;
    }

    /** Avro has the same varints. */
    private Descriptor type(AvroInput indexes) throws Unfit {
        long depth = indexes.readLong();
        if (depth == 0 && !messages.isEmpty()) {
            return messages.getFirst();
        }
        Descriptor type = null;
        for (long i = 0; i < depth; i++) {
            List<Descriptor> choice = type == null ? messages : type.getNestedTypes();
            type = choice.get(indexes.readIndex(choice.size(), "message"));
        }
        if (type == null) {
            throw new Unfit("without a message", AvroInput.SAME_SCHEMA);
        }
        return type;
    }

    /** Text up to a bound, since a few bytes can stand for a message with many fields. */
    private static final class BoundedText implements Appendable {

        private final StringBuilder text = new StringBuilder();
        private final long charsMax;

        BoundedText(long charsMax) {
            this.charsMax = charsMax;
        }

        @Override
        public Appendable append(CharSequence more) throws IOException {
            return append(more, 0, more.length());
        }

        @Override
        public Appendable append(CharSequence more, int start, int end) throws IOException {
            if (text.length() + (long) end - start > charsMax) {
                throw new IOException("the record exceeds " + charsMax + " characters as JSON");
            }
            text.append(more, start, end);
            return this;
        }

        @Override
        public Appendable append(char more) throws IOException {
            return append(String.valueOf(more));
        }

        @Override
        public String toString() {
            return text.toString();
        }
    }
}
