package io.taffrail.schema.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.squareup.wire.schema.Field.Label;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kotlin.ranges.IntRange;
import org.jspecify.annotations.Nullable;

/**
 * Prints a schema in the layout that Confluent's registry stores, so that migrated schemas keep
 * their ids. Comments are omitted.
 */
final class ProtoPrinter {

    private static final Comparator<FieldElement> BY_NUMBER =
            Comparator.comparingInt(FieldElement::getTag);

    private final ProtoOptionPrinter options;

    /** Resolves names for the normalized form. Null for the plain text. */
    private final @Nullable FileDescriptor linked;

    private final boolean hasNestedExtensions;

    ProtoPrinter(@Nullable FileDescriptor linked, boolean hasCustomOptions) {
        this(linked, hasCustomOptions, true);
    }

    private ProtoPrinter(
            @Nullable FileDescriptor linked,
            boolean hasCustomOptions,
            boolean hasNestedExtensions) {
        this.hasNestedExtensions = hasNestedExtensions;
        this.linked = linked;
        this.options = new ProtoOptionPrinter(linked != null, hasCustomOptions);
    }

    static ProtoPrinter withoutNestedExtensions() {
        return new ProtoPrinter(null, true, false);
    }

    String print(ProtoFileElement file) {
        StringBuilder out = new StringBuilder();
        if (file.getSyntax() != null) {
            out.append("syntax = \"").append(file.getSyntax()).append("\";\n");
        }
        if (file.getPackageName() != null) {
            out.append("package ").append(file.getPackageName()).append(";\n");
        }
        List<String> imports =
                Stream.of(
                                names("import \"", file.getImports()),
                                names("import public \"", file.getPublicImports()),
                                names("import weak \"", file.getWeakImports()))
                        .flatMap(List::stream)
                        .toList();
        List<String> types = new ArrayList<>(messages(file.getTypes(), null));
        types.addAll(enumTypes(file.getTypes()));
        List<List<String>> sections =
                List.of(
                        imports,
                        options.declarations(file.getOptions()),
                        types,
                        extensions(file.getExtendDeclarations()),
                        file.getServices().stream()
                                .flatMap(each -> service(each).stream())
                                .toList());
        for (List<String> section : sections) {
            if (!section.isEmpty()) {
                out.append('\n').append(String.join("\n", section)).append('\n');
            }
        }
        return out.toString();
    }

    private List<String> extensions(List<ExtendElement> declarations) {
        return options.hasCustomOptions()
                ? declarations.stream().map(ExtendElement::toSchema).flatMap(String::lines).toList()
                : List.of();
    }

    private List<String> names(String keyword, List<String> files) {
        Stream<String> names = linked == null ? files.stream() : files.stream().sorted().distinct();
        return names.map(each -> keyword + each + "\";").toList();
    }

    /** Sections within braces, separated by blank lines. */
    private static List<String> block(String head, List<List<String>> sections) {
        List<List<String>> given = sections.stream().filter(each -> !each.isEmpty()).toList();
        if (given.isEmpty()) {
            return List.of(head + " {}");
        }
        List<String> lines = new ArrayList<>(List.of(head + " {"));
        for (List<String> section : given) {
            if (lines.size() > 1) {
                lines.add("");
            }
            section.forEach(line -> lines.add("  " + line));
        }
        lines.add("}");
        return lines;
    }

    private List<String> messages(List<TypeElement> types, @Nullable Descriptor within) {
        List<String> lines = new ArrayList<>();
        for (TypeElement type : types) {
            if (type instanceof MessageElement message) {
                Descriptor resolved = find(message, within);
                // The normalized form has the map, but not its synthetic entry message.
                if (resolved == null || !resolved.getOptions().getMapEntry()) {
                    lines.addAll(message(message, resolved));
                }
            }
        }
        return lines;
    }

    private @Nullable Descriptor find(MessageElement message, @Nullable Descriptor within) {
        if (within != null) {
            return within.findNestedTypeByName(message.getName());
        }
        return linked == null ? null : linked.findMessageTypeByName(message.getName());
    }

    private List<String> enumTypes(List<TypeElement> types) {
        return types.stream()
                .filter(EnumElement.class::isInstance)
                .flatMap(each -> enumType((EnumElement) each).stream())
                .toList();
    }

    private List<String> message(MessageElement message, @Nullable Descriptor resolved) {
        List<String> nested = new ArrayList<>(messages(message.getNestedTypes(), resolved));
        nested.addAll(enumTypes(message.getNestedTypes()));
        return block(
                "message " + message.getName(),
                List.of(
                        reserved(message.getReserveds()),
                        options.declarations(message.getOptions()),
                        fields(message.getFields(), resolved),
                        oneofs(message.getOneOfs(), resolved),
                        message.getGroups().stream()
                                .map(GroupElement::toSchema)
                                .flatMap(String::lines)
                                .toList(),
                        message.getExtensions().stream()
                                .map(ExtensionsElement::toSchema)
                                .flatMap(String::lines)
                                .toList(),
                        extensions(
                                hasNestedExtensions ? message.getExtendDeclarations() : List.of()),
                        nested));
    }

    private List<String> reserved(List<ReservedElement> all) {
        if (linked == null) {
            return all.stream().map(each -> reserved(each.getValues().stream())).toList();
        }
        return all.stream()
                .flatMap(each -> each.getValues().stream())
                .sorted(Comparator.comparingInt(ProtoPrinter::first).thenComparing(String::valueOf))
                .map(each -> reserved(Stream.of(each)))
                .toList();
    }

    private static int first(Object reserved) {
        return switch (reserved) {
            case IntRange range -> range.getFirst();
            case Integer number -> number;
            default -> Integer.MAX_VALUE;
        };
    }

    private static String reserved(Stream<?> values) {
        return values.map(each ->
                        switch (each) {
                            case IntRange range -> range.getFirst() + " to " + range.getLast();
                            case String name -> '"' + name + '"';
                            default -> each.toString();
                        })
                .collect(Collectors.joining(", ", "reserved ", ";"));
    }

    private List<String> oneofs(List<OneOfElement> oneofs, @Nullable Descriptor within) {
        Stream<OneOfElement> ordered =
                within == null
                        ? oneofs.stream()
                        : oneofs.stream()
                                .filter(each -> !each.getFields().isEmpty())
                                .sorted(
                                        Comparator.comparing(
                                                each ->
                                                        each.getFields().stream()
                                                                .min(BY_NUMBER)
                                                                .orElseThrow(),
                                                BY_NUMBER));
        return ordered.flatMap(each ->
                        block(
                                "oneof " + each.getName(),
                                List.of(
                                        options.declarations(each.getOptions()),
                                        fields(each.getFields(), within),
                                        each.getGroups().stream()
                                                .map(GroupElement::toSchema)
                                                .flatMap(String::lines)
                                                .toList()))
                                .stream())
                .toList();
    }

    private List<String> fields(List<FieldElement> fields, @Nullable Descriptor within) {
        Stream<FieldElement> ordered =
                within == null ? fields.stream() : fields.stream().sorted(BY_NUMBER);
        return ordered.flatMap(each ->
                        field(
                                each,
                                within == null ? null : within.findFieldByNumber(each.getTag())))
                .toList();
    }

    private Stream<String> field(FieldElement field, @Nullable FieldDescriptor resolved) {
        Label given = field.getLabel();
        boolean isMap = resolved != null && resolved.isMapField();
        String label = given == null || isMap ? "" : given.name().toLowerCase(Locale.ROOT) + " ";
        String type = resolved == null ? field.getType() : type(resolved);
        return (label
                        + type
                        + " "
                        + field.getName()
                        + " = "
                        + field.getTag()
                        + options.of(field)
                        + ";")
                .lines();
    }

    private static String type(FieldDescriptor field) {
        if (field.isMapField()) {
            Descriptor entry = field.getMessageType();
            return "map<"
                    + type(entry.findFieldByNumber(1))
                    + ", "
                    + type(entry.findFieldByNumber(2))
                    + ">";
        }
        return switch (field.getJavaType()) {
            case MESSAGE -> "." + field.getMessageType().getFullName();
            case ENUM -> "." + field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    private List<String> enumType(EnumElement enumType) {
        Stream<EnumConstantElement> constants =
                linked == null
                        ? enumType.getConstants().stream()
                        : enumType.getConstants().stream()
                                .sorted(
                                        Comparator.comparingInt(EnumConstantElement::getTag)
                                                .thenComparing(EnumConstantElement::getName));
        List<String> lines = new ArrayList<>(reserved(enumType.getReserveds()));
        lines.addAll(options.declarations(enumType.getOptions()));
        constants
                .flatMap(each ->
                        (each.getName()
                                        + " = "
                                        + each.getTag()
                                        + options.list(each.getOptions())
                                        + ";")
                                .lines())
                .forEach(lines::add);
        return block("enum " + enumType.getName(), List.of(lines));
    }

    private List<String> service(ServiceElement service) {
        ServiceDescriptor resolved =
                linked == null ? null : linked.findServiceByName(service.getName());
        return block(
                "service " + service.getName(),
                List.of(
                        options.declarations(service.getOptions()),
                        service.getRpcs().stream()
                                .flatMap(each -> method(each, resolved))
                                .toList()));
    }

    private Stream<String> method(RpcElement method, @Nullable ServiceDescriptor service) {
        MethodDescriptor resolved =
                service == null ? null : service.findMethodByName(method.getName());
        String request =
                resolved == null
                        ? method.getRequestType()
                        : "." + resolved.getInputType().getFullName();
        String response =
                resolved == null
                        ? method.getResponseType()
                        : "." + resolved.getOutputType().getFullName();
        String head =
                "rpc "
                        + method.getName()
                        + " ("
                        + (method.getRequestStreaming() ? "stream " : "")
                        + request
                        + ") returns ("
                        + (method.getResponseStreaming() ? "stream " : "")
                        + response
                        + ")";
        List<String> declared = options.declarations(method.getOptions());
        return declared.isEmpty()
                ? Stream.of(head + ";")
                : Stream.concat(
                        block(head, List.of(declared)).stream().limit(declared.size() + 1L),
                        Stream.of("};"));
    }
}
