package io.taffrail.schema.format;

import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * A value does not match its type. As the exception propagates to the record, each level adds its
 * path segment.
 */
final class ValueMismatch extends Exception {
    private static final long serialVersionUID = 1L;

    private static final int GIVEN_CHARS_MAX = 100;
    private static final int PATH_CHARS_MAX = 1_000;
    private static final int NAMES_SHOWN_MAX = 10;

    private final String given;
    private final String expected;
    private String path = "";

    ValueMismatch(String given, String expected) {
        super(given, null, false, false);
        this.given = given;
        this.expected = expected;
    }

    /** Creates the error for the parser's current value. */
    static ValueMismatch at(JsonParser json, String expected) {
        return new ValueMismatch(describe(json), expected);
    }

    private static String describe(JsonParser json) {
        JsonToken token = json.currentToken();
        return switch (token) {
            case null -> "missing";
            case START_OBJECT, PROPERTY_NAME, END_OBJECT -> "an object";
            case START_ARRAY, END_ARRAY -> "an array";
            case VALUE_STRING -> '"' + truncate(json.getString()) + '"';
            default -> truncate(json.getString());
        };
    }

    /** UTF-8 encoders would replace half of a surrogate pair with a question mark. */
    static String requireUnicode(String text) throws ValueMismatch {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isSurrogate(c) && Character.isBmpCodePoint(text.codePointAt(i++))) {
                throw new ValueMismatch(
                        "text with the unpaired surrogate \\u%04x".formatted((int) c),
                        "valid Unicode");
            }
        }
        return text;
    }

    static String truncate(String text) {
        return text.length() <= GIVEN_CHARS_MAX ? text : text.substring(0, GIVEN_CHARS_MAX) + "…";
    }

    /** Lists the first of the names, for messages. */
    static String oneOf(List<String> names) {
        String all = names.stream().limit(NAMES_SHOWN_MAX).collect(Collectors.joining(", "));
        return names.size() == 1
                ? all
                : "one of " + all + (names.size() > NAMES_SHOWN_MAX ? ", …" : "");
    }

    /** Prepends the name of the enclosing field to the path. */
    ValueMismatch within(String field) {
        boolean isWhole = path.isEmpty() || path.startsWith("[");
        path = truncate(field) + (isWhole ? "" : ".") + path;
        if (path.length() > PATH_CHARS_MAX) {
            path = path.substring(0, PATH_CHARS_MAX) + "…";
        }
        return this;
    }

    ValueMismatch within(int index) {
        return within("[" + index + "]");
    }

    SchemaViolation toViolation() {
        return new SchemaViolation(path, expected, given);
    }
}
