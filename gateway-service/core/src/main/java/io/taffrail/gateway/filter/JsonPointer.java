package io.taffrail.gateway.filter;

import io.taffrail.gateway.json.JsonText;
import io.taffrail.text.JsonScanner;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A JSON pointer (RFC 6901). It finds its value directly in a document's bytes, without building a
 * tree or strings.
 */
public record JsonPointer(List<String> steps) {

    static final int NOT_FOUND = -1;

    /** A tilde must be part of an escape. */
    private static final Pattern POINTER = Pattern.compile("/(?:[^~]++|~[01])*+");

    /** An RFC 6901 array index. Nine digits are enough for any array in a record. */
    private static final Pattern INDEX = Pattern.compile("0|[1-9]\\d{0,8}");

    public JsonPointer {
        steps = List.copyOf(steps);
    }

    /** Returns null if the text is not a valid pointer. */
    static @Nullable JsonPointer parse(String text) {
        if (!POINTER.matcher(text).matches()) {
            return null;
        }
        return new JsonPointer(
                Arrays.stream(text.substring(1).split("/", -1))
                        .map(step -> step.replace("~1", "/").replace("~0", "~"))
                        .toList());
    }

    /** The last step that can only be a field name, or an empty string. */
    String fieldName() {
        return steps.reversed().stream()
                .filter(step -> !INDEX.matcher(step).matches() && !step.equals("-"))
                .findFirst()
                .orElse("");
    }

    /** A reusable finder for this pointer. */
    Finder finder() {
        return new Finder(steps);
    }

    /** The steps, converted to bytes and indexes. Immutable. */
    static final class Finder {
        private final byte[][] names;
        private final int[] indexes;

        private Finder(List<String> steps) {
            names = new byte[steps.size()][];
            indexes = new int[steps.size()];
            for (int i = 0; i < names.length; i++) {
                String step = steps.get(i);
                names[i] = step.getBytes(StandardCharsets.UTF_8);
                indexes[i] = INDEX.matcher(step).matches() ? Integer.parseInt(step) : NOT_FOUND;
            }
        }

        /**
         * The start of the value, or {@link #NOT_FOUND}.
         *
         * @param json valid JSON in the given range
         */
        int find(byte[] json, int from, int to) {
            int at = JsonScanner.skipSpace(json, from, to);
            for (int step = 0; step < names.length && at >= 0; step++) {
                at =
                        switch (json[at]) {
                            case '{' -> field(json, at, to, names[step]);
                            case '[' -> element(json, at, to, indexes[step]);
                            default -> NOT_FOUND;
                        };
            }
            return at;
        }

        private static int field(byte[] json, int object, int to, byte[] name) {
            int at = JsonScanner.skipSpace(json, object + 1, to);
            while (json[at] != '}') {
                int nameEnd = JsonScanner.endOfValue(json, at, to);
                int colon = JsonScanner.skipSpace(json, nameEnd, to);
                int value = JsonScanner.skipSpace(json, colon + 1, to);
                if (JsonText.isString(json, at, nameEnd, name)) {
                    return value;
                }
                at = afterComma(json, JsonScanner.endOfValue(json, value, to), to);
            }
            return NOT_FOUND;
        }

        private static int element(byte[] json, int array, int to, int index) {
            int at = JsonScanner.skipSpace(json, array + 1, to);
            for (int left = index; left >= 0 && json[at] != ']'; left--) {
                if (left == 0) {
                    return at;
                }
                at = afterComma(json, JsonScanner.endOfValue(json, at, to), to);
            }
            return NOT_FOUND;
        }

        /** The position of the next field or element, or of the closing bracket. */
        private static int afterComma(byte[] json, int end, int to) {
            int at = JsonScanner.skipSpace(json, end, to);
            return json[at] == ',' ? JsonScanner.skipSpace(json, at + 1, to) : at;
        }
    }
}
