package io.taffrail.gateway.json;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** How the bytes of a key or a value stand in JSON. */
public enum DataFormat {
    /** JSON if the bytes are JSON, else a string if they are text, else a base64 object. */
    AUTO,
    JSON,
    STRING,
    BASE64,
    /** A number in the four bytes of Kafka's IntegerSerializer. */
    INT,
    /** A number in the eight bytes of Kafka's LongSerializer. */
    LONG,
    /** A base64 string with nothing around it, as version 2 of the REST proxies has it. */
    PLAIN_BASE64,
    /** The stored bytes, and beside them the JSON that a schema makes of them. */
    BASE64_AND_JSON,
    /** What was written with a schema, as JSON in the form of Confluent's proxy. */
    AVRO,
    JSONSCHEMA,
    PROTOBUF;

    /** The names that {@link #parse} accepts, for error messages. */
    public static final String NAMES = "auto, json, string, base64, int or long";

    public boolean isNumber() {
        return this == INT || this == LONG;
    }

    /** The size of a number in this format. */
    public int numberBytes() {
        return this == INT ? Integer.BYTES : Long.BYTES;
    }

    /** The bytes of a decimal number in this format, or null if the text is no such number. */
    public byte @Nullable [] serialize(String number) {
        try {
            ByteBuffer bytes = ByteBuffer.allocate(numberBytes());
            return this == INT
                    ? bytes.putInt(Integer.parseInt(number)).array()
                    : bytes.putLong(Long.parseLong(number)).array();
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Why {@link #serialize} rejects that text. */
    public String notANumber(String text) {
        return this == INT
                ? text + " is not an int: use an integer from -2^31 to 2^31-1"
                : text + " is not a long: use an integer from -2^63 to 2^63-1";
    }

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
            case "int" -> INT;
            case "long" -> LONG;
            default -> null;
        };
    }
}
