package io.taffrail.schema.format;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field.Label;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kotlin.ranges.IntRange;
import org.jspecify.annotations.Nullable;

/**
 * Parses a Protobuf schema: {@code .proto} text, or the base64 of a FileDescriptorProto, which
 * non-Java serializers register.
 */
final class ProtoElements {

    private static final Location NOWHERE = Location.get("");
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=\\s]+");

    /** The parser ends a comment only at a line feed, and would skip the rest of the file. */
    private static final Pattern LONE_RETURN = Pattern.compile("\r(?!\n)");

    private final boolean isProto3;

    private ProtoElements(boolean isProto3) {
        this.isProto3 = isProto3;
    }

    static ProtoFileElement parse(String text) throws InvalidSchema {
        if (BASE64.matcher(text).matches()) {
            try {
                ExtensionRegistry known =
                        ProtoLinker.extensions(
                                Stream.of(ProtoFiles.find("confluent/meta.proto"))
                                        .flatMap(Stream::ofNullable)
                                        .toList());
                return of(
                        FileDescriptorProto.parseFrom(Base64.getMimeDecoder().decode(text), known));
            } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
                throw new InvalidSchema(
                        "the schema is neither .proto text nor the base64 of a"
                                + " FileDescriptorProto: "
                                + e.getMessage());
            }
        }
        try {
            return ProtoParser.Companion.parse(NOWHERE, LONE_RETURN.matcher(text).replaceAll("\n"));
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw new InvalidSchema(String.valueOf(e.getMessage()));
        }
    }

    static ProtoFileElement of(FileDescriptorProto file) throws InvalidSchema {
        String syntax = file.getSyntax();
        if (!List.of("", "proto2", "proto3").contains(syntax)) {
            throw new InvalidSchema(syntax + " is not supported: use proto2 or proto3");
        }
        ProtoElements elements = new ProtoElements(syntax.equals("proto3"));
        List<String> open =
                file.getPublicDependencyList().stream().map(file::getDependency).toList();
        return new ProtoFileElement(
                NOWHERE,
                file.hasPackage() ? file.getPackage() : null,
                syntax.isEmpty() ? null : Syntax.Companion.get(syntax),
                file.getDependencyList().stream().filter(each -> !open.contains(each)).toList(),
                open,
                List.of(),
                elements.types(file.getMessageTypeList(), file.getEnumTypeList()),
                file.getServiceList().stream().map(ProtoElements::service).toList(),
                elements.extensions(file.getExtensionList()),
                ProtoOptionElements.of(file.getOptions()));
    }

    private List<TypeElement> types(
            List<DescriptorProto> messages, List<EnumDescriptorProto> enums) {
        return Stream.<TypeElement>concat(
                        messages.stream().map(this::message),
                        enums.stream().map(ProtoElements::enumType))
                .toList();
    }

    private MessageElement message(DescriptorProto message) {
        List<OneOfElement> oneofs =
                IntStream.range(0, message.getOneofDeclCount())
                        .mapToObj(i -> oneof(message, i))
                        .filter(each -> !each.getFields().isEmpty())
                        .toList();
        List<ReservedElement> reserved = new ArrayList<>();
        message.getReservedRangeList()
                .forEach(each -> reserved.add(reserved(each.getStart(), each.getEnd() - 1)));
        message.getReservedNameList().forEach(each -> reserved.add(reserved(each)));
        return new MessageElement(
                NOWHERE,
                message.getName(),
                "",
                types(message.getNestedTypeList(), message.getEnumTypeList()),
                ProtoOptionElements.of(message.getOptions()),
                reserved,
                message.getFieldList().stream()
                        .filter(each -> !isInOneof(each))
                        .map(each -> field(each, label(each)))
                        .toList(),
                oneofs,
                message.getExtensionRangeList().stream()
                        .map(each ->
                                new ExtensionsElement(
                                        NOWHERE,
                                        "",
                                        List.of(range(each.getStart(), each.getEnd() - 1)),
                                        List.of()))
                        .toList(),
                List.of(),
                extensions(message.getExtensionList()));
    }

    private static boolean isInOneof(FieldDescriptorProto field) {
        return field.hasOneofIndex() && !field.getProto3Optional();
    }

    private OneOfElement oneof(DescriptorProto message, int index) {
        List<FieldElement> fields =
                message.getFieldList().stream()
                        .filter(each -> isInOneof(each) && each.getOneofIndex() == index)
                        .map(each -> field(each, null))
                        .toList();
        return new OneOfElement(
                message.getOneofDecl(index).getName(), "", fields, List.of(), List.of(), NOWHERE);
    }

    private FieldElement field(FieldDescriptorProto field, @Nullable Label label) {
        String type =
                field.hasTypeName()
                        ? field.getTypeName()
                        : field.getType()
                                .name()
                                .substring("TYPE_".length())
                                .toLowerCase(Locale.ROOT);
        return new FieldElement(
                NOWHERE,
                label,
                type,
                field.getName(),
                field.hasDefaultValue() ? field.getDefaultValue() : null,
                field.hasJsonName() ? field.getJsonName() : null,
                field.getNumber(),
                "",
                ProtoOptionElements.of(field.getOptions()));
    }

    private @Nullable Label label(FieldDescriptorProto field) {
        return switch (field.getLabel()) {
            case LABEL_REPEATED -> Label.REPEATED;
            case LABEL_REQUIRED -> Label.REQUIRED;
            case LABEL_OPTIONAL -> isProto3 && !field.getProto3Optional() ? null : Label.OPTIONAL;
        };
    }

    private static EnumElement enumType(EnumDescriptorProto enumType) {
        List<ReservedElement> reserved = new ArrayList<>();
        enumType.getReservedRangeList()
                .forEach(each -> reserved.add(reserved(each.getStart(), each.getEnd())));
        enumType.getReservedNameList().forEach(each -> reserved.add(reserved(each)));
        return new EnumElement(
                NOWHERE,
                enumType.getName(),
                "",
                ProtoOptionElements.of(enumType.getOptions()),
                enumType.getValueList().stream()
                        .map(each ->
                                new EnumConstantElement(
                                        NOWHERE,
                                        each.getName(),
                                        each.getNumber(),
                                        "",
                                        ProtoOptionElements.of(each.getOptions())))
                        .toList(),
                reserved);
    }

    private static ReservedElement reserved(String name) {
        return new ReservedElement(NOWHERE, "", List.of(name));
    }

    private static ReservedElement reserved(int first, int last) {
        return new ReservedElement(NOWHERE, "", List.of(range(first, last)));
    }

    private static Object range(int first, int last) {
        return first == last ? (Object) first : new IntRange(first, last);
    }

    private List<ExtendElement> extensions(List<FieldDescriptorProto> fields) {
        Map<String, List<FieldElement>> byType = new LinkedHashMap<>();
        for (FieldDescriptorProto field : fields) {
            byType.computeIfAbsent(field.getExtendee(), _ -> new ArrayList<>())
                    .add(field(field, label(field)));
        }
        return byType.entrySet().stream()
                .map(each -> new ExtendElement(NOWHERE, each.getKey(), "", each.getValue()))
                .toList();
    }

    private static ServiceElement service(ServiceDescriptorProto service) {
        return new ServiceElement(
                NOWHERE,
                service.getName(),
                "",
                service.getMethodList().stream().map(ProtoElements::method).toList(),
                ProtoOptionElements.of(service.getOptions()));
    }

    private static RpcElement method(MethodDescriptorProto method) {
        return new RpcElement(
                NOWHERE,
                method.getName(),
                "",
                method.getInputType(),
                method.getOutputType(),
                method.getClientStreaming(),
                method.getServerStreaming(),
                ProtoOptionElements.of(method.getOptions()));
    }
}
