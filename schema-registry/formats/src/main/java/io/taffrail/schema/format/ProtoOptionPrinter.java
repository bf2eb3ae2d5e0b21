package io.taffrail.schema.format;

import com.squareup.wire.schema.ProtoType;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.OptionElement.Kind;
import com.squareup.wire.schema.internal.parser.OptionElement.OptionPrimitive;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the options of a schema in the layout of {@link ProtoPrinter}. */
record ProtoOptionPrinter(boolean isSorted, boolean hasCustomOptions) {

    /** Prints each option as a separate declaration, which may have several lines. */
    List<String> declarations(List<OptionElement> options) {
        return ordered(options).flatMap(each -> ("option " + print(each) + ";").lines()).toList();
    }

    private Stream<OptionElement> ordered(List<OptionElement> options) {
        Stream<OptionElement> all =
                options.stream().filter(each -> hasCustomOptions || !each.isParenthesized());
        return isSorted ? all.sorted(Comparator.comparing(OptionElement::getName)) : all;
    }

    /** The options after a field, including its default and its JSON name. */
    String of(FieldElement field) {
        List<OptionElement> all = new ArrayList<>(field.getOptions());
        if (field.getDefaultValue() != null) {
            all.add(
                    new OptionElement(
                            "default", kind(field.getType()), field.getDefaultValue(), false));
        }
        if (field.getJsonName() != null) {
            all.add(new OptionElement("json_name", Kind.STRING, field.getJsonName(), false));
        }
        return list(all);
    }

    private static Kind kind(String type) {
        return switch (type) {
            case "string", "bytes" -> Kind.STRING;
            case "bool" -> Kind.BOOLEAN;
            default -> ProtoType.get(type).isScalar() ? Kind.NUMBER : Kind.ENUM;
        };
    }

    /** The bracketed options after a field or an enum constant. */
    String list(List<OptionElement> options) {
        List<String> all = ordered(options).map(this::print).toList();
        return switch (all.size()) {
            case 0 -> "";
            case 1 -> " [" + all.getFirst() + "]";
            default -> " [\n" + indented(all) + "]";
        };
    }

    private static String indented(List<String> values) {
        return values.stream()
                .map(each -> each.indent(2).stripTrailing())
                .collect(Collectors.joining(",\n", "", "\n"));
    }

    private String print(OptionElement option) {
        String name = option.isParenthesized() ? "(" + option.getName() + ")" : option.getName();
        return switch (option.getKind()) {
            case OPTION -> name + "." + print((OptionElement) option.getValue());
            case BOOLEAN, NUMBER, ENUM -> name + " = " + option.getValue();
            case STRING, MAP, LIST -> name + " = " + value(option.getValue());
        };
    }

    @SuppressWarnings("unchecked")
    private String value(Object value) {
        return switch (value) {
            case Map<?, ?> map -> {
                Map<String, Object> fields = (Map<String, Object>) map;
                Map<String, Object> ordered = isSorted ? new TreeMap<>(fields) : fields;
                List<String> all =
                        ordered.entrySet().stream()
                                .map(each -> each.getKey() + ": " + value(each.getValue()))
                                .toList();
                yield all.isEmpty() ? "{\n}" : "{\n" + indented(all) + "}";
            }
            case List<?> list ->
                    list.isEmpty()
                            ? "[\n]"
                            : "[\n" + indented(list.stream().map(this::value).toList()) + "]";
            case OptionPrimitive primitive -> String.valueOf(primitive.getValue());
            default -> '"' + escaped(value.toString()) + '"';
        };
    }

    private static String escaped(String text) {
        StringBuilder out = new StringBuilder(text.length());
        text.chars()
                .forEach(c -> {
                    switch (c) {
                        case 0x07 -> out.append("\\a");
                        case 0x0b -> out.append("\\v");
                        case '\b' -> out.append("\\b");
                        case '\f' -> out.append("\\f");
                        case '\n' -> out.append("\\n");
                        case '\r' -> out.append("\\r");
                        case '\t' -> out.append("\\t");
                        case '\\', '\'', '"' -> out.append('\\').append((char) c);
                        default -> out.append((char) c);
                    }
                });
        return out.toString();
    }
}
