package io.taffrail.sql;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * JSON as maps, lists, strings, booleans and null. A number is a {@link RawJsonValue}, so that it
 * keeps its digits until the type of its column is known.
 */
final class JsonTree {

    private static final JsonFactory JSON =
            JsonFactory.builder()
                    // Locations in the JSON are then offsets in the given bytes.
                    .disable(TokenStreamFactory.Feature.CHARSET_DETECTION)
                    .build();

    private JsonTree() {}

    static JsonParser parser(byte[] json) {
        return JSON.createParser(ObjectReadContext.empty(), json);
    }

    /**
     * @throws tools.jackson.core.JacksonException if the bytes are not one JSON value
     */
    static @Nullable Object parse(byte[] bytes) {
        try (JsonParser json = parser(bytes)) {
            if (json.nextToken() == null) {
                return null;
            }
            Object value = read(json);
            if (json.nextToken() != null) {
                throw new StreamReadException(json, "The JSON value is followed by another.");
            }
            return value;
        }
    }

    /**
     * The value that begins at the current token. If a field is repeated, the first occurrence
     * wins.
     */
    static @Nullable Object read(JsonParser json) {
        return switch (json.currentToken()) {
            case START_OBJECT -> {
                Map<String, @Nullable Object> object = new LinkedHashMap<>();
                for (String name = json.nextName(); name != null; name = json.nextName()) {
                    json.nextToken();
                    Object value = read(json);
                    if (!object.containsKey(name)) {
                        object.put(name, value);
                    }
                }
                yield object;
            }
            case START_ARRAY -> {
                List<@Nullable Object> list = new ArrayList<>();
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    list.add(read(json));
                }
                yield list;
            }
            case VALUE_STRING -> wellFormed(json.getString());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new RawJsonValue(json.getString());
            case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
            default -> null;
        };
    }

    /** JSON can escape half of a surrogate pair, which DuckDB rejects. */
    private static String wellFormed(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
            }
        }
        return text;
    }
}
