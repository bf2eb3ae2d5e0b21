package io.taffrail.schema;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The record type names that schemas define. Clients may name subjects after them instead of after
 * topics.
 */
public final class RecordName {

    private static final Pattern PACKAGE = Pattern.compile("\\bpackage\\s+([\\w.]+)\\s*;");

    private RecordName() {}

    /** Whether the schema describes a record of that full name. */
    public static boolean isOf(RegisteredSchema schema, String name) {
        return isOf(schema.type(), schema.text(), name);
    }

    public static boolean isOf(SchemaType type, String text, String name) {
        return switch (type) {
            case AVRO -> name.equals(ofAvro(read(text)));
            case JSON -> name.equals(RegistryEntryCodec.text(read(text), "title"));
            case PROTOBUF -> hasMessage(text, name);
        };
    }

    private static JsonNode read(String text) {
        try {
            return RegistryEntryCodec.JSON.readTree(text);
        } catch (JacksonException e) {
            return RegistryEntryCodec.NODES.missingNode();
        }
    }

    /** The name with its namespace, or the type name for an unnamed type. */
    private static @Nullable String ofAvro(JsonNode schema) {
        if (schema.isString()) {
            return schema.stringValue();
        }
        String name = RegistryEntryCodec.text(schema, "name");
        String namespace = RegistryEntryCodec.text(schema, "namespace");
        if (name == null) {
            return RegistryEntryCodec.text(schema, "type");
        }
        boolean isFull = name.contains(".") || namespace == null || namespace.isEmpty();
        return isFull ? name : namespace + "." + name;
    }

    /** A file may have several messages, and a record may be any of them. */
    private static boolean hasMessage(String file, String name) {
        Matcher declared = PACKAGE.matcher(file);
        String prefix = declared.find() ? declared.group(1) + "." : "";
        if (!name.startsWith(prefix) || name.length() == prefix.length()) {
            return false;
        }
        for (String each : name.substring(prefix.length()).split("\\.")) {
            String message = "\\bmessage\\s+" + Pattern.quote(each) + "\\s*\\{";
            if (!Pattern.compile(message).matcher(file).find()) {
                return false;
            }
        }
        return true;
    }
}
