package io.taffrail.schema.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the field for which protobuf refuses a record, since its own messages seldom name it: gives
 * it one member after the other.
 */
record ProtoFault(JsonFormat.Parser parser) {

    /** The fault of a record that protobuf has refused with that reason. */
    Misfit find(Descriptor type, String json, IOException reason) {
        Misfit found = find("", type, JsonTrees.MAPPER.readTree(json));
        return found == null ? new Misfit("the record is invalid: " + reason.getMessage()) : found;
    }

    private @Nullable Misfit find(String path, Descriptor type, JsonNode value) {
        // Types such as Timestamp have a JSON of their own.
        if (!(value instanceof ObjectNode object)
                || type.getFullName().startsWith("google.protobuf.")) {
            return null;
        }
        for (String name : object.propertyNames()) {
            JsonNode member = object.get(name);
            FieldDescriptor field = find(type, name);
            if (field == null) {
                return new Misfit(path + name, fieldsOf(type), "unknown");
            }
            String refusal = refusal(type, name, member);
            if (refusal != null) {
                Misfit inner = within(path + name, type, field, name, member);
                return inner == null
                        ? new Misfit(
                                path
                                        + name
                                        + " is "
                                        + Unfit.cut(member.toString())
                                        + ": "
                                        + refusal)
                        : inner;
            }
        }
        return null;
    }

    private @Nullable Misfit within(
            String path, Descriptor type, FieldDescriptor field, String name, JsonNode value) {
        boolean isMessage =
                field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !field.isMapField();
        if (!(value instanceof ArrayNode items) || !field.isRepeated()) {
            return isMessage ? find(path + ".", field.getMessageType(), value) : null;
        }
        for (int i = 0; i < items.size(); i++) {
            ArrayNode one = JsonTrees.MAPPER.createArrayNode().add(items.get(i));
            String refusal = refusal(type, name, one);
            if (refusal != null) {
                String place = path + "[" + i + "]";
                Misfit inner =
                        isMessage ? find(place + ".", field.getMessageType(), items.get(i)) : null;
                return inner == null
                        ? new Misfit(
                                place
                                        + " is "
                                        + Unfit.cut(items.get(i).toString())
                                        + ": "
                                        + refusal)
                        : inner;
            }
        }
        return null;
    }

    private static @Nullable FieldDescriptor find(Descriptor type, String name) {
        return type.getFields().stream()
                .filter(each -> each.getName().equals(name) || each.getJsonName().equals(name))
                .findFirst()
                .orElse(null);
    }

    private static String fieldsOf(Descriptor type) {
        return Unfit.oneOf(
                        type.getFields().stream()
                                .map(FieldDescriptor::getJsonName)
                                .collect(Collectors.toList()))
                + " (of message "
                + type.getName()
                + ")";
    }

    /** Why a message with that member alone is refused, or null. */
    private @Nullable String refusal(Descriptor type, String name, JsonNode value) {
        ObjectNode alone = JsonTrees.MAPPER.createObjectNode();
        alone.set(name, value);
        try {
            parser.merge(alone.toString(), DynamicMessage.newBuilder(type));
            return null;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
