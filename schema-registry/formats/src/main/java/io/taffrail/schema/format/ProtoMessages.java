package io.taffrail.schema.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.taffrail.schema.format.FieldQuery.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The message types of a Protobuf file, any of which a record may have. */
final class ProtoMessages {

    private final Map<String, Descriptor> byName = new LinkedHashMap<>();

    /** The first message, and the top-level messages that no other message uses as a field. */
    private final List<Descriptor> roots;

    ProtoMessages(FileDescriptor file) {
        file.getMessageTypes().forEach(this::add);
        Set<Descriptor> parts =
                byName.values().stream()
                        .flatMap(type -> type.getFields().stream())
                        .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                        .filter(field -> !field.getMessageType().equals(field.getContainingType()))
                        .map(FieldDescriptor::getMessageType)
                        .collect(Collectors.toSet());
        roots =
                file.getMessageTypes().stream()
                        .filter(type -> type.getIndex() == 0 || !parts.contains(type))
                        .toList();
    }

    private void add(Descriptor type) {
        byName.put(type.getFullName(), type);
        type.getNestedTypes().forEach(this::add);
    }

    /** The type of an object that specifies none: the first type that has all its fields. */
    Descriptor byFields(Collection<String> names) {
        if (roots.size() == 1) {
            return roots.getFirst();
        }
        for (Descriptor type : roots) {
            if (names.stream().allMatch(name -> ProtoReader.field(type, name) != null)) {
                return type;
            }
        }
        return roots.getFirst();
    }

    /** The type that an {@code @type} field specifies, with or without a URL prefix. */
    Descriptor named(ProtoJson json) throws ValueMismatch {
        String expected = ValueMismatch.oneOf(List.copyOf(byName.keySet()));
        String name = json.string(expected);
        Descriptor type = byName.get(name.substring(name.lastIndexOf('/') + 1));
        if (type == null) {
            throw json.mismatch(expected).within(ProtoReader.TYPE);
        }
        return type;
    }

    List<FieldQuery> queries(List<String> steps, String operand) {
        return byName.values().stream()
                .map(type -> query(type, steps, operand))
                .flatMap(Stream::ofNullable)
                .distinct()
                .limit(FieldQuery.COUNT_MAX)
                .toList();
    }

    /** Replaces declared field names with JSON names. Null if the path leaves the schema. */
    private static @Nullable FieldQuery query(Descriptor root, List<String> steps, String operand) {
        List<String> path = new ArrayList<>(steps);
        Descriptor type = root;
        FieldDescriptor field = null;
        int step = 0;
        while (step < steps.size() && type != null && ProtoReader.special(type).isEmpty()) {
            field = ProtoReader.field(type, steps.get(step));
            if (field == null) {
                return null;
            }
            path.set(step, field.getJsonName());
            // An index or a map key follows a repeated field.
            step += field.isRepeated() ? 2 : 1;
            field = field.isMapField() ? field.getMessageType().findFieldByNumber(2) : field;
            type =
                    field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                            ? field.getMessageType()
                            : null;
        }
        Kind kind = field == null || step != steps.size() ? Kind.TEXT : kind(field);
        return new FieldQuery(path, kind.number(operand), kind);
    }

    private static Kind kind(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT, LONG, FLOAT, DOUBLE -> Kind.NUMBER;
            case BOOLEAN, STRING, BYTE_STRING, ENUM -> Kind.TEXT;
            case MESSAGE -> {
                String name = ProtoReader.special(field.getMessageType());
                if (ProtoReader.WRAPPERS.contains(name)) {
                    yield kind(field.getMessageType().findFieldByNumber(1));
                }
                yield name.equals("Timestamp")
                        ? Kind.INSTANT
                        : name.equals("Duration") ? Kind.DURATION : Kind.TEXT;
            }
        };
    }
}
