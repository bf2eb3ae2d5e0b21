package io.taffrail.gateway.json;

import org.jspecify.annotations.Nullable;

/** How the bytes of a key or a value stand in JSON. */
public enum DataFormat {
    /** JSON if the bytes are JSON, else a string if they are text, else a base64 object. */
    AUTO,
    JSON,
    STRING,
    BASE64,
    /** A base64 string with nothing around it, as version 2 of the REST proxies has it. */
    PLAIN_BASE64,
    /** The stored bytes, and beside them the JSON that a schema makes of them. */
    BASE64_AND_JSON,
    /** What was written with a schema, as JSON in the form of Confluent's proxy. */
    AVRO,
    JSONSCHEMA,
    PROTOBUF;

    /** The same with the JSON that a schema makes of stored bytes. */
    public DataFormat withJson() {
        return this == BASE64 ? BASE64_AND_JSON : this;
    }

    /** Whether the data must have a schema. */
    public boolean needsSchema() {
        return this == AVRO || this == JSONSCHEMA || this == PROTOBUF;
    }

    /** Whether data with a schema is shown as the JSON that it stands for. */
    public boolean isDecoded() {
        return this == AUTO || this == JSON || this == BASE64_AND_JSON || needsSchema();
    }

    public static @Nullable DataFormat parse(String text) {
        return switch (text) {
            case "auto" -> AUTO;
            case "json" -> JSON;
            case "string" -> STRING;
            case "base64", "binary" -> BASE64;
            default -> null;
        };
    }
}
