package io.taffrail.gateway.schema;

import io.taffrail.gateway.json.JsonObject;
import io.taffrail.schema.format.ParsedSchema;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The fully qualified record name of a schema, which some clients use as its subject. */
public final class RecordNames {

    private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([\\w.]+)\\s*;");
    private static final Pattern MESSAGE = Pattern.compile("(?m)^\\s*message\\s+(\\w+)");

    private RecordNames() {}

    /** Returns null for an unnamed type, such as a string. */
    public static @Nullable String of(ParsedSchema schema) {
        return switch (schema.type()) {
            case AVRO -> {
                String name = field(schema.text(), "name");
                String namespace = field(schema.text(), "namespace");
                boolean isFull = name == null || namespace == null || name.contains(".");
                yield isFull ? name : namespace + "." + name;
            }
            case JSON -> field(schema.text(), "title");
            case PROTOBUF -> {
                Matcher message = MESSAGE.matcher(schema.text());
                Matcher within = PACKAGE.matcher(schema.text());
                String name = message.find() ? message.group(1) : null;
                yield name == null || !within.find() ? name : within.group(1) + "." + name;
            }
        };
    }

    private static @Nullable String field(String json, String name) {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        if (JsonObject.isObject(bytes, 0, bytes.length)) {
            var fields = new JsonObject(bytes, 0, bytes.length);
            while (fields.next()) {
                if (fields.name().equals(name) && fields.isString()) {
                    return fields.text();
                }
            }
        }
        return null;
    }
}
