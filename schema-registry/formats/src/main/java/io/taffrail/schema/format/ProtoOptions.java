package io.taffrail.schema.format;

import com.google.protobuf.ByteString;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.OptionElement.OptionPrimitive;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Parses the options of a schema. They use Protobuf's text format, so the Protobuf library parses
 * them. An option that no import defines is omitted, because it does not affect records.
 */
final class ProtoOptions {

    private final ExtensionRegistry extensions;

    ProtoOptions(ExtensionRegistry extensions) {
        this.extensions = extensions;
    }

    <B extends Message.Builder> B read(B into, List<OptionElement> options) throws InvalidSchema {
        for (OptionElement option : options) {
            String name = withoutDot(option.getName());
            boolean isKnown =
                    !option.isParenthesized()
                            || extensions.findImmutableExtensionByName(name) != null;
            if (isKnown) {
                try {
                    TextFormat.getParser().merge(text(option), extensions, into);
                } catch (TextFormat.ParseException e) {
                    throw new InvalidSchema(
                            "the option " + option.getName() + " is invalid: " + e.getMessage());
                }
            }
        }
        return into;
    }

    private static String withoutDot(String name) {
        return name.startsWith(".") ? name.substring(1) : name;
    }

    private static String text(OptionElement option) {
        String name = withoutDot(option.getName());
        return (option.isParenthesized() ? "[" + name + "]" : name) + value(option);
    }

    private static String value(OptionElement option) {
        return switch (option.getKind()) {
            case OPTION -> " { " + text((OptionElement) option.getValue()) + " }";
            case STRING, MAP, LIST -> ": " + value(option.getValue());
            case BOOLEAN, NUMBER, ENUM -> ": " + option.getValue();
        };
    }

    private static String value(Object value) {
        return switch (value) {
            case Map<?, ?> map ->
                    map.entrySet().stream()
                            .map(each -> each.getKey() + ": " + value(each.getValue()))
                            .collect(Collectors.joining(" ", "{ ", " }"));
            case List<?> list ->
                    list.stream()
                            .map(ProtoOptions::value)
                            .collect(Collectors.joining(", ", "[", "]"));
            case OptionPrimitive primitive -> String.valueOf(primitive.getValue());
            default ->
                    '"' + TextFormat.escapeBytes(ByteString.copyFromUtf8(value.toString())) + '"';
        };
    }
}
