package io.taffrail.schema.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumOptions;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueOptions;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileOptions;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodOptions;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceOptions;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.ProtoType;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.List;
import java.util.Locale;
import kotlin.ranges.IntRange;
import org.jspecify.annotations.Nullable;

/**
 * Converts a parsed file to a Protobuf descriptor, as protoc does. Type names stay as they are
 * written, and the Protobuf library resolves them.
 */
final class ProtoDescriptors {

    private final ProtoOptions options;
    private boolean isProto3;

    ProtoDescriptors(ProtoOptions options) {
        this.options = options;
    }

    FileDescriptorProto file(String name, ProtoFileElement file, List<String> imports)
            throws InvalidSchema {
        isProto3 = file.getSyntax() == Syntax.PROTO_3;
        FileDescriptorProto.Builder result =
                FileDescriptorProto.newBuilder().setName(name).addAllDependency(imports);
        if (isProto3) {
            result.setSyntax("proto3");
        }
        if (file.getPackageName() != null) {
            result.setPackage(file.getPackageName());
        }
        for (String open : file.getPublicImports()) {
            result.addPublicDependency(imports.indexOf(open));
        }
        for (TypeElement type : file.getTypes()) {
            if (type instanceof MessageElement message) {
                result.addMessageType(message(message));
            } else if (type instanceof EnumElement enumType) {
                result.addEnumType(enumType(enumType));
            }
        }
        for (ExtendElement extension : file.getExtendDeclarations()) {
            for (FieldElement field : extension.getFields()) {
                result.addExtension(field(field).setExtendee(extension.getName()));
            }
        }
        for (ServiceElement service : file.getServices()) {
            result.addService(service(service));
        }
        if (!file.getOptions().isEmpty()) {
            result.setOptions(options.read(FileOptions.newBuilder(), file.getOptions()));
        }
        return result.build();
    }

    private DescriptorProto message(MessageElement message) throws InvalidSchema {
        DescriptorProto.Builder result = DescriptorProto.newBuilder().setName(message.getName());
        for (TypeElement type : message.getNestedTypes()) {
            if (type instanceof MessageElement inner) {
                result.addNestedType(message(inner));
            } else if (type instanceof EnumElement enumType) {
                result.addEnumType(enumType(enumType));
            }
        }
        addFields(message.getFields(), result);
        for (OneOfElement oneof : message.getOneOfs()) {
            for (FieldElement field : oneof.getFields()) {
                result.addField(field(field).setOneofIndex(result.getOneofDeclCount()));
            }
            for (GroupElement group : oneof.getGroups()) {
                result.addField(group(group, result).setOneofIndex(result.getOneofDeclCount()));
            }
            result.addOneofDeclBuilder().setName(oneof.getName());
        }
        for (GroupElement group : message.getGroups()) {
            result.addField(group(group, result));
        }
        addPresence(result);
        for (ExtendElement extension : message.getExtendDeclarations()) {
            for (FieldElement field : extension.getFields()) {
                result.addExtension(field(field).setExtendee(extension.getName()));
            }
        }
        addRanges(message, result);
        if (!message.getOptions().isEmpty()) {
            result.setOptions(options.read(MessageOptions.newBuilder(), message.getOptions()));
        }
        return result.build();
    }

    private void addFields(List<FieldElement> fields, DescriptorProto.Builder to)
            throws InvalidSchema {
        for (FieldElement field : fields) {
            ProtoType type = ProtoType.get(field.getType());
            to.addField(type.isMap() ? map(field, type, to) : field(field));
        }
    }

    private FieldDescriptorProto.Builder field(FieldElement field) throws InvalidSchema {
        FieldDescriptorProto.Builder result =
                FieldDescriptorProto.newBuilder()
                        .setName(field.getName())
                        .setNumber(field.getTag())
                        .setLabel(label(field.getLabel()));
        setType(field.getType(), result);
        if (isProto3 && field.getLabel() == com.squareup.wire.schema.Field.Label.OPTIONAL) {
            result.setProto3Optional(true);
        }
        if (field.getDefaultValue() != null) {
            result.setDefaultValue(field.getDefaultValue());
        }
        if (field.getJsonName() != null) {
            result.setJsonName(field.getJsonName());
        }
        if (!field.getOptions().isEmpty()) {
            result.setOptions(options.read(FieldOptions.newBuilder(), field.getOptions()));
        }
        return result;
    }

    private static Label label(com.squareup.wire.schema.Field.@Nullable Label label) {
        return switch (label) {
            case REPEATED -> Label.LABEL_REPEATED;
            case REQUIRED -> Label.LABEL_REQUIRED;
            case null, default -> Label.LABEL_OPTIONAL;
        };
    }

    private static void setType(String name, FieldDescriptorProto.Builder field) {
        if (ProtoType.get(name).isScalar()) {
            field.setType(Type.valueOf("TYPE_" + name.toUpperCase(Locale.ROOT)));
        } else {
            field.setTypeName(name);
        }
    }

    /** A map is a list of messages with a key and a value. */
    private FieldDescriptorProto.Builder map(
            FieldElement field, ProtoType type, DescriptorProto.Builder message)
            throws InvalidSchema {
        StringBuilder name = new StringBuilder();
        for (String part : field.getName().split("_")) {
            name.append(part.isEmpty() ? "" : part.substring(0, 1).toUpperCase(Locale.ROOT))
                    .append(part.isEmpty() ? "" : part.substring(1));
        }
        name.append("Entry");
        DescriptorProto.Builder entry =
                message.addNestedTypeBuilder()
                        .setName(name.toString())
                        .setOptions(MessageOptions.newBuilder().setMapEntry(true));
        setType(
                String.valueOf(type.getKeyType()),
                entry.addFieldBuilder().setName("key").setNumber(1).setLabel(Label.LABEL_OPTIONAL));
        setType(
                String.valueOf(type.getValueType()),
                entry.addFieldBuilder()
                        .setName("value")
                        .setNumber(2)
                        .setLabel(Label.LABEL_OPTIONAL));
        FieldElement list =
                new FieldElement(
                        field.getLocation(),
                        com.squareup.wire.schema.Field.Label.REPEATED,
                        name.toString(),
                        field.getName(),
                        field.getDefaultValue(),
                        field.getJsonName(),
                        field.getTag(),
                        "",
                        field.getOptions());
        return field(list);
    }

    private FieldDescriptorProto.Builder group(GroupElement group, DescriptorProto.Builder message)
            throws InvalidSchema {
        DescriptorProto.Builder fields = DescriptorProto.newBuilder().setName(group.getName());
        addFields(group.getFields(), fields);
        message.addNestedType(fields);
        return FieldDescriptorProto.newBuilder()
                .setName(group.getName().toLowerCase(Locale.ROOT))
                .setNumber(group.getTag())
                .setLabel(label(group.getLabel()))
                .setType(Type.TYPE_GROUP)
                .setTypeName(group.getName());
    }

    /** In proto3, each optional field has a synthetic oneof. These follow all real oneofs. */
    private static void addPresence(DescriptorProto.Builder message) {
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.getProto3Optional()) {
                field.setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName("_" + field.getName());
            }
        }
    }

    private static void addRanges(MessageElement message, DescriptorProto.Builder to) {
        for (ReservedElement reserved : message.getReserveds()) {
            for (Object value : reserved.getValues()) {
                if (value instanceof String name) {
                    to.addReservedName(name);
                } else {
                    IntRange range = range(value);
                    to.addReservedRangeBuilder()
                            .setStart(range.getFirst())
                            .setEnd(range.getLast() + 1);
                }
            }
        }
        for (ExtensionsElement extensions : message.getExtensions()) {
            for (Object value : extensions.getValues()) {
                IntRange range = range(value);
                to.addExtensionRangeBuilder()
                        .setStart(range.getFirst())
                        .setEnd(range.getLast() + 1);
            }
        }
    }

    private static IntRange range(Object value) {
        return value instanceof IntRange range
                ? range
                : new IntRange((Integer) value, (Integer) value);
    }

    private EnumDescriptorProto enumType(EnumElement enumType) throws InvalidSchema {
        EnumDescriptorProto.Builder result =
                EnumDescriptorProto.newBuilder().setName(enumType.getName());
        for (EnumConstantElement constant : enumType.getConstants()) {
            EnumValueDescriptorProto.Builder value =
                    result.addValueBuilder()
                            .setName(constant.getName())
                            .setNumber(constant.getTag());
            if (!constant.getOptions().isEmpty()) {
                value.setOptions(
                        options.read(EnumValueOptions.newBuilder(), constant.getOptions()));
            }
        }
        for (ReservedElement reserved : enumType.getReserveds()) {
            for (Object value : reserved.getValues()) {
                if (value instanceof String name) {
                    result.addReservedName(name);
                } else {
                    IntRange range = range(value);
                    result.addReservedRangeBuilder()
                            .setStart(range.getFirst())
                            .setEnd(range.getLast());
                }
            }
        }
        if (!enumType.getOptions().isEmpty()) {
            result.setOptions(options.read(EnumOptions.newBuilder(), enumType.getOptions()));
        }
        return result.build();
    }

    private ServiceDescriptorProto service(ServiceElement service) throws InvalidSchema {
        ServiceDescriptorProto.Builder result =
                ServiceDescriptorProto.newBuilder().setName(service.getName());
        for (RpcElement rpc : service.getRpcs()) {
            MethodDescriptorProto.Builder method =
                    result.addMethodBuilder()
                            .setName(rpc.getName())
                            .setInputType(rpc.getRequestType())
                            .setOutputType(rpc.getResponseType())
                            .setClientStreaming(rpc.getRequestStreaming())
                            .setServerStreaming(rpc.getResponseStreaming());
            if (!rpc.getOptions().isEmpty()) {
                method.setOptions(options.read(MethodOptions.newBuilder(), rpc.getOptions()));
            }
        }
        if (!service.getOptions().isEmpty()) {
            result.setOptions(options.read(ServiceOptions.newBuilder(), service.getOptions()));
        }
        return result.build();
    }
}
