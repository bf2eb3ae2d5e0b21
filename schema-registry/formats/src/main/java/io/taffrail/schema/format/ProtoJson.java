package io.taffrail.schema.format;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;

/** A JSON tree that keeps numbers as they are written, including -0.0 and 64-bit integers. */
sealed interface ProtoJson {

    record Fields(Map<String, ProtoJson> byName) implements ProtoJson {}

    record Items(List<ProtoJson> list) implements ProtoJson {}

    record Scalar(JsonToken token, String text) implements ProtoJson {}

    /** Reads exactly one value. */
    static ProtoJson parse(byte[] json, int from, int to) throws ValueMismatch {
        try (JsonParser parser =
                JsonStreams.FACTORY.createParser(
                        ObjectReadContext.empty(), json, from, to - from)) {
            ProtoJson value = parser.nextToken() == null ? null : read(parser);
            if (value == null || parser.nextToken() != null) {
                throw new StreamReadException(parser, "expected exactly one value");
            }
            return value;
        }
    }

    private static ProtoJson read(JsonParser json) throws ValueMismatch {
        if (json.currentToken() == JsonToken.START_OBJECT) {
            Map<String, ProtoJson> fields = new LinkedHashMap<>();
            for (String name = json.nextName(); name != null; name = json.nextName()) {
                json.nextToken();
                if (fields.put(name, read(json)) != null) {
                    throw new ValueMismatch("specified twice", "it once").within(name);
                }
            }
            return new Fields(fields);
        }
        if (json.currentToken() == JsonToken.START_ARRAY) {
            List<ProtoJson> items = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                items.add(read(json));
            }
            return new Items(items);
        }
        return new Scalar(json.currentToken(), json.getString());
    }

    default boolean is(JsonToken token) {
        return this instanceof Scalar scalar && scalar.token() == token;
    }

    /** The text of a string. */
    default String string(String expected) throws ValueMismatch {
        if (this instanceof Scalar(JsonToken token, String text)
                && token == JsonToken.VALUE_STRING) {
            return ValueMismatch.requireUnicode(text);
        }
        throw mismatch(expected);
    }

    default Map<String, ProtoJson> fields(String expected) throws ValueMismatch {
        if (this instanceof Fields fields) {
            return fields.byName();
        }
        throw mismatch(expected);
    }

    default ValueMismatch mismatch(String expected) {
        String given =
                switch (this) {
                    case Fields _ -> "an object";
                    case Items _ -> "an array";
                    case Scalar(JsonToken token, String text) ->
                            token == JsonToken.VALUE_STRING
                                    ? '"' + ValueMismatch.truncate(text) + '"'
                                    : ValueMismatch.truncate(text);
                };
        return new ValueMismatch(given, expected);
    }
}
