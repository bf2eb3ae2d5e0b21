package io.taffrail.schema.format;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.ProtocolMessageEnum;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.OptionElement.Kind;
import com.squareup.wire.schema.internal.parser.OptionElement.OptionPrimitive;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts the options of a FileDescriptorProto to the elements of a parsed schema text. */
final class ProtoOptionElements {

    private ProtoOptionElements() {}

    static List<OptionElement> of(Message options) {
        List<OptionElement> elements = new ArrayList<>();
        options.getAllFields()
                .forEach((field, value) -> {
                    List<?> values = value instanceof List<?> list ? list : List.of(value);
                    values.forEach(each -> elements.add(element(field, each)));
                });
        return elements;
    }

    private static OptionElement element(FieldDescriptor field, Object value) {
        String name = field.isExtension() ? field.getFullName() : field.getName();
        Object converted = convert(value);
        return converted instanceof OptionPrimitive primitive
                ? new OptionElement(
                        name, primitive.getKind(), primitive.getValue(), field.isExtension())
                : new OptionElement(
                        name,
                        converted instanceof Map ? Kind.MAP : Kind.STRING,
                        converted,
                        field.isExtension());
    }

    private static Object convert(Object value) {
        return switch (value) {
            case Message message -> {
                Map<String, Object> fields = new LinkedHashMap<>();
                message.getAllFields()
                        .forEach((field, member) -> fields.put(field.getName(), convert(member)));
                yield fields;
            }
            case List<?> list -> list.stream().map(ProtoOptionElements::convert).toList();
            case Boolean is -> new OptionPrimitive(Kind.BOOLEAN, is.toString());
            case Number number -> new OptionPrimitive(Kind.NUMBER, number.toString());
            case EnumValueDescriptor symbol -> new OptionPrimitive(Kind.ENUM, symbol.getName());
            case ProtocolMessageEnum symbol ->
                    new OptionPrimitive(Kind.ENUM, symbol.getValueDescriptor().getName());
            case ByteString bytes -> bytes.toStringUtf8();
            default -> value.toString();
        };
    }
}
