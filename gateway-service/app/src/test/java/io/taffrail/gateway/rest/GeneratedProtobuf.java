package io.taffrail.gateway.rest;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DoubleValue;
import com.google.protobuf.Duration;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.FieldMask;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.UInt64Value;
import com.google.protobuf.Value;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Structs;
import com.google.protobuf.util.Timestamps;
import com.google.protobuf.util.Values;
import io.taffrail.schema.SchemaType;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;

/** Random proto3 schemas with nested and recursive messages, maps, oneofs and well-known types. */
final class GeneratedProtobuf implements GeneratedRecords {

    private static final int MESSAGES = 3;
    private static final List<Type> SCALARS =
            Arrays.stream(Type.values())
                    .filter(type -> type != Type.TYPE_GROUP && type != Type.TYPE_MESSAGE)
                    .toList();
    private static final List<Type> KEYS =
            List.of(Type.TYPE_STRING, Type.TYPE_BOOL, Type.TYPE_SINT32, Type.TYPE_UINT64);
    private static final List<Message> WELL_KNOWN =
            List.of(
                    Timestamps.MIN_VALUE,
                    Timestamps.MAX_VALUE,
                    Timestamp.newBuilder().setSeconds(-1).setNanos(500_000_000).build(),
                    Durations.MIN_VALUE,
                    Duration.newBuilder().setNanos(-1).build(),
                    UInt64Value.of(-1),
                    UInt64Value.of(0),
                    DoubleValue.of(Double.NaN),
                    FieldMask.newBuilder().addPaths("user_name").addPaths("a.b").build(),
                    Structs.of(
                            "a",
                            Values.ofNull(),
                            "b",
                            Values.of(ListValue.newBuilder().addValues(Values.of(0.1)).build())),
                    Struct.getDefaultInstance(),
                    Values.ofNull(),
                    Values.of("42"),
                    Value.newBuilder().setBoolValue(false).build(),
                    Any.pack(Timestamps.EPOCH),
                    Any.getDefaultInstance());

    private final Random random;
    private final FileDescriptor file;
    private final Descriptor root;
    private final TypeRegistry types;

    GeneratedProtobuf(Random random) throws DescriptorValidationException {
        this.random = random;
        FileDescriptor[] imports =
                WELL_KNOWN.stream()
                        .map(each -> each.getDescriptorForType().getFile())
                        .distinct()
                        .toArray(FileDescriptor[]::new);
        var proto =
                FileDescriptorProto.newBuilder()
                        .setName("gen.proto")
                        .setPackage("gen")
                        .setSyntax("proto3");
        Arrays.stream(imports).forEach(each -> proto.addDependency(each.getName()));
        var kind = proto.addEnumTypeBuilder().setName("Kind");
        kind.addValueBuilder().setName("NONE").setNumber(0);
        kind.addValueBuilder().setName("NEGATIVE").setNumber(-1);
        for (int i = 0; i < MESSAGES; i++) {
            fill(proto.addMessageTypeBuilder().setName("M" + i));
        }
        this.file = FileDescriptor.buildFrom(proto.build(), imports);
        this.root = file.getMessageTypes().getFirst();
        this.types = TypeRegistry.newBuilder().add(root).build();
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void fill(DescriptorProto.Builder message) {
        message.addOneofDeclBuilder().setName("choice");
        for (int number = 1; number <= 8; number++) {
            var field =
                    message.addFieldBuilder()
                            .setName("field_" + (char) ('a' + number))
                            .setNumber(number)
                            .setLabel(Label.LABEL_OPTIONAL);
            int shape = number <= 2 ? -1 : random.nextInt(4);
            if (shape == 0) {
                var entry =
                        message.addNestedTypeBuilder()
                                .setName("Field" + (char) ('A' + number) + "Entry");
                entry.getOptionsBuilder().setMapEntry(true);
                entry.addFieldBuilder().setName("key").setNumber(1).setType(any(KEYS));
                chooseType(entry.addFieldBuilder().setName("value").setNumber(2));
                field.setLabel(Label.LABEL_REPEATED)
                        .setType(Type.TYPE_MESSAGE)
                        .setTypeName(".gen." + message.getName() + "." + entry.getName());
                continue;
            }
            chooseType(field);
            if (shape < 0) {
                field.setOneofIndex(0);
            } else if (shape == 1) {
                field.setLabel(Label.LABEL_REPEATED);
            }
        }
    }

    private void chooseType(FieldDescriptorProto.Builder field) {
        switch (random.nextInt(6)) {
            case 0 ->
                    field.setType(Type.TYPE_MESSAGE)
                            .setTypeName(".gen.M" + random.nextInt(MESSAGES));
            case 1, 2 ->
                    field.setType(Type.TYPE_MESSAGE)
                            .setTypeName(
                                    "." + any(WELL_KNOWN).getDescriptorForType().getFullName());
            default -> field.setType(any(SCALARS));
        }
        if (field.getType() == Type.TYPE_ENUM) {
            field.setTypeName(".gen.Kind");
        }
    }

    private Message message(Descriptor type, int depth) {
        List<Message> known =
                WELL_KNOWN.stream().filter(each -> each.getDescriptorForType() == type).toList();
        if (!known.isEmpty()) {
            return any(known);
        }
        var message = DynamicMessage.newBuilder(type);
        boolean isEntry = type.getOptions().getMapEntry();
        for (FieldDescriptor field : type.getFields()) {
            if (!isEntry && (depth <= 0 || random.nextInt(4) == 0)) {
                continue;
            }
            if (!field.isRepeated()) {
                message.setField(field, value(field, depth));
                continue;
            }
            // One entry per map, since keys must not repeat.
            for (int i = field.isMapField() ? 1 : random.nextInt(3); i > 0; i--) {
                message.addRepeatedField(field, value(field, depth));
            }
        }
        return message.build();
    }

    private Object value(FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case INT -> any(INTS);
            case LONG -> any(LONGS);
            case FLOAT -> any(FLOATS);
            case DOUBLE -> any(DOUBLES);
            case BOOLEAN -> random.nextBoolean();
            case STRING -> any(TEXTS);
            case BYTE_STRING -> ByteString.copyFromUtf8(any(TEXTS));
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(any(INTS));
            case MESSAGE -> message(field.getMessageType(), depth - 1);
        };
    }

    @Override
    public SchemaType type() {
        return SchemaType.PROTOBUF;
    }

    @Override
    public String schema() {
        return Base64.getEncoder().encodeToString(file.toProto().toByteArray());
    }

    @Override
    public Sample next() throws IOException {
        Message message = message(root, 3);
        JsonFormat.Printer printer =
                JsonFormat.printer().usingTypeRegistry(types).omittingInsignificantWhitespace();
        return new Sample(
                stored(message),
                (random.nextBoolean() ? printer : printer.preservingProtoFieldNames())
                        .print(message));
    }

    private static byte[] stored(Message message) {
        return ByteString.copyFrom(new byte[1]).concat(message.toByteString()).toByteArray();
    }

    @Override
    public byte[] parse(String json) throws IOException {
        var message = DynamicMessage.newBuilder(root);
        JsonFormat.parser().usingTypeRegistry(types).merge(json, message);
        return stored(message.build());
    }

    @Override
    public Object value(byte[] stored) throws IOException {
        return List.of(
                stored[0],
                DynamicMessage.parseFrom(root, Arrays.copyOfRange(stored, 1, stored.length)));
    }
}
